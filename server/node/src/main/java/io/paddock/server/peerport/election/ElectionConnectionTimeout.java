package io.paddock.server.peerport.election;

/**
 * Decides when an election connection has gone without a response for so long that the server should try a new
 * connection (hazard H27).
 *
 * <p>Between two elections, a connection can be idle for weeks. A firewall may have dropped it meanwhile, or its
 * network may have failed while another address of the peer works. So a connection that was idle gets a short timeout.
 * A new or active connection gets a long timeout, because a server that agrees with a vote does not respond.
 *
 * <p>Owned by the event loop. Times are monotonic milliseconds.
 */
final class ElectionConnectionTimeout {

    private static final long TIMEOUT_MS = 10_000;

    /** A connection counts as idle after this time without a message. */
    private static final long IDLE_MS = 10_000;

    /**
     * The timeout of an idle connection: one round trip on a high-latency network. The second resend of a vote comes just after this
     * timeout.
     */
    private static final long IDLE_TIMEOUT_MS = 500;

    /**
     * A longer gap between two requests restarts the timeout. A looking server resends its vote at least once a second, and the last
     * vote of a finished election usually gets no response.
     */
    private static final long REQUEST_GAP_MS_MAX = 3_000;

    private long aliveMs;
    private boolean heard;
    private boolean awaitsResponse;
    private long lastRequestMs;
    private long dueMs;

    ElectionConnectionTimeout(long connectedMs) {
        this.aliveMs = connectedMs;
    }

    /** Records that a request is sent now. Returns true if the peer has not responded within the timeout. */
    boolean isTooLongAtQuestion(long nowMs) {
        if (!awaitsResponse || nowMs - lastRequestMs > REQUEST_GAP_MS_MAX) {
            awaitsResponse = true;
            dueMs = nowMs + (nowMs - aliveMs >= IDLE_MS ? IDLE_TIMEOUT_MS : TIMEOUT_MS);
        }
        lastRequestMs = nowMs;
        return nowMs > dueMs;
    }

    void onHeard(long nowMs) {
        aliveMs = nowMs;
        heard = true;
        awaitsResponse = false;
    }

    boolean wasHeardSince(long sinceMs) {
        return heard && aliveMs >= sinceMs;
    }

    boolean wasJustHeard(long nowMs) {
        return heard && nowMs - aliveMs < IDLE_MS;
    }
}
