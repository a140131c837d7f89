"""A corrupt log on zk3. The server first has no way to the others, so that the steps for a repair by hand apply too."""

from parts.health import HEALTHY
from checks import wait_until
from production import Ensemble
from runbook import Runbook

DATA = "/var/lib/paddock/version-2"


def corrupt_data(ensemble: Ensemble, runbook: Runbook) -> None:
    host = ensemble["zk3"]
    host.run("bin/paddock backup take /backups/zk")
    ensemble.load.await_progress()
    runbook.run(host, "zkServer.sh stop")
    log = max(host.run(f"cd {DATA}; ls log.*").out.split(), key=lambda name: int(name.removeprefix("log."), 16))
    offset = host.run(f"grep -abo /app/values {DATA}/{log} | tail -4").find(r"^\d+")
    host.run(f"printf corrupt | dd of={DATA}/{log} bs=1 seek={offset} conv=notrunc")

    others = [server.address for server in ensemble.servers if server != host]
    host.run("\n".join(f"ip route add unreachable {address}" for address in others), user="root")
    runbook.run(host, "zkServer.sh start")
    wait_until(lambda: host.succeeds(f"test -e {DATA}/quarantine-1/{log}"), "the server has set its files aside")
    ensemble.paddock("status", codes=(3,)).has("Server 3.*quarantined")
    runbook.run(host, "zkServer.sh stop")
    host.run("\n".join(f"ip route delete unreachable {address}" for address in others), user="root")

    runbook.run(host, "quarantine-1/*")
    runbook.run(host, "paddock.quarantine")
    last_good = runbook.run(host, "bin/paddock inspect", codes=(4,)).has(log).find(r" corrupt +\d+ +(0x\w+)")
    runbook.run(host, "cp -a")
    runbook.run(host, "backup list").has("0x[0-9a-f]+")
    runbook.run(host, "--chop", {"0x1f4": last_good, "log.5": log})
    runbook.run(host, ".chopped", {"log.5": log})
    runbook.run(host, "bin/paddock inspect", codes=(0, 3)).has(rf" usable +\d+ +{last_good} ")

    runbook.run(host, "corrupt-version-2")
    runbook.run(host, "mkdir")
    runbook.run(host, "zkServer.sh start")
    ensemble.await_ready()
    runbook.run(host, "paddock status").has(HEALTHY)
    host.run("rm -r /var/lib/paddock/*-version-2")
