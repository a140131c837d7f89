"""The runbooks that look for the source of a load. They must find the application and its paths."""

from parts.health import HEALTHY
from production import Ensemble
from runbook import Runbook


def overload(ensemble: Ensemble, runbook: Runbook) -> None:
    runbook.run(ensemble["zk2"], "paddock sessions").has(ensemble["app"].address)
    runbook.run(ensemble["zk2"], "--paths").has("/app/")


def slow_writes(ensemble: Ensemble, runbook: Runbook) -> None:
    host = ensemble["zk1"]
    runbook.run(host, "paddock status").has(HEALTHY)
    runbook.run(host, "commands/monitor").has("fsynctime", "replica_busy_share", "client_io_busy_share")
    runbook.run(host, "iostat").has("w_await")
    overload(ensemble, runbook)
    check_process_and_network(ensemble, runbook)


def check_process_and_network(ensemble: Ensemble, runbook: Runbook) -> None:
    host = ensemble["zk1"]
    runbook.run(host, "ping").has(" 0% packet loss")
    runbook.run(host, "jstat").has(r"\bO\b.*FGC")
    runbook.run(host, "vmstat").has("si +so")
