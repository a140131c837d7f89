package io.paddock.server.storage.recovery;

import java.time.Duration;

/**
 * What autopurge keeps by default, beyond {@code autopurge.snapRetainCount} snapshots: the history of one day, while it fits into a budget.
 *
 * @param budgetBytes the most that snapshots and logs should take together
 */
public record PurgeRule(long budgetBytes, long snapshotBytesMax, long logBytesMax) {

    public static final Duration HISTORY = Duration.ofDays(1);

    public static final long BUDGET_BYTES_MAX = 1L << 30;

    public PurgeRule(long budgetBytes) {
        this(budgetBytes, budgetBytes, budgetBytes);
    }

    /** For snapshots and logs on separate file systems. Takes their sizes. */
    public static PurgeRule forVolumes(long snapshotVolumeBytes, long logVolumeBytes) {
        long snapshots = forVolume(snapshotVolumeBytes).budgetBytes;
        long logs = forVolume(logVolumeBytes).budgetBytes;
        return new PurgeRule(Math.min(BUDGET_BYTES_MAX, snapshots + logs), snapshots, logs);
    }

    /** Takes the size of the file system that holds both, or 0 if that is unknown. */
    public static PurgeRule forVolume(long totalBytes) {
        return new PurgeRule(totalBytes == 0 ? BUDGET_BYTES_MAX : Math.min(BUDGET_BYTES_MAX, totalBytes / 2));
    }

    /** The longest log file. The three snapshots that always stay need four such files. */
    public long logFileBytes() {
        return logBytesMax / 8;
    }

    /** A purge begins above 7/8 of a limit, because another log file is written before the next purge. */
    boolean triggers(long snapshotBytes, long logBytes) {
        return fullness(snapshotBytes, logBytes) > 0.875;
    }

    /** A purge goes down to 3/4, so that small snapshots do not cause one each. */
    boolean meetsTarget(long snapshotBytes, long logBytes) {
        return fullness(snapshotBytes, logBytes) <= 0.75;
    }

    private double fullness(long snapshotBytes, long logBytes) {
        return Math.max(
                (snapshotBytes + logBytes) / (double) budgetBytes,
                Math.max(snapshotBytes / (double) snapshotBytesMax, logBytes / (double) logBytesMax));
    }
}
