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
    private final SimPeer home;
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
    /** Whether the leader has always been in contact with the client's server. It then need not wait for the grace period. */
    private boolean serverWasHeard = true;

    private boolean expired;

    private DeadSession(SimWorld world, WorkingLeader leader, ClientSession client, long fsyncMs) {
        this.world = world;
        this.leader = leader;
        this.voters = world.ensemble().voters().stream()
                .map(world.workload().peers()::get)
                .toList();
        this.home = client.socket().peer();
        this.id = client.id();
        this.timeoutMs = client.timeoutMs();
        // The expiry waits for the running fsync, and then for its own.
        this.commitMs = 2 * fsyncMs + world.network().roundTripMsMax();
    }

    /** Kills a client that has just got its session. */
    static DeadSession of(ClientSession client, SimWorld world, WorkingLeader leader, long fsyncMs) {
        DeadSession dead = new DeadSession(world, leader, client, fsyncMs);
        client.disconnect();
        leader.add(dead);
        return dead;
    }

    boolean isExpired() {
        return expired;
    }

    @Override
    public void onOutage() {
        contactMs.clear();
        serverWasHeard = false;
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
        } else if (countedMs > timeoutMs + extraMs() + world.zabOptions().tickMs() + commitMs) {
            throw new Broken("L11", server + " has not expired " + this);
        }
    }

    private void count(SimPeer server) {
        for (SimPeer voter : voters) {
            contactMs.put(voter, leader.reaches(voter) ? contactMs.getOrDefault(voter, 0L) + SAMPLE_MS : 0);
        }
        serverWasHeard &= voters.contains(home) && leader.reaches(home);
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

    private long extraMs() {
        long graceMs = serverWasHeard && failovers == 0 ? 0 : graceExtraMs(timeoutMs);
        return Math.max(graceMs, failovers == 0 ? 0 : timeoutMs / 3);
    }

    /** The time by which the grace period of 5 s may delay an expiry (decision 0051). */
    static long graceExtraMs(int timeoutMs) {
        return Math.max(0, Math.min(timeoutMs, 5_000) - timeoutMs / 3);
    }

    @Override
    public String toString() {
        long deadMs = countedMs + withoutLeaderMs + heartbeatsMs + missedMs + restartedMs;
        return "the dead session " + Zxid.toHex(id) + " after " + deadMs + " ms and " + failovers
                + " failovers; allowed ms: timeout " + timeoutMs
                + ", extra third or grace period " + extraMs() + ", tick "
                + world.zabOptions().tickMs() + ", commit " + commitMs
                + ", without a leader " + withoutLeaderMs + ", heartbeats " + heartbeatsMs + ", missed by a voter "
                + missedMs
                + ", restarted count " + restartedMs;
    }
}
