package io.paddock.benchmarks;

import io.paddock.benchmarks.Traffic.Aims;
import java.util.List;
import java.util.stream.Stream;

/** All workloads, in the order of the table, with what they should show. */
final class Workloads {

    private static final Aims NONE = new Aims(null, null, null);

    /** Requests per second: about half of ZooKeeper's rate in mixed-50x16 on two cores. */
    private static final int HALF_LOAD = Integer.getInteger("paddock.halfLoad", 30_000);

    private Workloads() {}

    /**
     * @param encrypted servers that the load reaches over TLS
     * @param encryptedEnsembles whose members speak it to each other
     */
    static List<Workload> all(
            TrafficServers servers,
            TrafficServers encrypted,
            TrafficServers audited,
            TrafficEnsembles ensembles,
            TrafficEnsembles encryptedEnsembles) {
        return Stream.of(
                        Applications.on(servers.withoutFloors(), ""),
                        ofOneServer(servers, encrypted, audited),
                        Applications.on(
                                ensembles
                                        .through(TrafficEnsembles.ClientPlacement.ALL)
                                        .withoutFloors(),
                                "three-all-"),
                        ofThreeServers(ensembles, encryptedEnsembles),
                        Outages.all(),
                        Scales.all())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Workload> ofThreeServers(TrafficEnsembles ensembles, TrafficEnsembles encrypted) {
        Servers tlsLeader = encrypted.through(TrafficEnsembles.ClientPlacement.LEADER);
        Servers leader = ensembles.through(TrafficEnsembles.ClientPlacement.LEADER);
        Servers follower = ensembles.through(TrafficEnsembles.ClientPlacement.FOLLOWER);
        Servers all = ensembles.through(TrafficEnsembles.ClientPlacement.ALL);
        Servers apart = ensembles
                .through(TrafficEnsembles.ClientPlacement.FOLLOWER_THEN_LEADER)
                .withoutFloors();
        Traffic.Load loneWriter = Loads.closedLoop(Requests::setData, 1, 1);
        Aims threefold = new Aims(Aim.ratioAtLeast(3), null, null);
        return List.of(
                new Traffic(leader, "three-leader-setData", Requests::setData, 50, 16, threefold),
                new Traffic(leader, "three-leader-setData", Requests::setData, 50, 1, threefold),
                new Traffic(
                        leader,
                        "three-leader-setData",
                        Requests::setData,
                        1,
                        1,
                        new Aims(null, Aim.ratioAtMost(0.5), null)),
                new Traffic(follower, "three-follower-setData", Requests::setData, 50, 1, threefold),
                new Traffic(all, "three-all-setData", Requests::setData, 50, 1, threefold),
                new Traffic(all, "three-all-setData", Requests::setData, 12, 1, NONE),
                new Traffic(all, "three-all-mixed", Requests::mixed, 50, 1, threefold),
                new Traffic(follower.withoutFloors(), "three-follower-mixed", Requests::mixed, 1, 100, NONE),
                new Traffic(leader.withoutFloors(), "three-leader-sync", Requests::sync, 1, 1, NONE),
                new Traffic(follower.withoutFloors(), "three-follower-sync", Requests::sync, 1, 1, NONE),
                new Traffic(all.withoutFloors(), "three-all-sync", Requests::sync, 50, 1, NONE),
                new Traffic(
                        leader.withoutFloors(),
                        "three-leader-sync-paced",
                        Loads.openLoop(Requests::sync, 10, 500),
                        NONE),
                new Traffic(
                        follower.withoutFloors(),
                        "three-follower-sync-paced",
                        Loads.openLoop(Requests::sync, 10, 500),
                        NONE),
                new Traffic(
                        all.withoutFloors(), "three-all-mixed-paced", Loads.openLoop(Requests::mixed, 50, 2_000), NONE),
                new Traffic(
                        follower.withoutFloors(),
                        "three-follower-sync-beside-writes",
                        Loads.besideWrites(Loads.closedLoop(Requests::sync, 1, 1)),
                        NONE),
                new Traffic(
                        follower.withoutFloors(),
                        "three-follower-multiRead",
                        Requests::writesAndMultiReads,
                        1,
                        100,
                        NONE),
                new Traffic(
                        leader.withoutFloors(),
                        "three-leader-sync-beside-writes",
                        Loads.besideWrites(Loads.closedLoop(Requests::sync, 1, 1)),
                        NONE),
                new Traffic(
                        leader.withoutFloors(),
                        "three-leader-back-beside-writes",
                        Loads.besideWrites(Loads.returns()),
                        NONE),
                new Traffic(
                        follower.withoutFloors(),
                        "three-follower-back-beside-writes",
                        Loads.besideWrites(Loads.returns()),
                        NONE),
                new Traffic(apart, "three-beside-watchers", BackgroundClients.besideWatchers(loneWriter), NONE),
                new Traffic(
                        all.withoutFloors(),
                        "many-sessions-setData-50x16",
                        Loads.besideIdle(
                                Scales.connectionsMax(), Outages.PING_MS, Loads.closedLoop(Requests::setData, 50, 16)),
                        NONE),
                new Traffic(leader.withoutFloors(), "three-leader-return", Loads.returns(), NONE),
                new Traffic(follower.withoutFloors(), "three-follower-return", Loads.returns(), NONE),
                new Traffic(follower.withoutFloors(), "three-follower-short-sessions", Loads.churn(20), NONE),
                new Traffic(leader, "three-leader-set1KB", () -> Requests.setData(1024), 50, 16, NONE),
                new Traffic(all, "three-all-set100KB", LargeValueLoads::setData, LargeValueLoads.CONNECTIONS, 1, NONE),
                new Traffic(
                        follower.withoutFloors(),
                        "three-follower-list5K-" + LargeValueLoads.CONNECTIONS + "x1",
                        ChildListLoads.reads(),
                        NONE),
                new Traffic(apart, "three-beside-lister", BackgroundClients.besideLister(loneWriter), NONE),
                new Traffic(tlsLeader, "three-tls-setData", Requests::setData, 50, 16, NONE),
                new Traffic(tlsLeader, "three-tls-setData", Requests::setData, 50, 1, NONE),
                new FirstMinute("three-first-minute", true, Loads.closedLoop(Requests::setData, 48, 8)),
                new FollowerRejoin(),
                new QuietEnsemble());
    }

    private static List<Workload> ofOneServer(
            TrafficServers servers, TrafficServers encrypted, TrafficServers audited) {
        return List.of(
                new Floors(),
                new Traffic(servers, "getData", Requests::getData, 1, 1, new Aims(null, null, Aim.ratioAtMost(0.5))),
                new Traffic(
                        servers,
                        "getData",
                        Requests::getData,
                        50,
                        1,
                        new Aims(Aim.ratioAtLeast(2), Aim.ratioAtMost(0.45), null)),
                new Traffic(servers, "getData", Requests::getData, 50, 16, new Aims(Aim.ratioAtLeast(5), null, null)),
                new Traffic(servers, "exists", Requests::exists, 50, 1, NONE),
                new Traffic(servers, "getChildren", Requests::getChildren, 50, 1, NONE),
                new Traffic(servers, "getChildren2", Requests::getChildrenWithStat, 50, 1, NONE),
                new Traffic(
                        servers,
                        "setData",
                        Requests::setData,
                        1,
                        1,
                        new Aims(null, Aim.ratioAtMost(0.5), Aim.ratioAtMost(0.9))),
                new Traffic(servers, "setData", Requests::setData, 50, 1, new Aims(Aim.ratioAtLeast(3), null, null)),
                new Traffic(servers, "setData", Requests::setData, 50, 16, new Aims(Aim.ratioAtLeast(3.5), null, null)),
                new Traffic(servers, "mixed", Requests::mixed, 50, 1, NONE),
                new Traffic(servers.withoutFloors(), "mixed", Requests::mixed, 50, 16, NONE),
                new Traffic(servers.withoutFloors(), "mixed", Requests::mixed, 1, 100, NONE),
                new Traffic(
                        servers,
                        "half-load",
                        Loads.openLoop(Requests::mixed, 50, HALF_LOAD),
                        new Aims(null, Aim.ratioAtMost(0.35), null)),
                new Traffic(servers, "reads-at-half-load", Loads.readsAmongWrites(50, HALF_LOAD), NONE),
                new Traffic(
                        servers,
                        "short-sessions",
                        Loads.churn(20),
                        new Aims(Aim.ratioAtLeast(4), null, null, null, Aim.ratioAtMost(1))),
                new Traffic(
                        servers,
                        "idle-sessions",
                        Loads.besideIdle(2_000, 1_000, Loads.closedLoop(Requests::mixed, 20, 1)),
                        new Aims(null, null, null, Aim.ratioAtMost(0.5), null)),
                new Traffic(
                        servers.withoutFloors(),
                        "beside-slow-reader",
                        SlowReader.beside(Loads.closedLoop(Requests::mixed, 50, 16)),
                        NONE),
                new Traffic(
                        servers.withoutFloors(),
                        "beside-watchers",
                        BackgroundClients.besideWatchers(Loads.closedLoop(Requests::setData, 1, 1)),
                        NONE),
                new Traffic(servers.withoutFloors(), "acl-create", Acls::createsWithPasswords, 50, 16, NONE),
                new Traffic(servers.withoutFloors(), "ephemerals-of-prefix", Registrations.lists(), NONE),
                new Traffic(servers.withoutFloors(), "shared-ephemerals-1x100", Registrations.betweenWrites(), NONE),
                // These leave a larger tree behind.
                new Traffic(servers, "set128B", () -> Requests.setData(128), 50, 16, NONE),
                new Traffic(
                        servers,
                        "set1KB",
                        () -> Requests.setData(1024),
                        50,
                        16,
                        new Aims(Aim.ratioAtLeast(4), null, null)),
                new Traffic(servers, "set1KB", () -> Requests.setData(1024), 50, 1, NONE),
                new Traffic(
                        servers.withoutFloors(),
                        "get100KB-" + LargeValueLoads.CONNECTIONS + "x1",
                        LargeValueLoads.reads(),
                        NONE),
                new Traffic(
                        servers.withoutFloors(),
                        "list5K-" + LargeValueLoads.CONNECTIONS + "x1",
                        ChildListLoads.reads(),
                        NONE),
                new Traffic(servers.withoutFloors(), "list1K-of-300", ChildListLoads.rounds(), NONE),
                new Traffic(servers.withoutFloors(), "shared-lists-1x100", ChildListLoads.betweenWrites(), NONE),
                new Traffic(
                        servers.withoutFloors(),
                        "shared-set100KB",
                        LargeValueLoads::setDataAndShortReads,
                        1,
                        100,
                        NONE),
                new Traffic(servers.withoutFloors(), "shared-logins", Requests::loginsAndWrites, 1, 32, NONE),
                new Traffic(servers.withoutFloors(), "chunked-import", ChunkedImport::run, NONE),
                new Traffic(servers.withoutFloors(), "set100KB", LargeValueLoads::setData, 1, 1, NONE),
                new Traffic(servers, "set100KB", LargeValueLoads::setData, LargeValueLoads.CONNECTIONS, 1, NONE),
                new Traffic(servers, "create", Requests::create, 50, 16, NONE).growingTheTree(),
                new Traffic(
                        encrypted,
                        "tls-getData",
                        Requests::getData,
                        50,
                        1,
                        new Aims(null, Aim.ratioAtMost(0.33), null)),
                new Traffic(
                        encrypted, "tls-getData", Requests::getData, 50, 16, new Aims(Aim.ratioAtLeast(3), null, null)),
                new Traffic(encrypted, "tls-setData", Requests::setData, 50, 16, NONE),
                new Traffic(encrypted, "tls-acl-create", Acls::createsWithCertificates, 50, 16, NONE),
                new Traffic(audited, "audit-setData", Requests::setData, 50, 1, NONE),
                new Traffic(audited, "audit-setData", Requests::setData, 50, 16, NONE),
                new FirstMinute("first-minute", false, Loads.closedLoop(() -> Requests.setData(1024), 50, 16)),
                new TlsStorm(),
                new StartTime(),
                new WatchMemory(false),
                new WatchMemory(true),
                new ZnodeMemory(),
                new RestartTime(false),
                new RestartTime(true),
                new SnapshotInterference(),
                new BackupInterference());
    }
}
