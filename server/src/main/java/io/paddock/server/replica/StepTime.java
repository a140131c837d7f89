package io.paddock.server.replica;

/** The time of the events of a step, for all that it passes through. Owned by the replica thread. */
final class StepTime {

    private static final long AHEAD_MS_MAX = 24 * 3_600_000L;

    private long memberMs;
    private long nowMs;
    private long wallMs;

    void at(long newMemberMs, long newNowMs, long newWallMs) {
        memberMs = newMemberMs;
        nowMs = newNowMs;
        wallMs = newWallMs;
    }

    /** Of the monotonic clock by which members watch each other. */
    long memberMs() {
        return memberMs;
    }

    /** Of the monotonic clock by which sessions grow old. */
    long nowMs() {
        return nowMs;
    }

    /** Of the clock on the wall. */
    long wallMs() {
        return wallMs;
    }

    /** That time of a transaction, or 0: a clock that once was far ahead must not set the time of all transactions until then. */
    long plausible(long txnMs) {
        return txnMs > wallMs + AHEAD_MS_MAX ? 0 : txnMs;
    }
}
