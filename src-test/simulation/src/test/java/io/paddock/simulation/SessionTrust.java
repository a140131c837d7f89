package io.paddock.simulation;

import io.paddock.common.Zxid;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks G6 for one session, from what passes its sockets. A client trusts its session for two thirds of its timeout after each frame, and is assumed
 * never to learn that a connection was closed. No expiry may be proposed within that time and then commit.
 *
 * <p>A server needs about the leader timeout to notice that it is cut off. So for a client that was idle before that, the session need only last for its
 * timeout after the client's last earlier request.
 *
 * <p>Also checks S12 as the client sees it: the session lasts for its timeout after each connect request that was accepted.
 */
final class SessionTrust {

    /** A late event loop and a late replica. */
    private static final long LATE_MS = 350;

    private final Object client;
    private final SimWorld world;
    private final int timeoutMs;

    /** When a server took the recent requests, oldest first. */
    private final ArrayDeque<Long> requestsMs = new ArrayDeque<>();
    /** The last request that is too old to be in {@link #requestsMs}, or the connect request. */
    private long reportedRequestMs;

    private SimSocket socket;
    private long lastFrameMs;
    private long requiredUntilMs;

    private long connectRequestMs;
    /** As in ZooKeeper, a leader without markers accepts a reconnect although it may have been replaced. */
    private boolean leaderWritesMarkers;

    private long grantedUntilMs;
    /** When each expiry was proposed, by zxid. */
    private final Map<Long, Long> expiriesMs = new TreeMap<>();

    SessionTrust(Object client, SimWorld world, int timeoutMs) {
        this.client = client;
        this.world = world;
        this.timeoutMs = timeoutMs;
    }

    /** Until then the client trusts its session, without any allowance. */
    long trustedUntilMs() {
        return lastFrameMs + 2L * timeoutMs / 3;
    }

    /** A server takes a frame from the client's present connection. */
    void onRequest(SimSocket from) {
        if (from.equals(socket)) {
            requestsMs.add(world.agenda().nowMs());
        } else {
            socket = from;
            requestsMs.clear();
            reportedRequestMs = world.agenda().nowMs();
            lastFrameMs = reportedRequestMs; // For the connect response.
            connectRequestMs = reportedRequestMs;
        }
    }

    /** A server sends a connect response. */
    void onConnectResponse(SimPeer server) {
        leaderWritesMarkers = server.replicaRole().leadership() != null;
    }

    /** The client learns that its connect request was accepted. */
    void onAccepted(boolean isNew, int grantedMs) {
        if (isNew || leaderWritesMarkers) {
            grantedUntilMs = connectRequestMs + grantedMs;
            expiriesMs.forEach(this::check);
        }
    }

    /** A server sends a frame on an established connection. */
    void onFrame(SimPeer server) {
        lastFrameMs = world.agenda().nowMs();
        long reportingMs = server.process().clientPort().loop(0).touchIntervalMs() + LATE_MS;
        long noticedSinceMs = lastFrameMs - world.zabOptions().confirmationTimeoutMs() - reportingMs;
        while (!requestsMs.isEmpty() && requestsMs.peek() <= noticedSinceMs) {
            reportedRequestMs = requestsMs.remove();
        }
        // A pause also delays the reports.
        if (server.pausedUntilMs() <= noticedSinceMs && hasDeadlines(server)) {
            requiredUntilMs = Math.max(requiredUntilMs, Math.min(trustedUntilMs(), reportedRequestMs + timeoutMs));
            expiriesMs.forEach(this::check);
        }
    }

    private boolean hasDeadlines(SimPeer server) {
        boolean hasConfirmingLeader = server.serves() && server.replicaRole().leadership() != null;
        return world.workload().peers().values().stream().allMatch(SimPeer::alwaysKeepsConnections)
                || (!server.isOlder()
                        && (hasConfirmingLeader || server.process().heldForMs() > 0));
    }

    /** Random restarts do not keep to the pace of a rolling rollback, so a quorum may have forgotten the grace period. */
    private long forgottenGraceMs(long proposedMs) {
        long sinceMs = proposedMs - 2L * timeoutMs - DeadSession.graceExtraMs(timeoutMs);
        boolean isHasty =
                world.workload().peers().values().stream().anyMatch(peer -> peer.hastyRollbackMs() >= sinceMs);
        return isHasty ? DeadSession.graceExtraMs(timeoutMs) : 0;
    }

    void onExpiryProposed(long zxid) {
        expiriesMs.put(zxid, world.agenda().nowMs());
        check(zxid, world.agenda().nowMs());
    }

    /** A leader's clock may be 10 % fast. For G6, the server's may also be 10 % slow. */
    private void check(long zxid, long proposedMs) {
        boolean clocksAgree = world.workload().peers().values().stream()
                .allMatch(peer -> peer.clock().rate() == 1);
        if (proposedMs
                        + (clocksAgree ? 0 : (timeoutMs + DeadSession.graceExtraMs(timeoutMs)) / 6)
                        + forgottenGraceMs(proposedMs)
                < requiredUntilMs) {
            forbid("G6", zxid, proposedMs, requiredUntilMs);
        } else if (proposedMs + (clocksAgree ? 0 : timeoutMs / 10) < grantedUntilMs) {
            forbid("S12", zxid, proposedMs, grantedUntilMs);
        }
    }

    private void forbid(String property, long zxid, long proposedMs, long untilMs) {
        Broken violation = new Broken(
                property,
                client + " trusts its session until " + untilMs + ", but " + Zxid.toHex(zxid) + " expires it at "
                        + proposedMs);
        if (world.workload().committed().hasEndedAt(zxid)) {
            throw violation;
        }
        world.workload().committed().forbid(zxid, violation);
    }
}
