"""A lost quorum under lock traffic, recovered by the manual's commands."""

import re
import secrets
import shlex

import chart_docs
import manual
from checks import expect
from ensemble import JAVA, SMALL, Ensemble
from namespace import eventually
from prometheus import Prometheus

HEADING = "Recover from quorum loss"
LONG_SESSION_MS = 3_600_000


class Locks:
    """A LockClient in the pod or container that the command prefix enters."""

    def __init__(self, ns, prefix, servers):
        self._ns = ns
        self._process = ns.start(f"exec {prefix} {JAVA} LockClient {servers}", "locks")

    def ask(self, *words):
        try:
            print(*words, file=self._process.stdin, flush=True)
        except BrokenPipeError:
            pass  # Its output has the reason.
        answer = self._process.stdout.readline()
        self._ns.log(f"locks: {' '.join(words)}: {answer}")
        expect(answer.startswith("ok "), f"the lock client has {answer or 'ended'}")
        return "{} writes under the lock, {} lost with the quorum".format(*answer.split()[1:])


def recovery(ns):
    """Two of three volumes are lost, and the chart's job recovers from the third."""
    ensemble = Ensemble(ns).install(config={"maxSessionTimeout": LONG_SESSION_MS}, storage={"log": {"size": "1Gi"}})
    pods = [f"paddock-{pod}" for pod in range(3)]
    servers = [f"{pod}.paddock:2181" for pod in pods]
    locks = Locks(ns, f"kubectl exec -i {ensemble.client_pod()} --", "paddock-client:2181")
    locks.ask("hold")
    # The job must also find the files that the servers' configuration names.
    ns.write("session.secret", f"{ensemble.session_secret()}\naccept {secrets.token_hex(32)}\n")
    ns.follow("Session secret")
    locks.ask("verify", *servers)
    prometheus = Prometheus(ns)

    def step(command):
        return chart_docs.block(HEADING, 1) + command

    ns.sh("kubectl delete pvc data-{,log-}paddock-{1,2} --wait=false; kubectl delete pod paddock-1 paddock-2 --now")
    for pod in pods[1:]:
        eventually(f"{pod} to wait for data", lambda: "has no data" in ns.server_log(pod))
    # This also shows that the other scenarios would have seen an alert.
    eventually("the alert PaddockNoQuorum", lambda: "PaddockNoQuorum" in prometheus.fired("critical"))
    expect(not any(ensemble.page(pod, "/readyz") for pod in pods), "a server is ready although two volumes are lost")
    ns.refuses(step("recovery 0 apply"), "needs stopped servers")

    ns.follow(HEADING, 0)
    report = ns.sh(step("set +e\n" + chart_docs.block(HEADING, 2)), check=False)
    expect("usable" in report and "empty" in report, f"the inspection does not show the survivor:\n{report}")
    ns.refuses(step("recovery 1 apply"), "has no data")
    expect("Nothing was changed" in ns.sh(step(chart_docs.block(HEADING, 3))), "there is no preview")
    ns.sh(step(chart_docs.block(HEADING, 4)))
    ensemble.await_leader()
    locks.ask("recovered")
    locks.ask("verify", *servers)
    eventually("three voters", lambda: "3 of 3 voters" in ns.sh("kubectl exec paddock-0 -- paddock status", check=False))

    # The other two servers now form a quorum without the survivor's data.
    ns.sh(chart_docs.block("Replace a lost volume").replace("paddock-2", "paddock-0"))
    ensemble.await_leader()
    ns.note(locks.ask("verify", *servers))


