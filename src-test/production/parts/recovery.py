"""The whole runbook for a lost quorum."""

import time

from parts import outages
from parts.health import HEALTHY
from checks import expect
from production import Ensemble
from runbook import Runbook


def no_quorum(ensemble: Ensemble, runbook: Runbook) -> None:
    """The survivor is behind, one server is replaced, and one returns with newer data."""
    outages.no_quorum(ensemble, runbook)
    survivor, replaced, returning = ensemble.servers
    ensemble.load.await_progress()
    runbook.run(survivor, "zkServer.sh stop")
    ensemble.shell("create /app/lost-write", via=returning.name)
    ensemble.kill(replaced.name)
    ensemble.kill(returning.name)
    loss_ns = time.monotonic_ns()

    runbook.run(survivor, "paddock inspect").has("usable")
    runbook.run(survivor, "--voters").has("can recur", "Nothing was changed")
    last_write = runbook.run(survivor, "--voters", add="--json").json()["last_write"]
    runbook.run(survivor, "1,2,3 --apply")
    runbook.run(survivor, "zkServer.sh start")
    replaced.run("rm -r /var/lib/paddock/*")
    for host, options in ((replaced, runbook.take("--myid").replace("ID", "2")), (returning, "")):
        runbook.run(host, "zkServer.sh stop")
        runbook.run(host, "--join", {"zk1.example.com:2181": ensemble.address(survivor.name)}, add=options)
        runbook.run(host, "zkServer.sh start")
        ensemble.await_ready(survivor.name, host.name)

    ensemble.load.await_progress()
    runbook.run(survivor, "paddock status").has(HEALTHY)
    ensemble.shell("ls /app", via=returning.name).has("values").lacks("lost-write")
    runbook.run(returning, "paddock history", {"2027-01-04T01:15:56.797Z": last_write}).has("/app/lost-write")
    report = ensemble.load.report(loss_ns)
    expect({each.client for each in report.lost_sessions} == {each.client for each in report.writes}, f"An old session has resumed:\n{report}")
