"""Scenarios that replace the pods of a running ensemble while a client writes."""

import re

import chart_docs
import manual
from checks import expect
from ensemble import DRY_RUN, SMALL, Ensemble
from namespace import eventually, fetch
from prometheus import Prometheus


def finish(ensemble, client, prometheus, stops=3):
    ensemble.await_leader()
    client.stop()
    prometheus.require_no_critical_alert()
    ensemble.require_clean_exits(stops)


def transfers(ns):
    """The leaders' log lines about a transfer of their leadership."""
    logs = "".join(file.read_text() for file in ns.results.glob("paddock-*.log"))
    return set(re.findall(r".* LEADING .* transfers leadership to .*", logs))


def install(ns):
    """An installation with the optional objects; the leader's pod is deleted; a bad update is rolled back."""
    ensemble = Ensemble(ns).install(
        commonLabels={"team": "storage"},
        serviceAccount={"create": True},
        service={"type": "NodePort", "annotations": {"note": "true"}},
        networkPolicy={"clientsFrom": [{"podSelector": {"matchLabels": {"app": "client"}}}]},
        imagePullPolicy="IfNotPresent",
        readinessProbe={"periodSeconds": 2},
        config={"admin.serverAddress": "127.0.0.1"},
    )
    client, prometheus = ensemble.client(), Prometheus(ns)
    expect("Mode: " in ns.sh("kubectl exec paddock-0 -- zkServer.sh status"), "status shows no mode")
    eventually("a generated secret", lambda: "every server issues" in ns.sh("kubectl exec paddock-0 -- paddock status", check=False))
    expect("paddock-replica" in ns.sh("kubectl exec paddock-0 -- jstack 1 | grep paddock-"), "jstack shows no server")
    ns.sh("kubectl exec paddock-0 -- paddock history / --limit 1")  # The server's user needs no setting and no password.
    for pod in ensemble.pods():
        log = ns.server_log(pod)
        expect("Reading configuration from" in log, f"the log of {pod} lacks its start")
        errors = re.findall(".* ERROR .*", log)
        expect(not errors, f"{pod} has logged {errors}")
    address = ns.forward("paddock-0", 8080)
    expect("<html" in fetch(f"http://{address}/console/"), "the console does not answer")

    leader = ensemble.await_leader()
    ns.sh(f"kubectl delete pod {leader}")
    expect(ensemble.await_leader() != leader, f"{leader} has not handed over")
    client.check()

    ns.sh("helm upgrade paddock deploy/helm/paddock --reset-then-reuse-values --set image=localhost/missing:1,imagePullPolicy=Never")
    eventually("the pod with the missing image", lambda: "ErrImageNeverPull" in fetch(f"{ns.api}/pods/paddock-2"))
    eventually("Prometheus to see that pod down", lambda: prometheus.query('max_over_time(up{instance="paddock-2"}[20s]) == 0'))
    ns.refuses(f"{DRY_RUN} --set replicas=4", "previous rolling update")
    client.check()
    ns.follow("Change the configuration or the image", 2)
    finish(ensemble, client, prometheus, stops=2)
    series = sorted(each["instance"] for each in prometheus.panel("Ready"))
    expect(series == sorted(ensemble.pods()), f"the dashboard shows the series {series}")


def upgrade(ns):
    """From the last release's chart and image, and then a change of the configuration. The node's DNS caches this namespace's names."""
    ns.write("my-values.yaml", {**SMALL, "image": ns.images.release})
    ns.sh(f"helm install paddock '{ns.images.release_directory}/deploy/helm/paddock' -f my-values.yaml; kubectl rollout status statefulset/paddock")
    ensemble = Ensemble(ns)
    client, prometheus = ensemble.client(), Prometheus(ns)
    # This option renders the new templates with the old chart's defaults.
    ns.sh("helm upgrade paddock deploy/helm/paddock --reuse-values --dry-run=server >/dev/null")
    ns.follow("Change the configuration or the image", 1)
    images = {pod["spec"]["containers"][0]["image"] for pod in ensemble.pods().values()}
    expect(images == {ns.images.current}, f"the pods run {images}")
    client.check()
    before = transfers(ns)
    ns.sh(r"upgrade --set 'config.autopurge\.purgeInterval=auto'")
    made = transfers(ns) - before
    expect(1 <= len(made) <= 2, f"the rolling update has caused these transfers of leadership: {made}")
    expect("also runs after a snapshot" in ns.server_log("paddock-0"), "the server does not purge by size")
    finish(ensemble, client, prometheus)


def scale(ns):
    """From 3 servers to 5 and back. The leader crashes while the servers have different configurations."""
    ensemble = Ensemble(ns).install()
    client, prometheus = ensemble.client(), Prometheus(ns)

    def partition(ordinal):
        """Stops a rolling update before the pods below this ordinal."""
        ns.sh(f"""kubectl patch statefulset paddock -p '{{"spec": {{"updateStrategy": {{"rollingUpdate": {{"partition": {ordinal}}}}}}}}}'""")

    def with_elections(step, *ordinals):
        for ordinal in ordinals:
            partition(ordinal)
            ns.sh(step if ordinal == ordinals[0] else "kubectl rollout status statefulset/paddock")
            leader = eventually("a leader", lambda: [pod for pod in ensemble.pods() if "leader_uptime" in ensemble.metrics(pod)])[0]
            ensemble.crash(leader)
            # The pod that is replaced next cannot follow a leader that its list does not name.
            needed = [pod for pod in ensemble.pods() if pod != "paddock-0" or ordinal > 1]
            eventually(f"{needed} to serve", lambda: all(ensemble.page(pod, "/readyz") for pod in needed))
            client.check()
        partition(0)
        ns.sh("kubectl rollout status statefulset/paddock")

    ns.refuses(f"{DRY_RUN} --set replicas=5", "by one per upgrade")
    to_four, to_five = chart_docs.block("Scale the ensemble", 0).split("&&")
    with_elections(to_four, 2, 1)
    ns.refuses(f"{DRY_RUN} --set replicas=3", "voters=3 first")
    ensemble.roll(to_five, ready=3)
    leader = ensemble.metrics(ensemble.await_leader(5))
    expect((leader["quorum_size"], leader["synced_followers"]) == (5, 4), "the leader does not have 5 voters")
    client.check()
    client.verify(5)

    four_voters, three_voters, to_three = chart_docs.block("Scale the ensemble", 1).split("&&")
    ensemble.roll(four_voters, ready=3)
    client.check()
    with_elections(three_voters, 2)
    ensemble.roll(to_three, ready=2)
    finish(ensemble, client, prometheus)


