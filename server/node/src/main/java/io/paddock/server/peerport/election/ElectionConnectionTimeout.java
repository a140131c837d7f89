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

    private static final long SILENCE_MS_MAX = 10_000;

    /** After so long without a sign of life it is idle. */
    private static final long IDLE_MS = 10_000;

    /** A round trip on the longest line. The second repetition of a vote comes a little later. */
    private static final long IDLE_SILENCE_MS_MAX = 500;

    /** Who looks for a leader asks once a second at least. The last question of an election that has ended is mostly not answered. */
    private static final long QUESTION_GAP_MS_MAX = 3_000;

    private long aliveMs;
    private boolean heard;
    private boolean waits;
    private long askedMs;
    private long dueMs;

    ElectionConnectionTimeout(long connectedMs) {
        this.aliveMs = connectedMs;
    }

    /** A question is asked now. */
    boolean isTooLongAtQuestion(long nowMs) {
        if (!waits || nowMs - askedMs > QUESTION_GAP_MS_MAX) {
            waits = true;
            dueMs = nowMs + (nowMs - aliveMs >= IDLE_MS ? IDLE_SILENCE_MS_MAX : SILENCE_MS_MAX);
        }
        askedMs = nowMs;
        return nowMs > dueMs;
    }

    void onHeard(long nowMs) {
        aliveMs = nowMs;
        heard = true;
        waits = false;
    }

    boolean wasHeardSince(long sinceMs) {
        return heard && aliveMs >= sinceMs;
    }

    boolean wasJustHeard(long nowMs) {
        return heard && nowMs - aliveMs < IDLE_MS;
    }
}
