"""The servers of one release, and the clients that check them."""

import re

from checks import expect
from namespace import eventually, fetch

# Many JVMs share few cores, so a leader can stall for more than the default timeout of 1 s. Without a core dump, a crashed JVM
# ends at once. ZOO_PROBE_PORT saves a JVM in each start.
SMALL = {
    "resources": {"requests": {"cpu": "50m", "memory": "256Mi"}},
    "jvmFlags": ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-CreateCoredumpOnCrash", "-Dpaddock.leaderSilenceMs=3000"],
    "extraEnv": [{"name": "ZOO_PROBE_PORT", "value": "2181"}],
}
DRY_RUN = "helm upgrade paddock deploy/helm/paddock --reset-then-reuse-values --dry-run=server"
JAVA = "java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
RESTRICTED = {
    "runAsNonRoot": True,
    "runAsUser": 1000,
    "allowPrivilegeEscalation": False,
    "capabilities": {"drop": ["ALL"]},
    "seccompProfile": {"type": "RuntimeDefault"},
}


class Ensemble:
    def __init__(self, namespace, name="paddock", headless="paddock", service="paddock-client"):
        self.ns = namespace
        self.name = name
        self.headless = headless
        self.service = service
        self.crashes = 0
        self._clients = 0

    def install(self, **values):
        self.ns.write("my-values.yaml", {**SMALL, **values})
        self.ns.follow("Run in Kubernetes")
        return self

    def pods(self):
        pods = eventually("the list of pods", lambda: self.ns.get(f"pods?labelSelector=app%3D{self.name}"))
        return {pod["metadata"]["name"]: pod for pod in pods["items"]}

    def session_secret(self):
        return self.ns.sh(f"kubectl exec {self.name}-0 -- cat /session/session.secret").split()[-1]

    def identities(self):
        """Changes when a pod is replaced or a container restarts."""
        return {name: pod["status"]["containerStatuses"][0]["containerID"] for name, pod in self.pods().items()}

    def page(self, pod, path):
        return fetch(f"{self.ns.api}/pods/{pod}:7000/proxy{path}")

    def metrics(self, pod):
        return {name: float(value) for name, value in re.findall(r"^(\w+) (\S+)$", self.page(pod, "/metrics"), re.MULTILINE)}

    def await_leader(self, servers=3):
        """Waits until that many pods are ready and follow one leader. Returns the leader's pod."""

        def leader():
            pods = self.pods()
            if len(pods) != servers or not all(is_ready(pod) for pod in pods.values()):
                return None
            metrics = {name: self.metrics(name) for name in pods}
            leaders = [name for name in pods if "leader_uptime" in metrics[name]]
            return len(leaders) == 1 and all(each.get("server_ready") for each in metrics.values()) and leaders[0]

        name = eventually(f"{servers} ready servers with one leader", leader)
        self.ns.log(f"{name} leads {servers} servers")
        return name

    def crash(self, pod):
        """The kubelet restarts the container in the same pod, so with the same configuration. Process 1 would ignore SIGKILL from within."""
        before = self.identities()[pod]
        self.crashes += 1
        self.ns.sh(f"kubectl exec {pod} -- bash -c 'kill -SEGV 1'", check=False)  # The command may end with its container.
        eventually(f"the restart of {pod}", lambda: self.identities()[pod] != before)

    def roll(self, script, ready):
        """Runs the script, and requires that this many servers stay ready throughout."""
        states = {name: is_ready(pod) for name, pod in self.pods().items()}
        counts = []

        def count(pod):
            if pod["metadata"].get("labels", {}).get("app") == self.name:
                states[pod["metadata"]["name"]] = is_ready(pod)
                counts.append(sum(states.values()))

        self.ns.on_pod = count
        self.ns.sh(script)
        self.ns.on_pod = lambda pod: None
        expect(counts and min(counts) >= ready, f"{ready} servers should have stayed ready, but the counts were {counts}")

    def require_clean_exits(self, stops):
        """At least that many servers of this build have stopped with exit code 0. Only those that the scenario has crashed have failed."""
        exits = [each for each in list(self.ns.exits.values()) if each["image"] == self.ns.images.current]
        failed = [f"{each['pod']}: {each['reason']} {each['exitCode']}" for each in exits if each["exitCode"] != 0]
        expect(len(failed) == self.crashes, f"{self.crashes} servers were crashed, but these have failed: {failed}")
        expect(len(exits) - len(failed) >= stops, f"fewer than {stops} graceful stops were seen: {exits}")
        self.ns.note(f"{len(exits) - len(failed)} graceful stops, {self.crashes} crashes")

    def client_pod(self):
        """Returns the name of a pod with the test's clients. The optional Secret "client" is in /client."""
        if not self.ns.get("pods/client"):
            container = {
                "name": "client",
                "image": self.ns.images.tools,
                "securityContext": RESTRICTED,
                "resources": {"requests": {"cpu": "50m"}},
                "volumeMounts": [{"name": "client", "mountPath": "/client"}],
            }
            spec = {
                "containers": [container],
                "volumes": [{"name": "client", "secret": {"secretName": "client", "optional": True}}],
                "automountServiceAccountToken": False,
            }
            self.ns.create_object({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "client", "labels": {"app": "client"}}, "spec": spec})
            eventually("the client's pod", lambda: (pod := self.ns.get("pods/client")) and is_ready(pod))
        return "client"

    def client(self, port=2181, flags=""):
        self._clients += 1
        return Client(self, f"/client-{self._clients}", port, flags)


def is_ready(pod):
    conditions = pod["status"].get("conditions", [])
    return "deletionTimestamp" not in pod["metadata"] and any(each["type"] == "Ready" and each["status"] == "True" for each in conditions)


class Client:
    """A CheckingClient that writes through the client Service until it is stopped."""

    def __init__(self, ensemble, path, port, flags):
        self._ensemble = ensemble
        self._ns = ensemble.ns
        self._path = path
        self._port = port
        self._command = f"kubectl exec -i {ensemble.client_pod()} -- {JAVA} {flags} CheckingClient"
        self._process = self._ns.start(f"exec {self._command} write {path} {ensemble.service}:{port}", path[1:])
        self._longest_ms = 0
        self.check()
        self._longest_ms = 0  # The first write loads classes.

    def check(self, request="check"):
        """Waits for one more write in the same session."""
        try:
            print(request, file=self._process.stdin, flush=True)
        except BrokenPipeError:
            pass  # Its output has the reason.
        answer = self._process.stdout.readline()
        expect(answer.startswith("ok "), f"the client {self._path} has {answer or 'ended'}")
        self.writes, longest_ms = map(int, answer.split()[1:])
        self._longest_ms = max(self._longest_ms, longest_ms)
        self._ns.log(f"{self._path}: {self.writes} writes; the slowest since the last check took {longest_ms} ms")

    def stop(self, servers=3):
        self.check("stop")
        self._ns.note(f"{self.writes} writes in one session, the slowest {self._longest_ms} ms")
        self.verify(servers)

    def verify(self, servers=3, writes=None):
        """Requires the acknowledged writes on every server. Returns how many writes the servers have."""
        hosts = " ".join(f"{self._ensemble.name}-{pod}.{self._ensemble.headless}:{self._port}" for pod in range(servers))
        output = self._ns.sh(f"{self._command} verify {self._path} {writes or self.writes} {hosts} 2>>'{self._ns.results}/verify.log'")
        return int(output.split()[-1])
