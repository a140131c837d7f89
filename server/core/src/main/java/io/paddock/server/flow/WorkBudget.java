package io.paddock.server.flow;

/**
 * Bounds the reads that an event loop serves at once. The replica waits while the loop holds the tree lock, and the loop's sockets wait
 * during a burst. So lock holds and bursts both end after a number of requests, response bytes or steps. A step is one visited znode, watch
 * or change.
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

    /** A burst ends after the bytes or steps of this many lock holds. The outstanding limit already bounds its requests. */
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
