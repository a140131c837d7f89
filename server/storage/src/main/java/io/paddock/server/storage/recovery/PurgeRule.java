package io.paddock.server.storage.recovery;

import java.time.Duration;

/**
 * The default retention of autopurge. In addition to {@code autopurge.snapRetainCount} snapshots, it keeps one day of history, as far as
 * that fits within the size limits.
 *
 * @param budgetBytes the limit for the total size of snapshots and logs
 */
public record PurgeRule(long budgetBytes, long snapshotBytesMax, long logBytesMax) {

    public static final Duration HISTORY = Duration.ofDays(1);

    public static final long BUDGET_BYTES_MAX = 1L << 30;

    public PurgeRule(long budgetBytes) {
        this(budgetBytes, budgetBytes, budgetBytes);
    }

    /** Returns the rule for snapshots and logs on separate file systems of these sizes. */
    public static PurgeRule forVolumes(long snapshotVolumeBytes, long logVolumeBytes) {
        long snapshots = forVolume(snapshotVolumeBytes).budgetBytes;
        long logs = forVolume(logVolumeBytes).budgetBytes;
        return new PurgeRule(Math.min(BUDGET_BYTES_MAX, snapshots + logs), snapshots, logs);
    }

    /** Returns the rule for snapshots and logs on one file system. {@code totalBytes} is its size, or 0 if that is unknown. */
    public static PurgeRule forVolume(long totalBytes) {
        return new PurgeRule(totalBytes == 0 ? BUDGET_BYTES_MAX : Math.min(BUDGET_BYTES_MAX, totalBytes / 2));
    }

    /** Returns the size limit of a log file. The three snapshots that are always retained need four such files. */
    public long logFileBytes() {
        return logBytesMax / 8;
    }

    /** True if a purge should run. The threshold is 7/8 of a limit, because another log file is written before the next purge. */
    boolean triggers(long snapshotBytes, long logBytes) {
        return fullness(snapshotBytes, logBytes) > 0.875;
    }

    /** True if a purge has removed enough. The target is 3/4 of each limit, so that not every small snapshot triggers another purge. */
    boolean meetsTarget(long snapshotBytes, long logBytes) {
        return fullness(snapshotBytes, logBytes) <= 0.75;
    }

    private double fullness(long snapshotBytes, long logBytes) {
        return Math.max(
                (snapshotBytes + logBytes) / (double) budgetBytes,
                Math.max(snapshotBytes / (double) snapshotBytesMax, logBytes / (double) logBytesMax));
    }
}
