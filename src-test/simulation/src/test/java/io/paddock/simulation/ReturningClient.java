package io.paddock.simulation;

import static io.paddock.simulation.WorkingLeader.SAMPLE_MS;

import io.paddock.server.zab.peer.ZabOptions;

/**
 * Checks L6 with a client that stays away for as long as it may, reconnects at the working leader, and leaves again. Its limit is its timeout, in time
 * with a working leader. A new leader gives it a whole timeout, up to a silence of 4/3 of the timeout.
 */
final class ReturningClient implements WorkingLeader.Listener {
    /** How long a connect request can take to reach the replica, with a delayed packet and a late event loop. */
    private static final long TRAVEL_MS = 350;

    private final SimWorld world;
    private final WorkingLeader leader;
    private final Luck luck;
    private final int timeoutMs;

    private ClientSession session;
    /** The time with a working leader, plus the cost of each outage. The next three fields are readings of it. */
    private long clockMs;
    /** How much more of the present outage counts while the leader runs, because it does not count as cut off yet. */
    private long unnoticedMs;
    /** Null before the first sample. */
    private SimPeer lastLeader;

    private long attemptMs;
    /** When the client sent its last connect request that was accepted. */
    private long activeMs;

    private long limitMs;
    /** Whether the client began to reconnect within its limit, and no outage has interrupted it. */
    private boolean isInTime;

    private int returns;

    private ReturningClient(SimWorld world, WorkingLeader leader, Luck luck, int timeoutMs) {
        this.world = world;
        this.leader = leader;
        this.luck = luck;
        this.timeoutMs = timeoutMs;
        this.session = newSession();
    }

    static ReturningClient start(SimWorld world, WorkingLeader leader, Luck luck, int timeoutMs) {
        ReturningClient client = new ReturningClient(world, leader, luck, timeoutMs);
        leader.add(client);
        return client;
    }

    /** How often the client has resumed a session just inside its limit. */
    int returns() {
        return returns;
    }

    void disconnect() {
        session.disconnect();
    }

    @Override
    public void onOutage() {
        clockMs += leader.heartbeatMs();
        ZabOptions options = world.zabOptions();
        unnoticedMs = Math.min(options.confirmationTimeoutMs(), options.tickMs() / 2) - options.pingMs();
        isInTime = false;
        if (session.socket() != null) {
            // A leader may have heard this attempt or not, so the session's limit is unknown.
            session.disconnect();
            session = newSession();
        }
    }

    @Override
    public void onFailover() {
        if (clockMs < limitMs) {
            // The leader began before its followers knew.
            long beganMs = clockMs - leader.heartbeatMs();
            limitMs = Math.min(activeMs + 4L * timeoutMs / 3, beganMs + timeoutMs);
        }
    }

    @Override
    public void onSample() {
        if (leader.server() == null) {
            clockMs +=
                    unnoticedMs > 0 && lastLeader != null && lastLeader.leads() && !lastLeader.pauses() ? SAMPLE_MS : 0;
            unnoticedMs -= SAMPLE_MS;
            return;
        }
        lastLeader = leader.server();
        clockMs += SAMPLE_MS;
        long spareMs = limitMs - TRAVEL_MS - clockMs;
        if (session.isEstablished()) {
            leave();
        } else if (session.isExpired()) {
            onRefused();
        } else if (session.socket() == null && (session.id() == 0 || spareMs < SAMPLE_MS)) {
            isInTime |= session.id() != 0 && spareMs >= 0;
            attemptMs = clockMs;
            session.connect(leader.server(), 0);
        } else if (session.socket() != null && clockMs - attemptMs > 2L * timeoutMs / 3) {
            session.disconnect(); // The connect timeout. A client that waited for ever would be silent again.
        }
    }

    private void leave() {
        returns += isInTime ? 1 : 0;
        isInTime = false;
        activeMs = attemptMs;
        limitMs = activeMs + timeoutMs;
        session.disconnect();
    }

    private void onRefused() {
        if (isInTime) {
            throw new Broken(
                    "L6",
                    session + " has lost its session after " + (attemptMs - activeMs)
                            + " ms with a working leader; its limit was " + (limitMs - activeMs) + " ms");
        }
        session = newSession();
    }

    private ClientSession newSession() {
        return new ClientSession(
                "returning client of " + timeoutMs + " ms", world, luck.fork(), timeoutMs, ClientSession.ANYBODY);
    }
}
