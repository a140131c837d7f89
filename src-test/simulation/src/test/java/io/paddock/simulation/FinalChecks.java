package io.paddock.simulation;

import io.paddock.server.zab.EnsembleRole;
import io.paddock.testsupport.history.Linearizability;
import io.paddock.testsupport.history.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Checks a {@link RandomRun} after its faults have ended. */
final class FinalChecks {

    private static final long LONGEST_SESSION_MS = 8_000;
    private static final int SEARCH_STEPS_MAX = 200_000;

    /** In one direction, in an idle ensemble: PINGs, and the expiry of the last sessions. */
    private static final int PACKETS_IN_IDLE_SECOND_MAX = 110;

    private final Simulation simulation;
    private final SimWorld world;
    private final TreeMap<Long, SimPeer> peers;
    private final Luck luck;
    private final long healthyWithinMs;
    private boolean undecided;

    FinalChecks(Simulation simulation, Luck luck) {
        this.simulation = simulation;
        this.world = simulation.world();
        this.peers = simulation.peers();
        this.luck = luck;
        // A half-open connection can hold a synchronization for initLimit.
        this.healthyWithinMs = 18_000 + world.zabOptions().initLimitMs();
    }

    /** For members that may never elect a leader again, and must not. */
    void requireOnlySafety() {
        simulation.run(healthyWithinMs);
        judgeHistory();
    }

    /** All servers serve, and every client gets a response. */
    void requireService() {
        BooleanSupplier hasLeader = () -> peers.values().stream().anyMatch(SimPeer::leads);
        try {
            simulation.expect("L1", healthyWithinMs, hasLeader, "no server leads");
        } catch (Broken broken) {
            if (!broken.getMessage().startsWith("L1:") || !DataCopy.applyIfNeeded(peers.values())) {
                throw broken;
            }
            simulation.expect("L1", healthyWithinMs, hasLeader, "no server leads with the copied data");
        }
        simulation.expect(
                "L2",
                healthyWithinMs,
                () -> peers.values().stream().allMatch(SimPeer::serves),
                "not all servers serve");
        world.workload().clients().forEach(client -> client.sendWithChance(1));
        List<Long> before =
                world.workload().clients().stream().map(SimClient::answers).toList();
        simulation.expect("L4", healthyWithinMs, () -> everybodyIsAnswered(before), "a client gets no response");
        simulation.lookAround();
    }

    void requireAllResponses() {
        world.workload().clients().forEach(SimClient::stop);
        simulation.awaitResponses(
                world.workload().clients().stream().map(SimClient::session).toList());
        judgeHistory();
    }

    /** Live sessions stay. When the clients leave, the ensemble becomes idle. */
    void requireRest(long healedMs) {
        long healthyMs = world.agenda().nowMs();
        // An expiry is decided at a tick, by a clock that may be slow.
        simulation.run(LONGEST_SESSION_MS * 10 / 9 + 2 * world.zabOptions().tickMs());
        simulation.requireLiveSessions(healedMs, healthyMs);
        simulation.drainClients();
        judgeHistory();
        rest();
    }

    /** Nobody asks for anything any more: then peers have little to say to each other, and nothing waits. */
    private void rest() {
        simulation.run(world.membersChange() ? 2 * LONGEST_SESSION_MS : 1_000);
        world.network().takeCounts();
        simulation.run(1_000);
        world.network().takeCounts().forEach((way, count) -> {
            if (count > PACKETS_IN_IDLE_SECOND_MAX) {
                throw new Broken("L8", count + " packets from " + way + " in an idle second");
            }
        });
        BooleanSupplier nothingWaits = () -> peers.values().stream().allMatch(peer -> peer.outstanding() == 0);
        simulation.expect("L8", 1_000, nothingWaits, "something is still outstanding");
        comeBackToRest();
    }

    /** One that comes back to an ensemble in which nobody writes any more stays, and so do the others. */
    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    private void comeBackToRest() {
        simulation.run(2 * LONGEST_SESSION_MS); // The sessions that were left end in transactions.
        simulation.requireExpired(
                world.workload().clients().stream().map(SimClient::session).toList());
        SimPeer back = peers.get(luck.between(1, peers.size()));
        back.kill("to come back");
        world.agenda().after(luck.between(20, 3_000), back::boot);
        simulation.expect(
                "L2",
                healthyWithinMs,
                () -> peers.values().stream().allMatch(SimPeer::serves),
                "not all servers serve");
        Map<SimPeer, EnsembleRole> roles = new HashMap<>();
        peers.values().forEach(peer -> roles.put(peer, peer.replicaRole()));
        simulation.run(3 * world.zabOptions().syncLimitMs());
        roles.forEach((peer, role) -> {
            if (peer.replicaRole() != role) {
                throw new Broken("L8", peer + " was " + role + " and is " + peer.replicaRole() + ", without a fault");
            }
        });
    }

    /** Whether one copy of the data could have given all the answers that clients got. */
    private void judgeHistory() {
        world.workload().forgetLostWrites();
        Verdict verdict = Linearizability.check(world.workload().history(), SEARCH_STEPS_MAX);
        if (verdict.isImpossible()) {
            throw new Broken("S10", verdict.evidence());
        }
        undecided = verdict.kind() == Verdict.Kind.UNDECIDED;
    }

    /** Whether the search for an order of all operations was given up. */
    boolean undecided() {
        return undecided;
    }

    private boolean everybodyIsAnswered(List<Long> before) {
        for (int i = 0; i < before.size(); i++) {
            if (world.workload().clients().get(i).answers() <= before.get(i)) {
                return false;
            }
        }
        return true;
    }
}
