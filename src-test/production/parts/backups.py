"""Backups of a server under load, and the restore of the whole ensemble."""

import time

import manual
from parts.health import HEALTHY
from checks import expect, wait_until
from production import Ensemble, in_parallel
from runbook import Runbook

PAGE = "operations/backup.md"


def backup_too_old(ensemble: Ensemble, _: Runbook) -> None:
    """The runbook links to its commands."""
    host = ensemble["zk2"]
    host.run(manual.block(PAGE, "install -d"), user="root")
    host.run(manual.block(PAGE, "backup take")).lacks("Warning")
    wait_until(lambda: host.succeeds("curl -s 127.0.0.1:7000/metrics | grep ^backup_age_seconds"), "the server reports the backup")
    host.run(manual.block(PAGE, "backup verify")).has("0x[0-9a-f]+")
    host.run("bin/paddock backup export /backups/zk /app/values /tmp/values.json; cat /tmp/values.json; rm /tmp/values.json").has("zk3/binary")


def restore_ensemble(ensemble: Ensemble) -> None:
    start_ns = time.monotonic_ns()
    source, *others = ensemble.servers
    ensemble.shell("create /restored before-the-backup")
    source.run(manual.block(PAGE, "backup take"))
    ensemble.shell("set /restored after-the-backup")
    in_parallel(lambda host: host.run("bin/paddock stop"), ensemble.servers)
    for host in others:
        host.run("rm -rf /backups/zk")
        source.copy_to(host, "/backups/zk", "/backups/zk")
    epochs = {host.run(manual.line(PAGE, "bin/paddock backup restore")).find(r"epoch\D*(\d+)") for host in ensemble.servers}
    expect(len(epochs) == 1, f"The servers start different epochs: {epochs}")
    in_parallel(lambda host: host.run("bin/paddock start"), ensemble.servers)
    ensemble.await_ready()
    source.run(manual.adapt(manual.block(PAGE, "/backups/zk --full"), manual.SECURED_SHELL)).has(HEALTHY, "restored")
    ensemble.shell("get /restored", "delete /restored").has("before-the-backup")
    ensemble.load.await_progress()
    report = ensemble.load.report(start_ns)
    expect(len({each.client for each in report.lost_sessions}) == len(ensemble.servers), f"A session has outlived the restore:\n{report}")
