"""Scenarios about volumes, backups and memory."""

import json
import re
import time
from pathlib import Path

import yaml

import chart_docs
from checks import expect
from ensemble import DRY_RUN, JAVA, RESTRICTED, SMALL, Ensemble
from namespace import eventually
from prometheus import Prometheus


def backup(ns):
    """Backups on schedule and by hand, a restore, and a restore to a point in time into a new release."""
    ns.create_claim("backups")
    ensemble = Ensemble(ns).install(backup={"claimName": "backups", "schedule": "* * * * *"}, storage={"log": {"size": "1Gi"}})
    client = ensemble.client()
    eventually("a scheduled backup in the server's metrics", lambda: ensemble.metrics("paddock-0").get("backup_count"))
    client.check()
    early_writes = client.writes
    point = int(time.time()) + 2
    # A backup's range of time ends syncLimit ticks before the backup.
    eventually("writes after the point in time", lambda: client.check() or time.time() > point + 6)
    client.stop()
    ns.sh("upgrade --set backup.suspend=true")
    eventually("the end of the scheduled job", lambda: not ns.sh("kubectl get cronjob paddock-backup -o 'jsonpath={.status.active}'"))
    ns.follow("Backups")
    ns.sh("kubectl exec paddock-0 -- zkCli.sh deleteall /client-1; kubectl exec paddock-0 -- zkCli.sh create /after-the-backup")

    def restore(script):
        zxids = re.findall(r"(?s)Restored .*?(0x[0-9a-f]+).*?epoch is (\d+)", ns.sh(script))
        expect(len(zxids) == 3 and len(set(zxids)) == 1, f"the jobs have restored {zxids}")
        ns.follow("Restore a backup", 1)
        ensemble.await_leader()

    restore(chart_docs.block("Restore a backup", 0))
    expect(client.verify() == client.writes, "the restored servers have other writes")
    ns.refuses("kubectl exec paddock-2 -- zkCli.sh get /after-the-backup", "does not exist")
    # Helm 4 reports a conflict when it changes a field that another program owns.
    managers = ns.sh("kubectl get statefulset,cronjob --show-managed-fields -o 'jsonpath={..manager}'").split()
    expect(not [name for name in managers if name.startswith("kubectl")], f"fields belong to {managers}")

    ns.sh("helm uninstall paddock --cascade=foreground; kubectl delete pvc -l app=paddock; kubectl wait --for=delete pod -l app=paddock --timeout=5m")
    ns.sh("helm install paddock deploy/helm/paddock -f my-values.yaml --set image=registry.example.com/paddock:1,backup.suspend=true")
    ensemble.await_leader()
    option = f"--set 'restore.args={{--epoch,1000,--time,{time.strftime('%Y-%m-%dT%H:%M:%SZ', time.gmtime(point))}}}'"
    restore(chart_docs.block("Restore a backup", 0).replace("--show-only", f"{option} --show-only"))
    restored = client.verify(writes=early_writes)
    expect(restored < client.writes, "the restore has ignored the point in time")
    ns.note(f"restored all writes, and then the first {restored}")
    ensemble.require_clean_exits(stops=3)


def volumes(ns):
    """Larger volumes, and one lost volume."""
    ensemble = Ensemble(ns).install()
    client, prometheus = ensemble.client(), Prometheus(ns)
    before = ensemble.identities()
    ns.refuses(f"{DRY_RUN} --set storage.size=20Gi", "Grow the volumes")
    old = ns.get("persistentvolumeclaims/data-paddock-2")["spec"]
    if json.loads(ns.sh(f"kubectl get storageclass {old['storageClassName']} -o json")).get("allowVolumeExpansion"):
        ns.follow("Grow the volumes", 0)
    else:
        chart_docs.block("Grow the volumes", 0)
        ns.note("the claims were not resized, because the storage class does not allow it")
    ns.follow("Grow the volumes", 1)
    expect(ensemble.identities() == before, "the new size has restarted a server")

    ns.follow("Replace a lost volume", 0)
    ensemble.await_leader()
    new = ns.get("persistentvolumeclaims/data-paddock-2")["spec"]
    expect(new["volumeName"] != old["volumeName"] and new["resources"]["requests"]["storage"] == "20Gi", f"the new claim is {new}")
    client.stop()
    prometheus.require_no_critical_alert()
    ensemble.require_clean_exits(stops=1)


