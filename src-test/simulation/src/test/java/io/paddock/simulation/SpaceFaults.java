package io.paddock.simulation;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Delete;
import io.paddock.server.ensemble.BothEnsembles;
import io.paddock.server.ensemble.Quorums;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.SpaceOptions;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.LeaderTransfer;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/** Gives the servers of a run different space limits and changing disk levels or {@link FillingDisks}, and checks how the ensemble recovers when the faults have stopped. */
final class SpaceFaults {

    /** Enough for the empty tree, its configuration and a few sessions. */
    private static final long TREE_BYTES_MIN = 5_000;

    /** A failed leadership transfer is repeated after initLimit, which is 2 s. */
    private static final long AGREEMENT_MS = 5_000;

    private static final long STABLE_MS = 3_000;
    private static final int OPERATOR_SESSION_MS = 8_000;
    private static final int DELETES_AT_ONCE = 50;
    private static final DiskLevel[] LEVELS = DiskLevel.values();

    private final Simulation simulation;
    private final Collection<SimPeer> peers;
    private final Luck luck;
    private final long treeBytes;
    private final double zooKeeperChance;
    private final double countLimitChance;
    private final boolean fillsDisks;
    private final boolean fillsFast;
    /** Null unless the disks really fill. */
    private FillingDisks disks;

    private boolean healed;

    SpaceFaults(Simulation simulation, Luck luck) {
        this(simulation, luck, false);
    }

    /** For short runs: the disks always fill, within about 15 s. */
    static SpaceFaults withFillingDisks(Simulation simulation, Luck luck) {
        return new SpaceFaults(simulation, luck, true);
    }

    private SpaceFaults(Simulation simulation, Luck luck, boolean fillsFast) {
        this.fillsFast = fillsFast;
        this.simulation = simulation;
        this.peers = simulation.peers().values();
        this.luck = luck;
        this.fillsDisks = fillsFast || luck.chance(0.3);
        long smallTree = luck.chance(0.7) ? luck.between(TREE_BYTES_MIN, 20_000) : luck.between(20_000, 200_000);
        this.treeBytes = fillsDisks ? FillingDisks.DISK_BYTES_MAX : smallTree;
        this.zooKeeperChance = luck.chance(0.4) && !fillsDisks ? 0.25 : 0;
        this.countLimitChance = luck.chance(0.4) ? 0.7 : 0;
    }

    void start() {
        simulation.world().workload().clients().forEach(SimClient::fillTree);
        for (SimPeer peer : peers) {
            drawLimits(peer);
            peer.space().beforeEachStart(() -> {
                if (!healed && luck.chance(0.3)) {
                    drawLimits(peer);
                }
            });
        }
        if (fillsDisks) {
            disks = new FillingDisks(simulation, luck.fork(), fillsFast);
            return;
        }
        if (luck.chance(0.7)) {
            changeDiskLater(luck.between(100, 4_000));
        }
        if (luck.chance(0.5)) {
            new BypassClient(simulation.world(), luck.fork(), luck.chance(0.5) ? 2 * treeBytes : treeBytes / 2).start();
        }
    }

    private void drawLimits(SimPeer peer) {
        if (luck.chance(zooKeeperChance)) {
            peer.space().imitateZooKeeper();
            return;
        }
        SpaceOptions limits = new SpaceOptions(
                luck.chance(0.2) ? Capacity.NO_LIMIT : luck.between(treeBytes, 2 * treeBytes),
                luck.chance(0.3) ? luck.between(100, 5_000) : SpaceOptions.UNLIMITED.uncommittedBytes(),
                luck.chance(countLimitChance) ? (int) luck.between(1, 6) : Integer.MAX_VALUE,
                luck.chance(countLimitChance) ? (int) luck.between(8, 30) : Integer.MAX_VALUE,
                ErrorCode.QUOTA_EXCEEDED);
        peer.space().limit(limits);
    }

    private void changeDiskLater(long meanMs) {
        simulation.agenda().after(luck.between(1, 2 * meanMs), () -> {
            if (!healed) {
                simulation.peer(luck.between(1, peers.size())).space().setDisk(anyLevel());
                changeDiskLater(meanMs);
            }
        });
    }

