"""Servers that have crashed or are cut off."""

from parts.health import HEALTHY
from parts.performance import check_process_and_network
from checks import expect, wait_until
from production import Ensemble, in_parallel
from runbook import Runbook

TIMED_OUT = 124


def server_down(ensemble: Ensemble, runbook: Runbook) -> None:
    host = ensemble["zk3"]
    ensemble.kill("zk3")
    ensemble.load.await_progress()
    runbook.run(ensemble["zk2"], "paddock status", codes=(3,)).has("2 of 3 voters are in sync", "Server 3 is down")
    runbook.run(host, "paddock status", codes=(3,)).has("Server 3 is down")
    runbook.run(host, "bin/zkServer.sh start")
    ensemble.await_ready()
    runbook.run(host, "paddock status").has(HEALTHY)


def repeated_elections(ensemble: Ensemble, runbook: Runbook) -> None:
    leader = ensemble.leader()
    others = [server for server in ensemble.servers if server != leader]
    ensemble.network.cut(leader.name)
    wait_until(lambda: any(ensemble.role(server.name) == "leader" for server in others), "the others have elected a leader")
    ensemble.network.heal(leader.name)
    wait_until(lambda: ensemble.role(leader.name) == "follower", "the old leader follows")

    reasons = "".join(runbook.run(server, "LOOKING").out for server in others)
    expect("sent nothing for" in reasons, f"The logs lack the runbook's reason:\n{reasons}")
    check_process_and_network(ensemble, runbook)
    pid = leader.spawn(runbook.take("status --watch"), "/tmp/watch.log")
    wait_until(lambda: leader.succeeds(f"test $(grep -c '{HEALTHY}' /tmp/watch.log) -gt 1"), "the status has been healthy twice")
    leader.run(f"kill {pid}; rm /tmp/watch.log")


def no_quorum(ensemble: Ensemble, runbook: Runbook) -> None:
    survivor, *lost = ensemble.servers
    session = ensemble.paddock("history /app/values/zk1 --limit 1").find(r"session (0x\w+)")
    for server in lost:
        ensemble.kill(server.name)
    wait_until(lambda: not ensemble.readiness(survivor.name).startswith("ready"), "the survivor has noticed")
    runbook.run(survivor, "paddock status", codes=(4,)).has("^CRITICAL: There is no quorum", "Server 2 is down", "Server 3 is down")
    ensemble.paddock(f"session {session}", codes=(3,)).has(ensemble["app"].address)  # The journal needs no quorum.

    in_parallel(lambda server: runbook.run(server, "zkServer.sh start"), lost)
    ensemble.await_ready()
    runbook.run(survivor, "getent").has(ensemble["zk2"].address)
    runbook.run(survivor, "nc -z").has("succeeded")
    ensemble["operator"].run(runbook.take("nc -z"), codes=(TIMED_OUT,), seconds=2)  # The firewall admits only servers.
    runbook.run(survivor, "grep").has("WARN")
