package io.paddock.server.flow;

/** Simulates slow clients on other event loops, whose queued output fills an {@link OutboundLimit}. */
public final class OutboundPressure {

    private static final long TOTAL_BYTES = 1L << 30;

    private final OutboundLimit limit = new OutboundLimit(TOTAL_BYTES, TOTAL_BYTES);
    private long queuedBytes;

    public OutboundLimit limit() {
        return limit;
    }

    /** Large responses must wait. */
    public void exhaust() {
        set(3 * TOTAL_BYTES);
    }

    /** Large responses are still sent, but deferred reads may not borrow. */
    public void useSpare() {
        set(TOTAL_BYTES);
    }

    public void free() {
        set(0);
    }

    private void set(long bytes) {
        limit.addQueued(bytes - queuedBytes);
        queuedBytes = bytes;
    }
}
