package io.paddock.server.runtime.history;

/**
 * Whether a batch of a slow disk waits a moment for the clients that the last force has answered (decision 0029).
 *
 * <p>Clients that ask again when they are answered fall into two groups, each of which waits for the force of the other and then for its own. If
 * the next force waits for as many transactions as the last one had, they go together, and each waits once. A lone client is all that is waited for.
 * Where they do not come back, it is tried seldom.
 *
 * <p>Owned by the log thread. Times are given, in monotonic nanoseconds.
 */
final class Linger {

    /** A quicker disk is done before its clients are back. */
    static final long SLOW_FORCE_NANOS = 1_000_000;

    static final long WAIT_NANOS_MAX = 10_000_000;

    /** Of the time of a force. With a third, it pays if half of the clients are back. */
    private static final int FORCE_PARTS = 3;

    /** After a wait in vain so many forces do not wait: twice as many each time, from one up to this. */
    static final int PAUSE_FORCES_MAX = 64;

    private long forceNanos;
    private long forcedAtNanos;

    /** 0 if the next force does not wait. */
    private long waitNanos;

    private long waitsFromNanos;

    /** Whether nothing has been appended since the last force. */
    private boolean empty;

    private int expected;
    private int returned;
    private boolean waited;
    private int pause;
    private int pauseLeft;

    /** So many transactions, which were handed over at that time, are in the next batch. */
    void onAppended(int txns, long postedNanos) {
        long sinceNanos = postedNanos - forcedAtNanos;
        if (sinceNanos >= 0) {
            returned += txns;
            if (empty && sinceNanos < forceNanos / 2) {
                waitsFromNanos = postedNanos; // Until now the wait has cost nobody anything.
            }
        }
        empty = false;
    }

    /** How long that batch may still wait for more; not at all unless it is positive. */
    long nanosLeft(long nowNanos) {
        long left = returned < expected ? waitsFromNanos + waitNanos - nowNanos : 0;
        waited |= left > 0;
        return left;
    }

    void onForced(int txns, long tookNanos, long nowNanos) {
        if (waited) {
            pause = 2 * returned >= expected ? 0 : Math.min(PAUSE_FORCES_MAX, Math.max(1, 2 * pause));
            pauseLeft = pause;
        } else if (pauseLeft > 0) {
            pauseLeft--;
        }
        long usualNanos = Math.min(forceNanos, tookNanos); // One stall does not make a disk slow.
        boolean waits = usualNanos >= SLOW_FORCE_NANOS && pauseLeft == 0;
        waitNanos = waits ? Math.min(usualNanos / FORCE_PARTS, WAIT_NANOS_MAX) : 0;
        forceNanos = tookNanos;
        forcedAtNanos = nowNanos;
        waitsFromNanos = nowNanos;
        empty = true;
        expected = txns;
        returned = 0;
        waited = false;
    }
}
