package io.paddock.server.replica.failover;

/**
 * Estimates how long an fsync of this server's log takes. The estimate is the time of the last fsync. An fsync during which this process
 * paused does not count, because it says nothing about the disk. Owned by the replica thread.
 */
final class FsyncTime {
    private final long tickGapMsMax;
    private long lastTickMs;
    private long busySinceMs;
    private boolean pausedWhileBusy;
    private long lastMs;

    /** @param tickGapMsMax a longer time without a tick is a pause of this process */
    FsyncTime(long nowMs, long tickGapMsMax) {
        this.tickGapMsMax = tickGapMsMax;
        this.lastTickMs = nowMs;
        this.busySinceMs = nowMs;
    }

    void onTick(long nowMs, boolean isIdle) {
        pausedWhileBusy = !isIdle && hasPaused(nowMs);
        lastTickMs = nowMs;
        if (isIdle) {
            busySinceMs = nowMs;
        }
    }

    void onLogSynced(long nowMs) {
        if (!hasPaused(nowMs)) {
            lastMs = busyMs(nowMs);
        }
        pausedWhileBusy = false;
        busySinceMs = nowMs;
    }

    private boolean hasPaused(long nowMs) {
        return pausedWhileBusy || nowMs - lastTickMs > tickGapMsMax;
    }

    /** Returns the time in ms for which the log has had pending writes without completing an fsync. */
    long busyMs(long nowMs) {
        return nowMs - busySinceMs;
    }

    long ms() {
        return lastMs;
    }

    /** Returns how long a new transaction may take to reach the disk: the rest of the running fsync, and its own. */
    long logDelayMs(long nowMs) {
        // A longer busy time may include the epoch files of an election, so the log's fsync may have just begun.
        long elapsedMs = busyMs(nowMs) < lastMs ? busyMs(nowMs) : 0;
        return 2 * lastMs - elapsedMs;
    }
}
