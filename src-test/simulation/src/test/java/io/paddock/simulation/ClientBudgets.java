package io.paddock.simulation;

/**
 * The limits that the servers of one run put on their clients, and the number of their event loops.
 *
 * @param outstanding unanswered requests of one event loop
 * @param spareRequests further requests, which all event loops of a server share
 * @param throttle admitted requests of one event loop; 0 turns the request throttle off
 * @param largeRequestBytes sum of the requests above {@link #LARGE_ABOVE_BYTES} in flight on one server
 * @param replyBytes for the responses to deferred reads of one event loop
 * @param spareReplyBytes the same, shared by all event loops of a server
 * @param socketBytes unread output above which a socket is not writable
 * @param outputBytes the outbound limit of a server: above it slow clients are disconnected, above twice as much large reads wait
 */
record ClientBudgets(
        int loops,
        int outstanding,
        int spareRequests,
        int throttle,
        int largeRequestBytes,
        int replyBytes,
        int spareReplyBytes,
        int socketBytes,
        int outputBytes) {

    static final int LARGE_ABOVE_BYTES = 16 << 10;

    static final ClientBudgets AMPLE =
            new ClientBudgets(2, 1_000, 1_000, 0, 100 << 20, 16 << 20, 16 << 20, 64 << 10, 64 << 20);

    /** Each limit is tiny in about half of the runs. */
    static ClientBudgets of(Luck luck) {
        return new ClientBudgets(
                (int) luck.between(1, 3),
                tinyOr(AMPLE.outstanding, luck, 1, 8),
                tinyOr(0, luck, 1, 8),
                tinyOr(0, luck, 1, 6),
                tinyOr(AMPLE.largeRequestBytes, luck, 80 << 10, 200 << 10),
                tinyOr(AMPLE.replyBytes, luck, 160 << 10, 400 << 10),
                tinyOr(0, luck, 20 << 10, 200 << 10),
                tinyOr(AMPLE.socketBytes, luck, 100, 2_000),
                tinyOr(AMPLE.outputBytes, luck, 10 << 10, 80 << 10));
    }

    private static int tinyOr(int otherwise, Luck luck, int from, int to) {
        return luck.chance(0.5) ? (int) luck.between(from, to) : otherwise;
    }
}
