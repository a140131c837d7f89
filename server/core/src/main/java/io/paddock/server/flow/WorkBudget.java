package io.paddock.server.flow;

/**
 * Limits how many reads an event loop serves without a break. The limits apply to two spans of time:
 *
 * <ul>
 *   <li>A <em>lock hold</em> is the time from acquiring the tree lock to releasing it. The replica thread cannot apply commits meanwhile.
 *   <li>A <em>burst</em> is the work between two polls of the loop's sockets. No new request is read meanwhile.
 * </ul>
 *
 * <p>The work is measured in requests, response bytes and steps. A step is one visited znode, watch or change.
 *
 * <p>Owned by the event loop.
 */
public final class WorkBudget {

    /** The maximum number of requests per lock hold, which is about 100 microseconds of work. */
    private static final int HOLD_REQUESTS = 256;

    /**
     * The maximum response bytes per lock hold. This is small enough that the responses are sent while they are still in the processor's
     * cache.
     */
    private static final int HOLD_BYTES = 256 << 10;

    public static final int HOLD_STEPS = 4096;

    /**
     * A burst ends after the bytes or steps of this many lock holds. Its requests need no limit here, because the limit on outstanding
     * requests bounds them.
     */
    public static final int BURST_HOLDS = 64;

    private int requests;
    private long bytes;
    private long steps;
    private long burstBytes;
    private long burstSteps;

    public void beginBurst() {
        burstBytes = 0;
        burstSteps = 0;
    }

    public void beginLockHold() {
        requests = 0;
        bytes = 0;
        steps = 0;
    }

    public void addRequest(long responseBytes) {
        requests++;
        bytes += responseBytes;
        burstBytes += responseBytes;
    }

    public void addSteps(long count) {
        steps += count;
        burstSteps += count;
    }

    public boolean isLockHoldFull() {
        return requests >= HOLD_REQUESTS || bytes >= HOLD_BYTES || steps >= HOLD_STEPS;
    }

    public boolean isBurstFull() {
        return burstBytes >= (long) BURST_HOLDS * HOLD_BYTES || burstSteps >= (long) BURST_HOLDS * HOLD_STEPS;
    }
}
