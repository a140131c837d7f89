"""Planned work, during which no request may fail."""

import manual
from checks import expect, wait_until
from production import Ensemble
from runbook import Runbook
from security import TLS, QuorumTls


def expect_drained(ensemble: Ensemble, names: list[str]) -> None:
    drained = [server.name for server in ensemble.servers if ensemble.readiness(server.name).startswith("drained")]
    expect(drained == names, f"The drained servers are {drained}, and should be {names}")


def drain(ensemble: Ensemble) -> None:
    leader = ensemble.leader().name
    ensemble.paddock("drain", via=leader).has("drained")
    expect_drained(ensemble, [leader])
    ensemble.load.await_progress()
    expect(ensemble.role(leader) == "follower", "The drained server has kept its leadership")
    ensemble.paddock("status", codes=(3,)).has("^DEGRADED", "drained")
    ensemble.paddock("undrain", via=leader)
    expect_drained(ensemble, [])

    # On a server's host, the default is that server, and the address of another must not lead to it.
    ensemble["zk2"].run("bin/paddock drain")
    expect_drained(ensemble, ["zk2"])
    ensemble.paddock("undrain", via="zk2", on="zk1")
    expect_drained(ensemble, [])


def rebalance(ensemble: Ensemble) -> None:
    leader = ensemble.leader().name
    successor = next(server for server in ensemble.layout.members if server.name != leader)
    ensemble.paddock(f"transfer {successor.id}", via=leader).has(f"Server {successor.id} is the leader")
    ensemble.await_ready()
    expect(ensemble.role(successor.name) == "leader", f"{successor.name} does not lead")
    wait_until(lambda: ensemble.metric("zk3", "num_alive_connections") > 0, "zk3 has a client")
    ensemble.paddock("shed 100", via="zk3").has("connections closed: [1-9]")


def reload(ensemble: Ensemble) -> None:
    ensemble.paddock("reload --dry-run").has("server 1: no changes", "server 3: no changes", "dry run")
    ensemble.paddock("reload").has("server 1: no changes", "server 3: no changes")


def certificate_expiry(ensemble: Ensemble, runbook: Runbook) -> None:
    host = ensemble["zk1"]

    def renew(days: int) -> None:
        assert isinstance(ensemble.security, QuorumTls)
        ensemble.security.issue_certificate(host, host.name, f"DNS:{host.fqdn},DNS:localhost", days)
        host.run("cd /tmp\n" + manual.block(TLS, "server.pem.new") + "rm ./*.pem")
        wait_until(lambda: ensemble.metric(host.name, "tls_certificate_days") == days - 1, "the server has loaded the certificate")

    renew(5)
    runbook.run(host, "openssl x509").has("CN ?= ?zk1", "notAfter=")
    renew(365)
    runbook.run(host, "commands/monitor").has(r'"tls_certificate_days" ?: ?364\b')
    ensemble["zk3"].run(manual.adapt(manual.block(TLS, "s_client"), {"zk2": host.name})).has("Verification: OK")
