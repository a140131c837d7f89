"""Starts Load.java, and judges its records. All hosts and time.monotonic_ns() read the same clock."""

import time
from dataclasses import dataclass
from pathlib import Path

from checks import expect, wait_until
from host import Host

LOG = "/tmp/load.log"
PID_FILE = "/tmp/load.pid"


@dataclass(frozen=True, order=True)
class Event:
    ns: int
    client: str
    """The host, and the server that the client prefers."""
    kind: str
    details: list[str]


@dataclass(frozen=True, order=True)
class Hold:
    from_ns: int
    until_ns: int
    """The last time at which the client knew that it held the lock."""
    lock: str
    token: int
    client: str


@dataclass(frozen=True)
class Report:
    holds: list[Hold]
    writes: list[Event]
    lost_sessions: list[Event]
    failed_requests: list[Event]

    @staticmethod
    def of(events: list[Event]) -> "Report":
        held, wrote, lost, failed = ([each for each in events if each.kind == kind] for kind in ("held", "wrote", "lost", "failed"))
        holds = [Hold(int(each.details[0]), int(each.details[1]), each.details[2], int(each.details[3]), each.client) for each in held]
        return Report(sorted(holds), wrote, lost, failed)

    def successive_holds(self) -> list[tuple[Hold, Hold]]:
        ordered = sorted(self.holds, key=lambda hold: hold.lock)
        return [(first, second) for first, second in zip(ordered, ordered[1:]) if first.lock == second.lock]

    @property
    def two_holders(self) -> list[tuple[Hold, Hold]]:
        return [(first, second) for first, second in self.successive_holds() if second.from_ns < first.until_ns]

    @property
    def token_regressions(self) -> list[tuple[Hold, Hold]]:
        return [(first, second) for first, second in self.successive_holds() if second.token <= first.token]

    def expect_safe_locks(self) -> None:
        expect(self.holds and not self.two_holders and not self.token_regressions, self)

    def expect_no_harm(self) -> None:
        self.expect_safe_locks()
        expect(not self.lost_sessions and not self.failed_requests, self)

    def __str__(self) -> str:
        lines = [f"lock holds: {len(self.holds)}, highest token {max((hold.token for hold in self.holds), default=0):#x}", f"writes: {len(self.writes)}"]
        for name in ("lost_sessions", "failed_requests", "two_holders", "token_regressions"):
            found = getattr(self, name)
            lines += [f"{name.replace('_', ' ')}: {len(found)}", *(f"  {each}" for each in found[:5])]
        return "\n".join(lines)


class Load:
    def __init__(self, hosts: list[Host]) -> None:
        self.hosts = hosts

    @staticmethod
    def start(host: Host, connect_string: str, subtree: str, acl: str) -> None:
        host.write("~/Load.java", Path(__file__).with_name("Load.java").read_text())
        java = "java -Xmx128m -XX:+UseSerialGC $CLIENT_JVMFLAGS -Dslf4j.provider=io.paddock.client.cli.NoLog -cp 'lib/*'"
        host.write(PID_FILE, str(host.spawn(f"{java} ~/Load.java {connect_string} {subtree} {acl} {LOG}", "/tmp/load-errors.log")))

    def stop(self) -> None:
        for host in self.hosts:
            host.run(f"pid=$(cat {PID_FILE}); kill $pid; while [ -e /proc/$pid ]; do sleep 0.1; done")

    def events(self, since_ns: int = 0) -> list[Event]:
        events = []
        for host in self.hosts:
            file = host.root / LOG[1:]
            for line in file.read_text().split("\n")[:-1] if file.exists() else []:
                ns, server, kind, *details = line.split("\t")
                if int(ns) >= since_ns:
                    events.append(Event(int(ns), f"{host.name}/{server}", kind, details))
        return sorted(events)

    def report(self, since_ns: int = 0) -> Report:
        return Report.of(self.events(since_ns))

    def await_progress(self, *host_names: str) -> None:
        """Waits until every client on these hosts, by default on all, has written and has held the lock again."""
        start_ns = time.monotonic_ns()

        def has_progressed(host: Host) -> bool:
            expect(host.succeeds(f"kill -0 $(cat {PID_FILE})"), f"The load on {host.name} has exited; see its load-errors.log")
            events = Load([host]).events()
            recent = {(each.client, each.kind) for each in events if each.ns > start_ns}
            return bool(events) and all((each.client, kind) in recent for each in events for kind in ("wrote", "held"))

        for host in self.hosts:
            if not host_names or host.name in host_names:
                wait_until(lambda: has_progressed(host), f"all clients on {host.name} make progress")
