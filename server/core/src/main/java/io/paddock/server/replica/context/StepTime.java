package io.paddock.server.replica.context;

/** The time of the events of a step, for all that it passes through. Owned by the replica thread. */
public final class StepTime {

    private long memberMs;
    private long nowMs;
    private long wallMs;
    private boolean manual;

    public void at(long newMemberMs, long newNowMs, long newWallMs) {
        memberMs = newMemberMs;
        nowMs = newNowMs;
        wallMs = newWallMs;
        manual |= newNowMs != newMemberMs;
    }

    /** Of the monotonic clock by which members watch each other. */
    public long memberMs() {
        return memberMs;
    }

    /** Of the monotonic clock by which sessions grow old. */
    public long nowMs() {
        return nowMs;
    }

    /** Whether a test advances the time of sessions by hand. Otherwise the two monotonic clocks are the same. */
    public boolean isManual() {
        return manual;
    }

    /** Of the clock on the wall. */
    public long wallMs() {
        return wallMs;
    }
}