def tls(ns):
    """The way from plaintext to TLS, a renewed certificate, and a backup over TLS."""
    key = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90"
    signed = f"{key} -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE"

    def issue(name):
        ns.sh(f"{signed} -subj /CN={name} -addext 'subjectAltName=DNS:*.paddock,DNS:localhost,DNS:paddock-client' -keyout tls.key -out tls.crt")
        ns.follow("TLS", 0)

    ns.sh(f"{key} -subj /CN=CA -keyout ca.key -out ca.crt; {signed} -subj /CN=app -keyout app.key -out app.crt; cat app.key app.crt >app.pem")
    ns.sh("cp ca.crt ca.pem; kubectl create secret generic client --from-file=app.pem --from-file=ca.pem")
    issue("first")
    ns.create_claim("backups")
    ensemble = Ensemble(ns).install(backup={"claimName": "backups", "suspend": True})
    plaintext, prometheus = ensemble.client(), Prometheus(ns)
    ns.refuses(f"{DRY_RUN} --set tls.secretName=paddock-tls", "close the port that all clients use")
    ns.follow("TLS", 1)
    client = ensemble.client(
        2281,
        "-Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty"
        " -Dzookeeper.ssl.keyStore.location=/client/app.pem -Dzookeeper.ssl.trustStore.location=/client/ca.pem",
    )
    plaintext.stop()
    ns.follow("TLS", 2)
    ns.refuses("kubectl exec client -- bash -c '</dev/tcp/paddock-1.paddock/2181'", "refused")

    before = ensemble.identities()
    issue("second")
    ns.follow("Backups")
    for pod in before:
        address = ns.forward(pod, 2281)
        eventually(f"the reload in {pod}", lambda: "CN=second" in ns.server_log(pod))
        shown = ns.sh(f"openssl s_client -connect {address} -CAfile ca.pem -cert app.pem -key app.pem | grep ^subject", check=False)
        expect(re.search("subject=CN ?= ?second", shown), f"{pod} does not show the renewed certificate")
    expect(ensemble.identities() == before, "the renewal has restarted a server")
    finish(ensemble, client, prometheus)


def sasl(ns):
    """The way to SASL for clients and servers."""
    module = "org.apache.zookeeper.server.auth.DigestLoginModule required"
    ns.write(
        "jaas.conf",
        f"""
        Server {{ {module} user_app="of-the-app"; }};
        Client {{ {module} username="app" password="of-the-app"; }};
        QuorumServer {{ {module} user_quorum="of-the-servers"; }};
        QuorumLearner {{ {module} username="quorum" password="of-the-servers"; }};
        """,
    )
    ns.sh("kubectl create secret generic client --from-file=jaas.conf")
    ensemble = Ensemble(ns).install()
    anonymous, prometheus = ensemble.client(), Prometheus(ns)
    ns.follow("SASL", 0)
    client = ensemble.client(flags="-Djava.security.auth.login.config=/client/jaas.conf -Dzookeeper.fips-mode=false")
    anonymous.stop()
    ns.follow("SASL", 1)
    expect("sasl: app" in ns.sh("kubectl exec paddock-0 -- zkCli.sh whoami"), "the shell in the pod has no SASL identity")
    ns.refuses("kubectl exec paddock-0 -- env -u CLIENT_JVMFLAGS zkCli.sh get /greeting", "(?i)auth")
    ns.sh("kubectl exec paddock-0 -- grep -x quorum.auth.serverRequireSasl=true /conf/zoo.cfg")
    ns.write("session.secret", f"{ensemble.session_secret()}\naccept a-secret-only-for-this-scenario-0123456789")
    ns.follow("Session secret", 0)
    eventually("the servers share a session secret", lambda: "every server issues" in ns.sh("kubectl exec paddock-0 -- paddock status", check=False))
    finish(ensemble, client, prometheus)


def manifest(ns):
    """The last release's plain manifest, then this one, and then Helm takes over."""

    def apply(root, image):
        (ns.directory / "deploy/kubernetes").mkdir(exist_ok=True)
        ns.write("deploy/kubernetes/paddock.yaml", (root / "deploy/kubernetes/paddock.yaml").read_text().replace("cpu: 500m", "cpu: 50m"))
        ns.sh(chart_docs.IMAGE.sub(image, chart_docs.block("Without Helm", 0)))

    apply(ns.images.release_directory, ns.images.release)
    ns.write("my-values.yaml", {"resources": {"requests": {"cpu": "50m"}}})
    ensemble = Ensemble(ns)
    client, prometheus = ensemble.client(), Prometheus(ns)
    apply(manual.ROOT, ns.images.current)
    client.check()
    ns.follow("Without Helm", 1)
    finish(ensemble, client, prometheus, stops=0)
