package io.paddock.benchmarks;

import io.paddock.benchmarks.TrafficEnsembles.ClientPlacement;
import io.paddock.benchmarks.load.PingingSessions;
import java.util.List;
import java.util.stream.Stream;

/** The workloads of {@link ServerBenchmark}, in the order in which they run. */
final class Workloads {

    /** Requests per second: about half of what ZooKeeper serves on two cores, if 70 % are reads. */
    private static final int HALF_LOAD = Integer.getInteger("paddock.halfLoad", 30_000);

    private Workloads() {}

    /** The load reaches the {@code encrypted} servers over TLS. */
    static List<Workload> all(TrafficServers servers, TrafficServers encrypted, TrafficEnsembles ensembles) {
        return Stream.of(ofOneServer(servers, encrypted), ofEnsemble(ensembles), Outages.all())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Workload> ofOneServer(TrafficServers servers, TrafficServers encrypted) {
        return List.of(
                new Traffic(servers, "locks-contended", Loads.contendedLock(50)),
                new Traffic(servers, "getData", Requests::getData, 50, 1),
                new Traffic(servers, "getData", Requests::getData, 50, 16),
                new Traffic(servers, "setData", Requests::setData, 1, 1),
                new Traffic(servers, "setData", Requests::setData, 50, 1),
                new Traffic(servers, "setData", Requests::setData, 50, 16),
                new Traffic(servers, "half-load", Loads.openLoop(Requests::mixed, 50, HALF_LOAD)),
                new Traffic(servers, "reads-at-half-load", Loads.readsAmongWrites(50, HALF_LOAD)),
                new Traffic(servers, "short-sessions", Loads.churn(20)),
                new Traffic(servers, "watchers-2000", Loads.persistentWatchers(2_000)),
                // The next four leave a larger tree, so they come last on these servers.
                new Traffic(servers, "set1KB", () -> Requests.setData(1024), 50, 16),
                new Traffic(servers, "get100KB-" + LargeValueLoads.CONNECTIONS + "x1", LargeValueLoads.reads()),
                new Traffic(servers, "set100KB", LargeValueLoads::setData, LargeValueLoads.CONNECTIONS, 1),
                new Traffic(servers, "create", Requests::create, 50, 16).growingTheTree(),
                new Traffic(encrypted, "tls-getData", Requests::getData, 50, 1),
                new FirstMinute("first-minute", false, Loads.closedLoop(() -> Requests.setData(1024), 50, 16)),
                new OrdinaryDay("ordinary-day", false),
                new TlsStorm(),
                new StartTime(),
                new WatchMemory(false),
                new WatchMemory(true),
                new ZnodeMemory(),
                new RestartTime(false),
                new RestartTime(true));
    }

    private static List<Workload> ofEnsemble(TrafficEnsembles ensembles) {
        Servers leader = ensembles.through(ClientPlacement.LEADER);
        Servers follower = ensembles.through(ClientPlacement.FOLLOWER);
        Traffic.Load besideIdleSessions = Loads.besideIdle(
                PingingSessions.countMax(), Outages.PING_MS, Loads.closedLoop(Requests::setData, 50, 16));
        return List.of(
                new Traffic(leader, "three-leader-setData", Requests::setData, 50, 16),
                new Traffic(leader, "three-leader-setData", Requests::setData, 50, 1),
                new Traffic(leader, "three-leader-setData", Requests::setData, 1, 1),
                new Traffic(follower, "three-follower-setData", Requests::setData, 50, 1),
                new Traffic(ensembles.through(ClientPlacement.ALL), "many-sessions-setData-50x16", besideIdleSessions),
                new Traffic(leader, "three-leader-set100KB", LargeValueLoads::setData, LargeValueLoads.CONNECTIONS, 1),
                new OrdinaryDay("three-ordinary-day", true),
                new FirstMinute("three-first-minute", true, Loads.closedLoop(Requests::setData, 48, 8)));
    }
}
