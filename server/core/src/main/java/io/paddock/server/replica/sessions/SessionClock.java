package io.paddock.server.replica.sessions;

import io.paddock.server.replica.context.StepTime;

/**
 * The clock for session expiry. It runs only while this server is able to receive heartbeats from the clients (hazards H34 and H53). The
 * owner renews the clock at each tick, and the clock stops soon after the last renewal. So process pauses and outages need no special
 * handling.
 *
 * <p>Owned by the replica thread.
 */
public final class SessionClock {
    private final StepTime time;
    private final long renewalMs;

    /** The {@link StepTime#nowMs} at which this clock stops unless it is renewed. */
    private long runsUntilMs;
    /** The total length of all stops so far. */
    private long stoppedMs;
    /** This clock's time at its latest stop, or at its start. */
    private long lastStopMs;

    /** Creates a clock that starts at {@link StepTime#nowMs}, and runs for {@code renewalMs} after its start and after each renewal. */
    public SessionClock(StepTime time, long renewalMs) {
        this.time = time;
        this.renewalMs = renewalMs;
        this.runsUntilMs = time.nowMs() + renewalMs;
        this.lastStopMs = time.nowMs();
    }

    /** Keeps the clock running for the usual time. */
    public void renew() {
        renewFor(renewalMs);
    }

    /** Keeps the clock running for {@code ms}, but at most for the usual time. During a pause of this server, the clients' pings wait unread. */
    public void renewFor(long ms) {
        countStop();
        runsUntilMs = Math.max(runsUntilMs, time.nowMs() + Math.min(ms, renewalMs));
    }

    /**
     * Returns for how long the owner may skip its ticks: until the deadline, but at most for half of the current renewal. The other half
     * keeps the clock running if the next tick is late.
     *
     * @param deadlineMs a time on this clock
     */
    public long idleMs(long deadlineMs) {
        long renewInMs = (runsUntilMs - time.nowMs()) / 2;
        return Math.min(nowMs() + renewInMs, deadlineMs) - nowMs();
    }

    public long nowMs() {
        return fromStepTime(time.nowMs());
    }

    /**
     * Converts a recent {@link StepTime#nowMs} value to this clock. A time before the latest stop is converted to the time of that stop.
     */
    public long fromStepTime(long stepMs) {
        countStop();
        return Math.max(lastStopMs, stepMs - stoppedMs);
    }

    /** Returns the {@link StepTime#nowMs} value at which this clock will reach {@code clockMs}, unless it stops again. */
    public long toStepTime(long clockMs) {
        countStop();
        return clockMs + stoppedMs;
    }

    /**
     * If the last renewal has expired, counts the time since then as a stop. The clock never stops in a test that advances the time
     * manually.
     */
    private void countStop() {
        if (time.nowMs() > runsUntilMs && !time.isManual()) {
            lastStopMs = runsUntilMs - stoppedMs;
            stoppedMs += time.nowMs() - runsUntilMs;
            runsUntilMs = time.nowMs();
        }
    }
}
