package io.paddock.server.flow;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the total size of the large requests in flight (client protocol, section 1.4). Thread-safe. Small requests are not counted, so
 * they cause no contention.
 */
public final class LargeRequestLimit {

    private final AtomicLong bytesInFlight = new AtomicLong();
    private volatile int thresholdBytes = Integer.MAX_VALUE;
    private volatile long bytesMax = Long.MAX_VALUE;

    /** Sets the limits for later requests. Until the first call, no request counts as large. */
    public void set(int thresholdBytes, long bytesMax) {
        this.thresholdBytes = thresholdBytes;
        this.bytesMax = bytesMax;
    }

    public long bytesInFlight() {
        return bytesInFlight.get();
    }

    boolean isLarge(int frameBytes) {
        return frameBytes > thresholdBytes;
    }

    boolean tryAcquire(int bytes) {
        if (bytesInFlight.addAndGet(bytes) > bytesMax) {
            bytesInFlight.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    void release(long bytes) {
        long left = bytesInFlight.addAndGet(-bytes);
        assert left >= 0 : "more bytes of large requests were released than acquired: " + left;
    }
}
