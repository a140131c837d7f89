package io.paddock.server.journal.story;

import io.paddock.server.journal.Excerpt;

/**
 * One server's response to a search of its session journal.
 *
 * @param name the server's name in messages, such as {@code server 2}
 * @param excerpt null if the server returned none
 * @param problem why there is no excerpt, or null
 * @param clockAheadMs how far the server's clock is ahead of the caller's clock
 * @param clockErrorMs by how much that measurement may be wrong
 */
public record ServerReport(String name, Excerpt excerpt, String problem, long clockAheadMs, long clockErrorMs) {

    /**
     * Creates the report of a server that responded.
     *
     * @param excerpt an excerpt from a running server
     * @param askedMs the caller's clock before the request
     * @param answeredMs the caller's clock after the response
     */
    public static ServerReport of(String name, Excerpt excerpt, long askedMs, long answeredMs) {
        // The request and the response each arrived after they were sent. That gives an upper and a lower bound for the
        // difference of the clocks.
        long atMostMs = excerpt.live().receivedMs() - askedMs;
        long atLeastMs = excerpt.live().sentMs() - answeredMs;
        return new ServerReport(
                name, excerpt, null, (atLeastMs + atMostMs) / 2, Math.abs(atMostMs - atLeastMs) / 2 + 1);
    }

    /** Creates the report of a server that returned no excerpt, with a reason such as {@code connection refused}. */
    public static ServerReport missing(String name, String why) {
        return new ServerReport(name, null, why, 0, 0);
    }
}