class Containers:
    """Three servers of the image. They share the loopback interface of the client's container, which has no other network."""

    ADDRESSES = [f"127.0.0.1:218{server}" for server in (1, 2, 3)]

    def __init__(self, ns):
        self._ns = ns
        self.engine, self.client = ns.images.engine, f"{ns.name}-client"
        ns.callback(ns.sh, f"{self.engine} rm -fv {self.client}", check=False, cleanup=True)
        ns.callback(self.destroy, 1, 2, 3)
        ns.sh(f"{self.engine} run -d --name {self.client} --network none --no-healthcheck {ns.images.tools}")

    def configure(self, server, **changes):
        variables = {
            "ZOO_MY_ID": server,
            "ZOO_SERVERS": " ".join(f"server.{n}=127.0.0.1:288{n}:388{n};218{n}" for n in (1, 2, 3)),
            "ZOO_ADMINSERVER_ENABLED": "false",
            "ZOO_CFG_EXTRA": f"maxSessionTimeout={LONG_SESSION_MS}",
            "ZOO_PROBE_PORT": f"218{server}",
            "SERVER_JVMFLAGS": " ".join(SMALL["jvmFlags"]),
            **changes,
        }
        self._ns.write(f"{self._ns.name}-{server}.env", "".join(f"{key}={value}\n" for key, value in variables.items()))

    def replace(self, server, **changes):
        """Starts a new container on the server's volumes."""
        self._make("run -d", server, changes)

    def join(self, block, server, survivor, **changes):
        """Replaces a lost container, and runs the manual's block that joins and starts it."""
        self._make("create", server, changes)
        status = self.adapt("docker exec zk1 paddock status", survivor)
        eventually("the survivor to ask for the join", lambda: "recover --join" in self._ns.sh(status, check=False))
        self._ns.sh(self.adapt(manual.adapt(block, {"zk1:2181": self.ADDRESSES[survivor - 1], "zk2": "zk1"}), server))

    def _make(self, command, server, changes):
        self.configure(server, **changes)
        name = f"{self._ns.name}-{server}"
        self._ns.sh(f"{self.engine} stop -t 60 {name} && {self.engine} rm -v {name}", check=False)
        self._ns.sh(
            f"{self.engine} {command} --name {name} --network container:{self.client} --no-healthcheck --env-file {name}.env"
            f" -v {name}-data:/data -v {name}-datalog:/datalog {self._ns.images.current}"
        )

    def destroy(self, *servers):
        """Each container gets its own commands, so that one that is already gone cannot keep the others alive."""
        names = [f"{self._ns.name}-{server}" for server in servers]
        for command in ("kill {0}", "rm -fv {0}", "volume rm {0}-data {0}-datalog"):
            for name in names:
                self._ns.sh(f"{self.engine} {command.format(name)}", check=False, cleanup=True)

    def adapt(self, script, server):
        """Puts this run's names into the manual's commands."""
        script = script.replace("paddock paddock", f"{self._ns.images.current} paddock").replace("zk1", f"{self._ns.name}-{server}")
        return script.replace("docker ", f"{self.engine} ").replace("--network zk", f"--network container:{self.client}")

    def await_three_voters(self):
        eventually("three voters", lambda: "3 of 3 voters" in self._ns.sh(self.adapt("docker exec zk1 paddock status", 1), check=False))


def entrypoint(ns):
    """Two of three containers are lost, twice. A temporary container recovers first with all voters, and then with one."""
    blocks = manual.blocks_by_heading("deploy/containers.md")
    block = blocks[HEADING, 0] + blocks[HEADING, 1]
    containers, servers = Containers(ns), Containers.ADDRESSES
    for server in (1, 2, 3):
        containers.replace(server)
    locks = Locks(ns, f"{containers.engine} exec -i {containers.client}", ",".join(servers))
    locks.ask("hold")
    locks.ask("verify", *servers)

    containers.destroy(2, 3)
    ns.sh(containers.adapt(block, 1))
    for server in (2, 3):
        containers.join(blocks[HEADING, 2], server, 1)
    locks.ask("recovered")
    containers.await_three_voters()
    locks.ask("hold")
    locks.ask("verify", *servers)

    containers.destroy(1, 3)
    alone = containers.adapt(block, 2).replace("1,2,3", "2")
    advice = re.search("ZOO_SERVERS=.*", ns.sh(alone, check=False))
    expect(advice, "the refusal does not name the variables")
    variables = dict(word.split("=", 1) for word in shlex.split(advice[0]))
    containers.configure(2, **variables)
    ns.sh(alone[: alone.index(f"{containers.engine} start")])
    containers.replace(2, **variables)
    locks.ask("recovered")
    for server in (1, 3):
        containers.join(blocks[HEADING, 2], server, 2, **variables)
    locks.ask("verify", *servers)
    for server in (1, 3, 2):
        containers.replace(server)
    containers.await_three_voters()
    locks.ask("verify", *servers)
    containers.destroy(2)
    ns.note(locks.ask("verify", servers[0], servers[2]))
