package io.paddock.simulation;

import static io.paddock.simulation.WorkingLeader.SAMPLE_MS;

import io.paddock.common.Zxid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks L11 for one session whose client never returns. All time since its death counts toward its expiry, except for the terms below. */
final class DeadSession implements WorkingLeader.Listener {
    private final SimWorld world;
    private final WorkingLeader leader;
    private final List<SimPeer> voters;
    private final long id;
    private final int timeoutMs;
    private final long commitMs;

    /** For how long each voter has been in contact with the working leader, without a break. */
    private final Map<SimPeer, Long> contactMs = new HashMap<>();
    /** The part of {@link #countedMs} that each process has surely learned. A restarted server has no entry. */
    private final Map<SimProcess, Long> learnedMs = new HashMap<>();

    private long countedMs;
    private long withoutLeaderMs;
    /** A heartbeat at each end of each period with a working leader. Both are deducted at its start. */
    private long heartbeatsMs;
    /** What a voter of a new quorum had missed. */
    private long missedMs;
    /** What was counted before a voter without ages joined a new quorum. */
    private long restartedMs;

    private int failovers;
    private boolean expired;

    private DeadSession(SimWorld world, WorkingLeader leader, ClientSession client, long fsyncMs) {
        this.world = world;
        this.leader = leader;
        this.voters = world.ensemble().voters().stream()
                .map(world.workload().peers()::get)
                .toList();
        this.id = client.id();
        this.timeoutMs = client.timeoutMs();
        // The expiry waits for the running fsync, and then for its own.
        this.commitMs = 2 * fsyncMs + world.network().roundTripMsMax();
    }

    /** Kills a client that has just got its session. */
    static DeadSession of(ClientSession client, SimWorld world, WorkingLeader leader, long fsyncMs) {
        client.disconnect();
        DeadSession dead = new DeadSession(world, leader, client, fsyncMs);
        leader.add(dead);
        return dead;
    }

    boolean isExpired() {
        return expired;
    }

    @Override
    public void onOutage() {
        contactMs.clear();
    }

    @Override
    public void onFailover() {
        failovers++;
        for (SimPeer voter : voters) {
            if (!voter.isUp() || voter.acceptedEpochOnDisk() < leader.server().currentEpochOnDisk()) {
                continue;
            }
            Long knownMs = learnedMs.get(voter.process());
            if (knownMs == null) {
                restartedMs += countedMs;
                countedMs = 0;
            } else if (knownMs < countedMs) {
                missedMs += countedMs - knownMs;
                countedMs = knownMs;
            }
        }
        learnedMs.replaceAll((process, knownMs) -> Math.min(knownMs, countedMs));
    }

    @Override
    public void onSample() {
        SimPeer server = leader.server();
        if (expired) {
            return;
        } else if (server == null) {
            withoutLeaderMs += SAMPLE_MS;
            return;
        }
        count(server);
        expired = !server.tree().sessions().containsKey(id);
        if (expired) {
            world.trace().line(server.sid(), () -> "has expired " + this);
        } else if (countedMs > timeoutMs + extraThirdMs() + world.zabOptions().tickMs() + commitMs) {
            throw new Broken("L11", server + " has not expired " + this);
        }
    }

    private void count(SimPeer server) {
        for (SimPeer voter : voters) {
            contactMs.put(voter, leader.reaches(voter) ? contactMs.getOrDefault(voter, 0L) + SAMPLE_MS : 0);
        }
        if (hasSteadyContact(server)) {
            countedMs += SAMPLE_MS;
        } else {
            heartbeatsMs += SAMPLE_MS;
        }
        for (SimPeer voter : voters) {
            if (!server.alwaysKeepsConnections() || !voter.alwaysKeepsConnections()) {
                learnedMs.remove(voter.process());
            } else if (hasSteadyContact(voter)) {
                learnedMs.put(voter.process(), countedMs);
            }
        }
    }

    private boolean hasSteadyContact(SimPeer voter) {
        return contactMs.get(voter) > 2 * leader.heartbeatMs();
    }

    private long extraThirdMs() {
        return failovers == 0 ? 0 : timeoutMs / 3;
    }

    @Override
    public String toString() {
        long deadMs = countedMs + withoutLeaderMs + heartbeatsMs + missedMs + restartedMs;
        return "the dead session " + Zxid.toHex(id) + " after " + deadMs + " ms and " + failovers
                + " failovers; allowed ms: timeout " + timeoutMs
                + ", extra third " + extraThirdMs() + ", tick "
                + world.zabOptions().tickMs() + ", commit " + commitMs
                + ", without a leader " + withoutLeaderMs + ", heartbeats " + heartbeatsMs + ", missed by a voter "
                + missedMs
                + ", restarted count " + restartedMs;
    }
}
