package io.paddock.server.replica.context;

/** The time of the events of a step, for all that it passes through. Owned by the replica thread. */
public final class StepTime {

    private static final long AHEAD_MS_MAX = 24 * 3_600_000L;

    private long memberMs;
    private long nowMs;
    private long wallMs;

    public void at(long newMemberMs, long newNowMs, long newWallMs) {
        memberMs = newMemberMs;
        nowMs = newNowMs;
        wallMs = newWallMs;
    }

    /** Of the monotonic clock by which members watch each other. */
    public long memberMs() {
        return memberMs;
    }

    /** Of the monotonic clock by which sessions grow old. */
    public long nowMs() {
        return nowMs;
    }

    /** Of the clock on the wall. */
    public long wallMs() {
        return wallMs;
    }

    /** That time of a transaction, or 0: a clock that once was far ahead must not set the time of all transactions until then. */
    public long plausible(long txnMs) {
        return txnMs > wallMs + AHEAD_MS_MAX ? 0 : txnMs;
    }
}
