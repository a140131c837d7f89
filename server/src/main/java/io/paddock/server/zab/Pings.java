package io.paddock.server.zab;

/**
 * The PINGs that a learner was sent since it serves, and what they tell of its line. Answers come in order, so the numbers match. Owned by the replica
 * thread.
 */
final class Pings {

    /** So many in a row must take a millisecond. The clock is no finer: by chance, one that takes half of it does so every second time. */
    static final int SLOW_MIN = 8;

    private long sent;
    private long answered;

    /** The number of the one whose time is taken, if that is not answered. */
    private long timed;

    private long timedAtMs;
    private int slow;

    void onSent() {
        sent++;
    }

    /** It has just been sent. */
    void timeLast(long nowMs) {
        if (timed <= answered) {
            timed = sent;
            timedAtMs = nowMs;
        }
    }

    void onAnswered(long nowMs) {
        if (++answered == timed) {
            slow = nowMs > timedAtMs ? Math.min(slow + 1, SLOW_MIN) : 0;
        }
    }

    long sent() {
        return sent;
    }

    long answered() {
        return answered;
    }

    /** Whether a round trip costs more than a further packet does. Only speed depends on it. */
    boolean areSlow() {
        return slow == SLOW_MIN;
    }
}
