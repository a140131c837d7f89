package io.paddock.simulation;

import io.paddock.common.protocol.Ping;
import io.paddock.server.zab.Establishing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Repeats one kind of {@link Stall} on a running ensemble, and checks its availability meanwhile. Every stall ends before {@code syncLimit}, so
 * ZooKeeper would elect no leader, disconnect no client and expire dead sessions on time. The checks know only the injected faults.
 *
 * <ul>
 *   <li>L6: a {@link ReturningClient} keeps its session.
 *   <li>L11: a {@link DeadSession} expires.
 *   <li>L12: only a stall of the leader alone causes an election, and at most one. It causes none if no successor is possible, or if the election
 *       would take longer than the stall.
 *   <li>L13: a hung leader is replaced in about a second. Each run ends with a pause of the leader, so that one follows every kind of stall.
 *   <li>C14: a client with a long session stays connected, unless its server alone was cut off or had to rejoin on a slow disk.
 * </ul>
 */
final class GrayFaults {
    /**
     * What holds for the whole run.
     *
     * @param stallMsMax a cut-off connection may be silent for twice as long
     * @param delayMs one way between two servers
     */
    record Conditions(
            Stall stall,
            long stallMsMin,
            long stallMsMax,
            int serversDown,
            boolean refusesNew,
            long fsyncMs,
            long delayMs) {
        static Conditions draw(Luck luck, int voters) {
            int degradation = luck.below(8);
            long longestMs = luck.between(500, degradation < 2 ? 2_000 : 4_400);
            return new Conditions(
                    Stall.draw(luck),
                    luck.between(300, longestMs),
                    longestMs,
                    luck.chance(0.3) ? 1 + luck.below(voters / 2) : 0,
                    luck.chance(0.15),
                    degradation == 0 ? luck.between(100, 1_500) : 0,
                    degradation == 1 ? luck.between(50, 700) : 0);
        }

        boolean isDegraded() {
            return fsyncMs + delayMs > 0;
        }
    }

    /** The leader timeout, and half a second for the election. */
    static final long FAILOVER_MS_MAX = 1_500;

    private static final int RETURNING_CLIENTS = 3;
    private static final int LONG_TIMEOUT_MS = 30_000;
    private static final long STEP_MS = 100;
    private static final long REQUEST_INTERVAL_MS = 1_000;
    /** An election writes the leader's promise, then a follower's, and then their current epochs. */
    private static final int ELECTION_FSYNCS_MIN = 3;
    /** The leader timeout, less the time since the last heartbeat. */
    private static final long NOTICED_MS_MIN = 750;

    private final Simulation simulation;
    private final SimWorld world;
    private final Collection<SimPeer> servers;
    private final Conditions conditions;
    private final Luck luck;
    private final Map<SimPeer, ClientSession> clients = new LinkedHashMap<>();
    /** Their clients may have a better server. */
    private final Set<SimPeer> excused = new HashSet<>();

    private WorkingLeader working;
    private long leaders;
    // Both refer to the latest stall.
    private boolean mayElect;
    private boolean hasElected;

    GrayFaults(Simulation simulation, Conditions conditions, Luck luck) {
        this.simulation = simulation;
        this.world = simulation.world();
        this.servers = simulation.peers().values();
        this.conditions = conditions;
        this.luck = luck;
    }

    /** The servers must have client ports, and be starting. */
    void run(long ms) {
        world.trace().line(0, conditions::toString);
        simulation.expect("L2", 20_000, () -> servers.stream().allMatch(SimPeer::serves), "not all servers serve");
        servers.stream()
                .filter(server -> !server.leads())
                .limit(conditions.serversDown())
                .forEach(server -> server.kill("maintenance"));
        connectClients();
        leaders = world.witness().establishedCount();
        world.network().refuseNewConnections(conditions.refusesNew());
        world.network().congest(conditions.delayMs());
        servers.forEach(server -> server.storage().fsyncTakes(conditions.fsyncMs()));
        watch(2_000 + 5 * conditions.fsyncMs());

        working = WorkingLeader.observe(world);
        List<ReturningClient> returning = Stream.generate(
                        () -> ReturningClient.start(world, working, luck.fork(), drawTimeoutMs(12_000)))
                .limit(RETURNING_CLIENTS)
                .toList();
        List<DeadSession> dead = new ArrayList<>();
        for (long endMs = nowMs() + ms; nowMs() < endMs; ) {
            connectClients();
            ClientSession dying = connect(newestLeader(), drawTimeoutMs(10_000));
            dead.add(DeadSession.of(dying, world, working, conditions.fsyncMs()));
            watch(luck.between(0, 4_000));
            stall(conditions.stall(), luck.between(conditions.stallMsMin(), conditions.stallMsMax()));
        }
        connectClients();
        stall(Stall.LEADER_PAUSES, FAILOVER_MS_MAX);
        simulation.expect(
                "L11", LONG_TIMEOUT_MS, () -> dead.stream().allMatch(DeadSession::isExpired), "a dead session remains");
        working.stop();
        returning.forEach(ReturningClient::disconnect);
        clients.values().forEach(ClientSession::disconnect);
    }

