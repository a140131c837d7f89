package io.paddock.server.replica.failover;

/**
 * Estimates how long an fsync of this server's log takes. One slow fsync may be the first of a slow disk, or only a stall or a process pause.
 * So it counts for a limited time, and then the estimate is the shorter of the last two fsyncs. Owned by the replica thread.
 */
final class FsyncTime {
    /** A single slow fsync counts for this multiple of its duration. That is about as long as an election would take at its speed. */
    private static final int SINGLE_FSYNC_LIFETIME = 4;

    private long busySinceMs;
    private long lastMs;
    private long lastEndedMs;
    private long beforeLastMs;

    FsyncTime(long nowMs) {
        this.busySinceMs = nowMs;
    }

    void onIdle(long nowMs) {
        busySinceMs = nowMs;
    }

    void onLogSynced(long nowMs) {
        beforeLastMs = lastMs;
        lastMs = nowMs - busySinceMs;
        lastEndedMs = nowMs;
        busySinceMs = nowMs;
    }

    /** Returns the time in ms for which the log has had pending writes without completing an fsync. */
    long busyMs(long nowMs) {
        return nowMs - busySinceMs;
    }

    long ms(long nowMs) {
        return nowMs - lastEndedMs < SINGLE_FSYNC_LIFETIME * lastMs ? lastMs : Math.min(lastMs, beforeLastMs);
    }

    /** Returns the expected rest of the running fsync. */
    long remainingMs(long nowMs) {
        // A longer busy time may include the epoch files of an election, so the log's fsync may have just begun.
        return busyMs(nowMs) < ms(nowMs) ? ms(nowMs) - busyMs(nowMs) : ms(nowMs);
    }
}