    private DiskLevel anyLevel() {
        return luck.chance(0.4) ? DiskLevel.NORMAL : LEVELS[luck.below(LEVELS.length)];
    }

    void heal() {
        healed = true;
        if (disks != null) {
            disks.heal();
        }
        if (simulation.world().zabOptions().counterMax() < ZabOptions.COUNTER_MAX) {
            peers.stream().filter(peer -> peer.space().imitatesZooKeeper()).forEach(SpaceFaults::migrate);
        }
        peers.forEach(peer -> peer.space().setDisk(DiskLevel.NORMAL));
    }

    /** Beside ZooKeeper each zxid rollover takes an election, so a small counter is a fault that lasts until the migration ends. */
    private static void migrate(SimPeer peer) {
        peer.kill("to run Paddock");
        peer.space().limit(SpaceOptions.UNLIMITED);
        peer.boot();
    }

    /** Fills the disks of a healthy ensemble at random, and then frees the disks and the tree. Call it when no client is left. */
    void requireRecovery() {
        if (disks != null) {
            disks.requireNormalLevels();
        }
        for (int round = 0; round < 2; round++) {
            peers.forEach(peer -> peer.space().setDisk(anyLevel()));
            requireAgreement(simulation);
        }
        heal();
        requireAgreement(simulation);
        for (int attempt = 0; attempt < 20; attempt++) {
            if (tryDeleteAllAndCreate()) {
                requireWritesWithOneFullDisk();
                return;
            }
        }
        throw new Broken("Q7", "an operator cannot keep a connection");
    }

    /** Fills one disk that a quorum can do without, while a server restarts or the leadership moves (Q9). */
    private void requireWritesWithOneFullDisk() {
        SimPeer leader = peers.stream().filter(SimPeer::leads).findFirst().orElse(null);
        SimPeer full = leader == null || luck.chance(0.5) ? anyPeer() : leader;
        if (leader == null
                || !BothEnsembles.inForce(leader.ensemble(), leader.proposed()).isQuorum(sid -> sid != full.sid())) {
            return;
        }
        SteadyWriter writer = new SteadyWriter(simulation, luck.fork(), leader);
        if (!full.space().imitatesZooKeeper() && !canTransfer(simulation, leader, peer -> !peer.equals(full))) {
            writer.allowRefusalsBy(full);
        }
        DiskLevel level = luck.chance(0.5) ? DiskLevel.NO_GROWTH : DiskLevel.DELETES_ONLY;
        simulation.agenda().after(luck.between(0, 500), () -> full.space().setDisk(level));
        simulation.run(luck.between(0, 500));
        if (luck.chance(0.7)) {
            SimPeer restarted = anyPeer();
            restarted.kill("to restart beside a full disk");
            simulation.agenda().after(luck.between(20, 500), restarted::boot);
        } else {
            leader.deliver(() -> leader.replica().participation().transferLeadership(LeaderTransfer.ANY));
        }
        writer.finishAfter(4_000);
        heal();
    }

    private SimPeer anyPeer() {
        return simulation.peer(luck.between(1, peers.size()));
    }

    /** All servers must be connected. They must agree on the best capacity that they can have (Q5), and then keep their leader (Q6). */
    static void requireAgreement(Simulation simulation) {
        Collection<SimPeer> peers = simulation.peers().values();
        simulation.run(100); // Until then, the former capacity may still look right.
        if (!simulation.runUntil(AGREEMENT_MS, () -> agree(simulation))) {
            throw new Broken("Q5", "the servers do not enforce the capacity that they have: " + describe(peers));
        }
        long established = simulation.world().witness().establishedCount();
        simulation.run(STABLE_MS);
        if (simulation.world().witness().establishedCount() != established || !agree(simulation)) {
            throw new Broken("Q6", "the leader changes although no disk level does: " + describe(peers));
        }
    }

