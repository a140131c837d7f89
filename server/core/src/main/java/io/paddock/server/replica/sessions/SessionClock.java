package io.paddock.server.replica.sessions;

import io.paddock.server.replica.context.StepTime;

/**
 * The clock by which sessions expire. It runs only while this server could hear their clients (hazards H34 and H53). The owner renews the clock at
 * each tick, and the clock stops soon after the last renewal. So a pause of the process and an outage need no rules of their own.
 *
 * <p>Owned by the replica thread.
 */
public final class SessionClock {
    private final StepTime time;
    private final long renewalMs;

    /** In step time. */
    private long runsUntilMs;
    /** The total length of all stops so far. */
    private long stoppedMs;
    /** This clock's time at its latest stop, or at its start. */
    private long lastStopMs;

    /** Starts at the time of the step, and runs for {@code renewalMs} after that and after each renewal. */
    public SessionClock(StepTime time, long renewalMs) {
        this.time = time;
        this.renewalMs = renewalMs;
        this.runsUntilMs = time.nowMs() + renewalMs;
        this.lastStopMs = time.nowMs();
    }

    /** Lets the clock run on. The argument is the time since this server was last able to hear its clients. */
    public void renew(long agoMs) {
        countStop();
        runsUntilMs = Math.max(runsUntilMs, time.nowMs() - Math.min(agoMs, renewalMs) + renewalMs);
    }

    public long nowMs() {
        return fromStepTime(time.nowMs());
    }

    /** Converts a recent step time. A time before the latest stop becomes the time of that stop. */
    public long fromStepTime(long stepMs) {
        countStop();
        return Math.max(lastStopMs, stepMs - stoppedMs);
    }

    /** Returns the step time at which this clock will show that time, unless it stops again. */
    public long toStepTime(long clockMs) {
        countStop();
        return clockMs + stoppedMs;
    }

    /** A test that advances the time by hand has paused nothing. */
    private void countStop() {
        if (time.nowMs() > runsUntilMs && !time.isManual()) {
            lastStopMs = runsUntilMs - stoppedMs;
            stoppedMs += time.nowMs() - runsUntilMs;
            runsUntilMs = time.nowMs();
        }
    }
}
