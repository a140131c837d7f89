package io.paddock.server.replica.context;

/**
 * Estimates from this server's last two log fsyncs how long an election takes, assuming that all disks are equally fast. An idle log yields no
 * new measurement, so slow fsyncs age out: they count for as long as an election would take at their speed. Owned by the replica thread.
 */
public final class FsyncTime {
    /** A leader change needs three consecutive fsyncs of epoch files, and one more for the first transaction. */
    private static final int FSYNCS_PER_ELECTION = 4;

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

    public long lastMs() {
        return lastMs;
    }

    /**
     * Returns the duration of an election that both fsyncs indicate, or 0 if they have aged out.
     *
     * @param lastWritableMs when this server last had a working leader. After that, the log is idle however slow its disk is.
     */
    public long electionMs(long lastWritableMs) {
        long electionMs = FSYNCS_PER_ELECTION * Math.min(lastMs, beforeLastMs);
        return lastWritableMs - lastEndedMs < electionMs ? electionMs : 0;
    }

    /**
     * Returns the duration of an election that the last fsync alone indicates. That fsync may be the first of a slow disk, or only a stall or a
     * process pause. So the result shrinks from the fsync's end on, also without a leader.
     */
    public long possibleElectionMs(long nowMs) {
        return Math.max(0, FSYNCS_PER_ELECTION * lastMs - (nowMs - lastEndedMs));
    }

    /** Returns the expected rest of the running fsync. */
    public long remainingMs(long nowMs) {
        // A longer busy time may include the epoch files of an election, so the log's fsync may have just begun.
        return busyMs(nowMs) < lastMs ? lastMs - busyMs(nowMs) : lastMs;
    }
}