    /** G6 forbids any response if a confirmation takes longer than a third of the timeout. */
    private int drawTimeoutMs(long msMax) {
        return (int) luck.between(Math.max(4_000, 3 * (2 * conditions.delayMs() + STEP_MS)), msMax);
    }

    private void connectClients() {
        for (SimPeer server : servers) {
            if (server.isUp()
                    && !(clients.containsKey(server) && clients.get(server).isEstablished())) {
                simulation.expect("L2", LONG_TIMEOUT_MS, server::serves, server + " does not serve");
                clients.put(server, connect(server, LONG_TIMEOUT_MS));
            }
        }
        excused.clear();
    }

    private void stall(Stall stall, long ms) {
        List<SimPeer> victims = stall.inject(world, ms, luck);
        boolean othersAreQuorum = world.ensemble()
                .isQuorum(sid -> simulation.peer(sid).isUp() && !victims.contains(simulation.peer(sid)));
        // On a long line, the leader's response can come too late although its stall has ended.
        long silentMs = ms + 4 * conditions.delayMs();
        hasElected = false;
        mayElect = stall.singlesOutLeader()
                && othersAreQuorum
                && !conditions.refusesNew()
                && silentMs >= Math.max(NOTICED_MS_MIN, ELECTION_FSYNCS_MIN * conditions.fsyncMs());
        boolean isDegraded = conditions.isDegraded();
        if (othersAreQuorum && stall.cutsOffOneServer() && (silentMs > 3_500 || isDegraded)) {
            excused.addAll(victims);
        } else if (mayElect && isDegraded) {
            excused.addAll(victims);
        }
        if (mayElect && !isDegraded && ms >= FAILOVER_MS_MAX) {
            world.agenda().after(FAILOVER_MS_MAX, () -> requireSuccessor(victims));
        }
        watch(recoveryMs(ms) + 1_000);
    }

    private void requireSuccessor(List<SimPeer> hung) {
        if (working.server() == null || hung.contains(working.server())) {
            throw new Broken("L13", hung + " has no successor after " + FAILOVER_MS_MAX + " ms under " + conditions);
        }
    }

    /** From the start of a stall until writes commit again. */
    private long recoveryMs(long stallMs) {
        return 2 * stallMs + 12 * (conditions.fsyncMs() + conditions.delayMs());
    }

    /** A replaced leader may still be cut off, and then it refuses new sessions. */
    private SimPeer newestLeader() {
        return servers.stream()
                .filter(SimPeer::leads)
                .max(Comparator.comparingLong(SimPeer::currentEpochOnDisk))
                .orElseThrow();
    }

    private ClientSession connect(SimPeer server, int timeoutMs) {
        ClientSession client =
                new ClientSession("patient client of " + server, world, luck.fork(), timeoutMs, ClientSession.ANYBODY);
        client.connect(server, 0);
        simulation.expect("L4", timeoutMs, client::isEstablished, client + " gets no session");
        return client;
    }

    private void watch(long ms) {
        for (long endMs = nowMs() + ms; nowMs() < endMs; simulation.run(STEP_MS)) {
            checkElections();
            clients.forEach((server, client) -> {
                if (!client.isEstablished() && !excused.contains(server)) {
                    throw new Broken("C14", client + " is disconnected without need");
                } else if (client.isEstablished() && nowMs() % REQUEST_INTERVAL_MS < STEP_MS) {
                    client.send(server.leads() ? ClientStage.set(ClientStage.A) : new Ping());
                }
            });
        }
    }

    private void checkElections() {
        if (!mayElect
                && servers.stream().anyMatch(server -> server.isUp() && server.replicaRole() instanceof Establishing)) {
            throw new Broken("L12", "a needless election under " + conditions);
        } else if (world.witness().establishedCount() > leaders) {
            if (!mayElect || hasElected) {
                throw new Broken("L12", "a needless election under " + conditions);
            }
            leaders++;
            hasElected = true;
        }
    }

    private long nowMs() {
        return world.agenda().nowMs();
    }
}
