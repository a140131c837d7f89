package io.paddock.server.replica.context;

/**
 * Estimates how long an fsync of this server's log takes. One slow fsync may be the first of a slow disk, or only a stall or a process pause.
 * So {@link #ms} ignores it, and {@link #recentMs} uses it for a limited time. Owned by the replica thread.
 */
public final class FsyncTime {
    /** A single slow fsync is forgotten after this multiple of its duration. That is about as long as an election would take at its speed. */
    private static final int SINGLE_FSYNC_LIFETIME = 4;

    private long busySinceMs;
    private long lastMs;
    private long lastEndedMs;
    private long beforeLastMs;

    public FsyncTime(long nowMs) {
        this.busySinceMs = nowMs;
    }

    public void onIdle(long nowMs) {
        busySinceMs = nowMs;
    }

    public void onLogSynced(long nowMs) {
        beforeLastMs = lastMs;
        lastMs = nowMs - busySinceMs;
        lastEndedMs = nowMs;
        busySinceMs = nowMs;
    }

    /** Returns the time in ms for which the log has had pending writes without completing an fsync. */
    public long busyMs(long nowMs) {
        return nowMs - busySinceMs;
    }

    public long ms() {
        return Math.min(lastMs, beforeLastMs);
    }

    public long recentMs(long nowMs) {
        return nowMs - lastEndedMs < SINGLE_FSYNC_LIFETIME * lastMs ? lastMs : ms();
    }

    /** Returns the expected rest of the running fsync. */
    public long remainingMs(long nowMs) {
        long fsyncMs = recentMs(nowMs);
        // A longer busy time may include the epoch files of an election, so the log's fsync may have just begun.
        return busyMs(nowMs) < fsyncMs ? fsyncMs - busyMs(nowMs) : fsyncMs;
    }
}
