package io.paddock.server.peerport.election;

/**
 * Decides when an election connection has gone without a response for so long that the server should try a new
 * connection (hazard H27).
 *
 * <p>Between two elections, a connection can be idle for weeks. A firewall may have dropped it meanwhile, or its network may have failed
 * while another address of the peer works. So a connection that was idle gets a short timeout. A new or active connection gets a long
 * timeout, because a missing response is normal there: a server that agrees with a vote does not respond.
 *
 * <p>Owned by the event loop. Times are monotonic milliseconds.
 */
final class ElectionConnectionTimeout {

    private static final long TIMEOUT_MS = 10_000;

    /** A connection counts as idle after this time without a message. */
    private static final long IDLE_MS = 10_000;

    /**
     * The timeout of an idle connection: one round trip on a high-latency network. The timeout is checked when a vote is sent, and the
     * second resend of a vote comes just after this time.
     */
    private static final long IDLE_TIMEOUT_MS = 500;

    /**
     * A longer gap between two requests restarts the timeout. A looking server resends its vote at least once a second, so such a gap means
     * that a new election has begun. The last vote of the previous election usually got no response, which must not count as a timeout.
     */
    private static final long REQUEST_GAP_MS_MAX = 3_000;

    private long lastActivityMs;
    private boolean hasReceived;
    private boolean awaitsResponse;
    private long lastRequestMs;
    private long dueMs;

    ElectionConnectionTimeout(long connectedMs) {
        this.lastActivityMs = connectedMs;
    }

    /** Records that a request is sent now. Returns true if the peer has not responded within the timeout. */
    boolean isTooLongAtQuestion(long nowMs) {
        if (!awaitsResponse || nowMs - lastRequestMs > REQUEST_GAP_MS_MAX) {
            awaitsResponse = true;
            dueMs = nowMs + (nowMs - lastActivityMs >= IDLE_MS ? IDLE_TIMEOUT_MS : TIMEOUT_MS);
        }
        lastRequestMs = nowMs;
        return nowMs > dueMs;
    }

    void onHeard(long nowMs) {
        lastActivityMs = nowMs;
        hasReceived = true;
        awaitsResponse = false;
    }

    boolean wasHeardSince(long sinceMs) {
        return hasReceived && lastActivityMs >= sinceMs;
    }

    boolean wasJustHeard(long nowMs) {
        return hasReceived && nowMs - lastActivityMs < IDLE_MS;
    }
}
