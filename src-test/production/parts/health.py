"""A healthy ensemble gets no false verdict, from the operator's host or from a server whose name is on 127.0.1.1."""

from production import Ensemble

HEALTHY = "^HEALTHY: 3 of 3 voters are in sync"


def status(ensemble: Ensemble) -> None:
    rows = [rf"^{each.id} +{ensemble.address(each.name)} .* {ensemble.role(each.name)} " for each in ensemble.layout.members]
    ensemble.paddock("status", via="zk2").has(HEALTHY, *rows)
    ensemble["zk2"].run("bin/paddock status").has(HEALTHY)
    ensemble["zk2"].run("bin/zkServer.sh status").has(f"^Mode: {ensemble.role('zk2')}")


def doctor(ensemble: Ensemble) -> None:
    ensemble.paddock("doctor").has(r"Scanned \d+ znodes", *(f"Serving: .*{each.fqdn}" for each in ensemble.servers))
    ensemble["zk2"].run("bin/paddock doctor").has(r"Scanned \d+ znodes")
    ensemble["zk2"].run("bin/paddock doctor conf").has("Server 2 of an ensemble with 3 voters")
