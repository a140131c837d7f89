"""The commands of two-sites.md in both layouts. Clients in both sites contend for one lock."""

import time
from dataclasses import replace

import manual
from checks import expect, wait_until
from layout import ClientHost, Layout, Server
from load import Load
from part import Part
from production import Ensemble, in_parallel

PAGE = "operations/two-sites.md"
FIRST = ("zk1", "zk2", "zk3")
SECOND = ("zk4", "zk5", "zk6")
FAILOVER_SECONDS_MAX = 60


def with_observers(mode: str) -> Layout:
    servers = tuple(Server(id, "a" if id <= 3 else "b", observer=id > 3, name_on_loopback=id in (2, 5)) for id in range(1, 7))
    clients = (
        ClientHost("operator", "admin", site="b"),
        ClientHost("app", "app", "/app", load=True),
        ClientHost("standby", "standby", "/app", load=True, site="b"),
    )
    return Layout(mode, servers, clients)


def with_groups(mode: str) -> Layout:
    layout = with_observers(mode)
    return replace(layout, servers=tuple(replace(each, observer=False) for each in layout.servers), settings=manual.settings(PAGE, "group.1"))


def switch(ensemble: Ensemble, arguments: str, voters: tuple[str, ...]) -> None:
    start_ns = time.monotonic_ns()
    ensemble["operator"].run(f"{manual.line(PAGE, 'switch ' + arguments)} --server $ZK4")
    ensemble.await_ready()
    ensemble.load.await_progress()
    roles = {name: ensemble.role(name) for name in FIRST + SECOND}
    expect(all((role == "observer") != (name in voters) for name, role in roles.items()), roles)
    report = ensemble.load.report(start_ns)
    expect(not report.lost_sessions, report)
    print(f"  switch {arguments}: no session lost, {len(report.failed_requests)} requests failed", flush=True)


def switch_back(ensemble: Ensemble) -> None:
    if "group.1" in ensemble.layout.settings:
        switch(ensemble, "--group", FIRST + SECOND)
    else:
        switch(ensemble, "--voters 1", FIRST)


def there_and_back(ensemble: Ensemble) -> None:
    switch(ensemble, "--voters 4", SECOND)
    switch_back(ensemble)


def await_no_leader(ensemble: Ensemble, servers: tuple[str, ...]) -> None:
    for name in servers:
        wait_until(lambda: ensemble.readiness(name).startswith("not serving"), f"{name} has no leader")


def fail_over(ensemble: Ensemble) -> float:
    """Returns the seconds from the first command to the first write."""
    start_ns = time.monotonic_ns()
    servers = ensemble.paddock("status --json", via="zk4", codes=(4,)).json()["servers"]
    survivor = max(servers, key=lambda server: int(server["zxid"] or "0", 16))
    for line in manual.block(PAGE, "recover --voters").splitlines():
        ensemble[f"zk{survivor['id']}"].run(line)
    ensemble.load.await_progress("standby")
    report = Load([ensemble["standby"]]).report(start_ns)
    seconds = (report.writes[0].ns - start_ns) / 1e9
    print(f"  writes resumed {seconds:.1f} s after the first command", flush=True)
    ensemble.await_ready(*SECOND)
    source = f"zk{survivor['id']}"
    for name in SECOND:
        if name != source:
            ensemble[name].run(join_commands(ensemble, source))
            ensemble.await_ready(*SECOND)
    return seconds


def join_commands(ensemble: Ensemble, source: str) -> str:
    return manual.adapt(manual.block(PAGE, "--join"), {"zk4.example.com:2181": ensemble.address(source)})


def rejoin(ensemble: Ensemble) -> None:
    commands = join_commands(ensemble, "zk4")
    in_parallel(lambda name: ensemble[name].run(commands), FIRST)
    ensemble.await_ready()


def lose_the_voters(ensemble: Ensemble) -> None:
    """The first site goes on after the cut, so it issues tokens that the second site never sees."""
    ensemble.network.cut("a")
    ensemble.shell("create /app/lost-write", on="app")
    await_no_leader(ensemble, SECOND)
    cut_ns = time.monotonic_ns()
    wait_until(lambda: ensemble.metric("zk4", "observer_lag_ms") > 10_000, "the lag would raise the alert")
    ensemble.paddock("status", via="zk4", codes=(4,)).has(r"^Observer lag: server 4 \d\d+\.\d s, server 5 \d")
    wait_until(lambda: ensemble.load.report(cut_ns).holds, "the first site has granted the lock again")
    Load([ensemble["app"]]).stop()
    in_parallel(ensemble.kill, FIRST)
    expect(not Load([ensemble["standby"]]).report(cut_ns).writes, "The second site has promoted itself")

    seconds = fail_over(ensemble)
    ensemble.network.heal("a")
    rejoin(ensemble)
    Load.start(ensemble["app"], ensemble.connect_string, "/app", ensemble.acl("/app"))
    ensemble.load.await_progress()
    switch_back(ensemble)
    ensemble.shell("ls /app").has("values").lacks("lost-write")
    expect(seconds < FAILOVER_SECONDS_MAX, f"The failover took {seconds:.1f} s")


def lose_a_group(ensemble: Ensemble) -> None:
    """The first site has the leader, and is never fenced. zk4 misses the last write."""
    if ensemble.leader().name not in FIRST:
        ensemble.paddock("transfer 1", via=ensemble.leader().name)
    ensemble.await_ready()
    ensemble.network.cut("zk4")
    ensemble.shell("create /app/last-write")
    ensemble.network.cut("a")
    ensemble.network.heal("zk4")
    await_no_leader(ensemble, FIRST + SECOND)
    cut_ns = time.monotonic_ns()

    seconds = fail_over(ensemble)
    expect(not Load([ensemble["app"]]).report(cut_ns).writes, "The first site has written alone")
    expect(all(ensemble.role(name) != "leader" for name in FIRST), "The first site leads alone")
    ensemble.network.heal("a")
    rejoin(ensemble)
    ensemble.load.await_progress()
    switch_back(ensemble)
    ensemble.shell("delete /app/last-write")
    expect(seconds < FAILOVER_SECONDS_MAX, f"The failover took {seconds:.1f} s")


PARTS = [
    Part("observers-switch", there_and_back, ("member",), fails_requests=True, layout=with_observers),
    Part("observers-failover", lose_the_voters, ("recover",), ends_sessions=True, layout=with_observers),
    Part("groups-switch", there_and_back, ("member",), fails_requests=True, layout=with_groups),
    Part("groups-failover", lose_a_group, ("recover",), ends_sessions=True, layout=with_groups),
]
