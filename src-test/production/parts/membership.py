"""New servers: on the spare host zk4, in a trial, and in the demo."""

import manual
from parts.health import HEALTHY
from checks import expect, wait_until
from production import Ensemble

PAGE = "operations/membership.md"
WITHOUT_TERMINAL = {"--user super": "--auth-file conf/super.auth"}
SAVE = "cp conf/zoo.cfg /tmp/zoo.cfg"
RESET = "rm -rf /var/lib/paddock/* conf/zoo.cfg*; mv /tmp/zoo.cfg conf/"


def join_and_leave(ensemble: Ensemble) -> None:
    host = ensemble["zk4"]
    host.run(SAVE)
    host.run(manual.adapt(manual.block(PAGE, "--host zk4"), WITHOUT_TERMINAL | {"zk1.example.com:2181": ensemble.address("zk1")}))
    ensemble.paddock("status").has("^HEALTHY: 4 of 4 voters")
    if ensemble.layout.mode == "tls":
        expect(not ensemble["anonymous"].succeeds(f"nc -z {host.fqdn} 2181"), "The new server has a plaintext port")
    host.run(manual.adapt(manual.block(PAGE, "member leave"), WITHOUT_TERMINAL))
    expect(ensemble.role("zk4") == "down", "The server that has left still runs")
    ensemble.paddock("status").has(HEALTHY).lacks("zk4")
    host.run(RESET)


def standalone(ensemble: Ensemble) -> None:
    host = ensemble["zk4"]
    host.run(SAVE)
    if ensemble.layout.mode != "tls":
        host.write("conf/zoo.cfg", "clientPort=2181\n", append=True)
    host.run("bin/paddock init; test -d /var/lib/paddock/version-2")
    pid = host.spawn("bin/paddock run", "/tmp/foreground.log")
    ensemble.await_ready("zk4")
    ensemble.shell("create /standalone kept", via="zk4")
    # Here / is still open, and that must not admit an ordinary client.
    ensemble.paddock("drain", via="zk4", on="batch", codes=(1,)).has("super user")
    host.run("curl -s -H 'Authorization: ip' '127.0.0.1:8080/commands/history?path=/standalone'").has('"error" ?: ?"').lacks("kept")
    host.run("bin/paddock history /standalone").has("kept")
    host.run(f"kill {pid}")
    wait_until(lambda: not host.succeeds(f"kill -0 {pid}"), "the server has exited")

    host.run("bin/paddock start")
    host.run(manual.adapt(manual.block(PAGE, "member begin"), {"zk1": "zk4"}))
    wait_until(lambda: ensemble.role("zk4") == "leader", "the server leads an ensemble of one")
    ensemble.shell("get /standalone", via="zk4").has("kept")
    host.run(f"bin/paddock stop; {RESET}")


def trial(ensemble: Ensemble) -> None:
    """These members run Paddock, which admits only a member's certificate. So the trial shares a member's host. TrialTest covers ZooKeeper."""
    host = ensemble["zk3"]

    def step(containing: str) -> str:
        return "cd /tmp; " + manual.block("start/trial.md", containing).replace(":2181", f":{ensemble.security.port}")

    host.run(manual.adapt(step("> member.cfg"), {"ssh zk1.example.com": "eval", "/opt/zookeeper": "/opt/paddock"}))
    host.run(step("trial init")).has("observer 127", "clientAuth=need").lacks("Plaintext")
    host.run(step('paddock-trial" start'))
    wait_until(lambda: host.succeeds(step("trial report")), "the report finds no problem")
    host.run(step("trial report"), codes=(0, 3)).has("^VERIFIED")
    ensemble.paddock("status").has(HEALTHY)
    host.run(step("rm -r paddock-trial"))


def demo(ensemble: Ensemble) -> None:
    """The operator's settings for production must not break the demo."""
    host = ensemble["operator"]
    command = "SERVER_JVMFLAGS=-XX:TieredStopAtLevel=1 bin/paddock demo --directory ~/demo"
    host.run(f"{command} start")
    host.run(f"{command} status").has("leader", r"follower[\s\S]*follower")
    host.run(f"{command} stop; rm -r ~/demo")
    expect(not any(host.succeeds(f"nc -z 127.0.0.1 {port}") for port in (2181, 2182, 2183)), "A server of the demo still runs")
