package io.paddock.server.storage.recovery;

import java.time.Duration;

/**
 * What autopurge keeps by default, beyond {@code autopurge.snapRetainCount} snapshots: the history of one day, while it fits into a budget.
 *
 * @param budgetBytes the most that snapshots and logs should take together
 */
public record PurgeRule(long budgetBytes) {

    public static final Duration HISTORY = Duration.ofDays(1);

    public static final long BUDGET_BYTES_MAX = 1L << 30;

    /** Takes the size of the log's file system, or 0 if that is unknown. */
    public static PurgeRule forVolume(long totalBytes) {
        return new PurgeRule(totalBytes == 0 ? BUDGET_BYTES_MAX : Math.min(BUDGET_BYTES_MAX, totalBytes / 2));
    }

    /** The longest log file. The three snapshots that always stay need four such files. */
    public long logFileBytes() {
        return budgetBytes / 8;
    }

    /** A purge begins above this size, because another log file is written before the next purge. */
    long triggerBytes() {
        return budgetBytes - logFileBytes();
    }

    /** A purge goes down to this size, so that small snapshots do not cause one each. */
    long targetBytes() {
        return budgetBytes / 4 * 3;
    }
}