def bitnami(ns):
    """From ZooKeeper servers that are laid out as in Bitnami's chart, and a backup of those volumes."""
    layout = Path(__file__).resolve().parent / "bitnami-layout"
    ns.sh(f"helm install zk '{layout}' --set image={ns.images.tools}; kubectl rollout status statefulset/zk-zookeeper")
    ensemble = Ensemble(ns, "zk-zookeeper", "zk-zookeeper-headless", "zk-zookeeper")
    client = ensemble.client()
    client.verify()
    find = "find /bitnami/zookeeper/data /bitnami/log/version-2 -name 'snapshot.*' -o -name 'log.*'"
    files = {f"zk-zookeeper-{pod}": ns.sh(f"kubectl exec zk-zookeeper-{pod} -- {find}").split() for pod in range(3)}
    expect(all(len(found) >= 2 for found in files.values()), f"ZooKeeper has written only {files}")
    address = ns.get("services/zk-zookeeper")["spec"]["clusterIP"]
    ns.create_claim("backups")
    values = yaml.safe_load(chart_docs.IMAGE.sub(ns.images.current, chart_docs.block("Translate the values")))
    values["storage"]["log"] = {"size": "8Gi"}
    ns.write("from-bitnami.yaml", {**SMALL, **values, "backup": {"claimName": "backups", "suspend": True}})
    ns.follow("Replace the servers")
    ensemble.await_leader()
    expect(ns.get("services/zk-zookeeper")["spec"]["clusterIP"] == address, "the client Service has a new address")
    for pod, found in files.items():  # The client cannot tell, because the leader would also fill an empty server.
        ns.sh(f"kubectl exec {pod} -- ls " + " ".join(found).replace("/bitnami/zookeeper", "").replace("/bitnami/log", "/datalog"))
    client.stop()
    ns.sh(chart_docs.block("Backups").replace("paddock-", "zk-zookeeper-"))
    eventually("the backup in the server's metrics", lambda: ensemble.metrics("zk-zookeeper-0").get("backup_count"))
    ensemble.require_clean_exits(stops=0)


def memory(ns):
    """Greedy clients on a full tree do not get a server killed, with the default memory limit and JVM options."""
    defaults = {"resources": {"requests": {"cpu": "100m"}}, "jvmFlags": [], "extraEnv": []}
    ensemble = Ensemble(ns).install(**defaults, replicas=1, config={"maxClientCnxns": 0}, storage={"ephemeral": True})
    expect(not ns.get("persistentvolumeclaims")["items"], "ephemeral servers have claims")
    client, before = ensemble.client(), ensemble.identities()
    tree_mb, sessions = ns.sh(f"kubectl exec client -- {JAVA} GreedyClients paddock-0.paddock 45 2>'{ns.results}/greedy.log'").split()[-2:]
    expect(ensemble.identities() == before and not ns.exits, f"the server has ended: {ns.exits}")
    client.stop(servers=1)
    script = "grep VmHWM /proc/1/status; cat /sys/fs/cgroup/memory.max 2>/dev/null || cat /sys/fs/cgroup/memory/memory.limit_in_bytes"
    peak_kb, limit = map(int, re.findall(r"\d+", ns.sh(f"kubectl exec paddock-0 -- bash -c '{script}'")))
    expect(limit == 1 << 30, f"the memory limit is {limit}")
    expect(int(sessions) >= 450, f"only {sessions} greedy sessions were opened")
    expect(peak_kb > 700 << 10, f"the clients have made the server use only {peak_kb >> 10} MB, which proves nothing")
    ns.note(f"{tree_mb} MB of znodes and {sessions} greedy sessions: at most {peak_kb >> 10} MB resident of {limit >> 20} MB")


def single(ns):
    """A standalone server on an existing claim, with an init container and special characters in its configuration."""
    text = 'a "b" \\c $(HOSTNAME) $$ `d` * {{ e }} é 漢 #'
    first = {"name": "first", "image": ns.images.current, "command": ["touch", "/tmp/first"], "securityContext": RESTRICTED}
    ns.create_claim("existing")
    values = {
        "replicas": 1,
        "storage": {"existingClaim": "existing"},
        "config": {"maxSessionTimeout": 1000000, "admin.commandURL": "/" + text},
        "initContainers": [{**first, "volumeMounts": [{"name": "tmp", "mountPath": "/tmp"}]}],
    }
    ensemble = Ensemble(ns).install(**values)
    log = ns.server_log("paddock-0")
    expect(f"command URL /{text}\n" in log and " ERROR " not in log, f"the server has logged:\n{log}")
    ns.sh("kubectl exec paddock-0 -- bash -c 'test -f /tmp/first && grep -x maxSessionTimeout=1000000 /conf/zoo.cfg'")
    ns.sh("helm uninstall paddock; kubectl wait --for=delete pod -l app=paddock --timeout=5m")
    ns.sh("helm install paddock deploy/helm/paddock -f my-values.yaml --set image=registry.example.com/paddock:1")
    ns.sh("kubectl rollout status statefulset/paddock; kubectl exec paddock-0 -- zkCli.sh get /greeting | grep -x hello")
    ensemble.require_clean_exits(stops=1)