    private static boolean agree(Simulation simulation) {
        Collection<SimPeer> peers = simulation.peers().values();
        if (!peers.stream().allMatch(SimPeer::serves)
                || peers.stream().filter(SimPeer::leads).count() != 1) {
            return false;
        }
        SimPeer leader = peers.stream().filter(SimPeer::leads).findFirst().orElseThrow();
        Capacity expected = leader.space().imitatesZooKeeper() ? null : bestCapacity(simulation, leader);
        if (expected != null && leader.space().capacity().disk().isWorseThan(expected.disk())) {
            return false; // It announces that level only while writes wait for its successor.
        }
        return peers.stream()
                .filter(peer -> !peer.space().imitatesZooKeeper() && !followsZooKeeper(simulation, peer))
                .allMatch(peer -> Objects.equals(peer.process().space().enforced(), expected));
    }

    private static boolean followsZooKeeper(Simulation simulation, SimPeer peer) {
        return peer.replicaRole() instanceof InSync role
                && simulation.peer(role.master().sid()).space().imitatesZooKeeper();
    }

    private static Capacity bestCapacity(Simulation simulation, SimPeer leader) {
        Quorums quorums = BothEnsembles.inForce(leader.ensemble(), leader.proposed());
        long smallest = quorums.voters().stream()
                .mapToLong(sid -> simulation.peer(sid).space().capacity().treeBytes())
                .min()
                .orElseThrow();
        DiskLevel best = Arrays.stream(LEVELS)
                .filter(level -> quorums.isQuorum(
                        sid -> !simulation.peer(sid).space().capacity().disk().isWorseThan(level)))
                .findFirst()
                .orElseThrow();
        DiskLevel own = leader.space().capacity().disk();
        boolean mustStay = own.isWorseThan(best)
                && !canTransfer(
                        simulation,
                        leader,
                        peer -> !peer.space().capacity().disk().isWorseThan(best));
        return new Capacity(smallest, mustStay ? own : best);
    }

    /** ZooKeeper takes no part in a transfer. So it needs a quorum of Paddock servers, and a suitable successor among them. */
    private static boolean canTransfer(Simulation simulation, SimPeer leader, Predicate<SimPeer> suitable) {
        Quorums quorums = BothEnsembles.inForce(leader.ensemble(), leader.proposed());
        LongPredicate isPaddock = sid -> !simulation.peer(sid).space().imitatesZooKeeper();
        return quorums.isQuorum(isPaddock)
                && quorums.voters().stream()
                        .anyMatch(sid ->
                                isPaddock.test(sid) && quorums.weight(sid) > 0 && suitable.test(simulation.peer(sid)));
    }

    private static List<String> describe(Collection<SimPeer> peers) {
        return peers.stream()
                .map(peer ->
                        peer + " " + peer.replicaRole() + " " + peer.process().space())
                .toList();
    }

    /** Returns false if the connection was closed, which a zxid rollover can cause. */
    private boolean tryDeleteAllAndCreate() {
        SimWorld world = simulation.world();
        ClientSession operator =
                new ClientSession("the operator", world, luck.fork(), OPERATOR_SESSION_MS, ClientSession.SUPER);
        operator.connect(simulation.peer(luck.between(1, peers.size())), 0);
        simulation.awaitResponses(List.of(operator));
        world.workload().committed().catchUp();
        List<Path> paths = world.workload()
                .committed()
                .space()
                .model()
                .paths()
                .filter(path ->
                        !path.isRoot() && (!path.startsWith("/zookeeper") || path.startsWith("/zookeeper/quota/")))
                .sorted(Comparator.comparingInt(Path::length).reversed())
                .toList();
        // In batches: under the smallest budgets, a server takes one write per round trip.
        for (int from = 0; from < paths.size() && operator.isEstablished(); from += DELETES_AT_ONCE) {
            paths.subList(from, Math.min(paths.size(), from + DELETES_AT_ONCE))
                    .forEach(path -> operator.send(new Delete(path, -1)));
            simulation.awaitResponses(List.of(operator));
        }
        List<Response> responses = new ArrayList<>();
        if (operator.isEstablished()) {
            operator.send(ClientStage.createRequest(Path.of("/again")), responses::add);
            simulation.awaitResponses(List.of(operator));
        }
        if (!responses.isEmpty() && responses.get(0).err() != 0) {
            throw new Broken(
                    "Q7", "a create fails with " + responses.get(0).err() + " on an empty tree: " + describe(peers));
        }
        return !responses.isEmpty();
    }
}
