package io.paddock.server.backup;

import java.util.concurrent.locks.LockSupport;

/** Limits the rate of a copy, to leave disk bandwidth for the transaction log of the running server. Used by one thread. */
final class CopyThrottle {

    /** Does not limit the rate. */
    static final CopyThrottle NONE = new CopyThrottle(0);

    private final long bytesPerSecond;
    private final long startNanos = System.nanoTime();
    private long bytes;

    /** @param bytesPerSecond 0 for no limit */
    CopyThrottle(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Counts copied bytes, and sleeps as long as is needed to stay within the rate. */
    void moved(long count) {
        if (bytesPerSecond == 0) {
            return;
        }
        bytes += count;
        long dueNanos = (long) (bytes * 1e9 / bytesPerSecond);
        for (long aheadNanos = dueNanos - (System.nanoTime() - startNanos);
                aheadNanos > 1_000_000;
                aheadNanos = dueNanos - (System.nanoTime() - startNanos)) {
            LockSupport.parkNanos(aheadNanos);
        }
    }
}
