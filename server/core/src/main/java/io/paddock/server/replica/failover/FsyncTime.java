package io.paddock.server.replica.failover;

/**
 * Estimates how long an fsync of this server's log takes. The estimate is the shorter of the last two fsyncs, because a single slow one may
 * be due to a process pause. Owned by the replica thread.
 */
final class FsyncTime {
    private long busySinceMs;
    private long lastMs;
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
        busySinceMs = nowMs;
    }

    /** Returns the time in ms for which the log has had pending writes without completing an fsync. */
    long busyMs(long nowMs) {
        return nowMs - busySinceMs;
    }

    long ms() {
        return Math.min(lastMs, beforeLastMs);
    }
}
