"""A part of the check. It finds the ensemble healthy, and leaves it healthy, so parts run in any order."""

import re
import time
from collections.abc import Callable
from dataclasses import dataclass

from checks import expect
from layout import Layout, Server
from production import Ensemble
from runbook import Runbook

TREE_BYTES_MAX = 4_000_000


def standard_layout(mode: str) -> Layout:
    """The tree and the disk of zk1 are small enough to fill, and zk4 can join."""
    servers = (Server(1, disk_mb=512), Server(2, name_on_loopback=True), Server(3), Server(4, spare=True))
    return Layout(mode, servers, settings={"maxTreeBytes": str(TREE_BYTES_MAX)})


@dataclass(frozen=True)
class Part:
    name: str
    body: Callable[..., None]
    """Takes the ensemble, and the Runbook if the part has one."""
    commands: tuple[str, ...] = ()
    """The subcommands of `paddock` that the part must run."""
    runbook: str = ""
    """The page or section whose code blocks the part must run, line by line."""
    fails_requests: bool = False
    ends_sessions: bool = False
    modes: tuple[str, ...] = ("tls", "kerberos")
    layout: Callable[[str], Layout] = standard_layout
    """Successive parts with equal layouts share an ensemble."""

    def run(self, ensemble: Ensemble) -> None:
        log = ensemble.network.directory / "commands.log"
        log_start, start_ns = log.stat().st_size, time.monotonic_ns()
        if self.runbook:
            runbook = Runbook(self.runbook)
            self.body(ensemble, runbook)
            expect(not runbook.remaining, f"These lines of the runbook did not run: {sorted(runbook.remaining)}")
        else:
            self.body(ensemble)
        ran = re.findall(r"^[\d:]{8} \S+\$ .*?bin/paddock ([a-z-]+)", log.read_bytes()[log_start:].decode(), re.MULTILINE)
        expect(set(ran) >= set(self.commands), f"These subcommands did not run: {set(self.commands) - set(ran)}")

        ensemble.await_ready()
        ensemble.load.await_progress()
        ensemble.load.report().expect_safe_locks()
        report = ensemble.load.report(start_ns)
        expect(self.ends_sessions or not report.lost_sessions, report)
        expect(self.ends_sessions or self.fails_requests or not report.failed_requests, report)
