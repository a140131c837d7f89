package io.paddock.server.storage.space;

import io.paddock.server.storage.log.TxnLogListener;

/**
 * Frees disk space for the transaction log when necessary, by shrinking the {@link io.paddock.server.storage.io.ReserveFile}. Also tracks
 * the open log file, which a purge must not delete. Owned by the log thread.
 */
public class LogSpace implements TxnLogListener {

    private final DiskSpace space;

    /** The zxid in the name of the log that may be open, or -1. Written before the file is created, read by the purge. */
    private volatile long openLog = -1;

    public LogSpace(DiskSpace space) {
        this.space = space;
    }

    @Override
    public void creating(long zxid) {
        openLog = zxid;
    }

    @Override
    public void reopening(long zxid) {
        openLog = zxid;
    }

    @Override
    public void ended() {
        openLog = -1;
    }

    /** True if the log file with that zxid in its name will not be written again once a snapshot covers it. Any thread may call this. */
    public boolean isClosed(long logZxid) {
        return logZxid != openLog;
    }

    @Override
    public void extending(long bytes) {
        space.log().reserveFile().releaseFor(bytes);
    }

    @Override
    public boolean mayPreallocate(long bytes) {
        if (!space.isEnforced()) {
            return true;
        }
        long availableBytes = Math.min(
                space.log().reserveFile().availableBytes(), space.budget().remainingBytes());
        if (availableBytes < 3 * bytes + DiskSpace.RESTART_BYTES) {
            return false;
        }
        space.budget().onOtherWrite(bytes);
        return true;
    }
}
