package io.paddock.server.storage.snapshot;

import java.util.Random;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the log is rolled and when a snapshot is taken (storage, section 8; decision 0037).
 *
 * <p>There are two limits on log growth: a record count ({@code snapCount}) and a size. The schedule makes a decision each time the log has
 * grown by a random amount between half and all of either limit. If the operator has set that limit explicitly, a snapshot is then due.
 * Otherwise a snapshot is due only if the log written since the last snapshot has reached a random fraction (the <em>share</em>) of the
 * snapshot's size. The random amounts keep the servers of an ensemble from taking their snapshots together.
 *
 * <p>An external purge script may keep only the newest {@link #LOGS_KEPT} logs. So the schedule rolls the log only for a snapshot. If other
 * causes create that many logs, the schedule also takes a snapshot, and no further log begins before that snapshot is complete.
 *
 * <p>The tree of a server without a leader may contain uncommitted transactions, so a due snapshot waits until there is a leader.
 * Thread-safe.
 */
public final class SnapshotSchedule {

    /**
     * The configuration.
     *
     * @param snapCount records between two decisions; less than 2 counts as 2
     * @param snapSizeBytes bytes between two decisions; 0 or less for no limit
     * @param countIsSet whether the operator has set {@code snapCount}, which then triggers a snapshot regardless of its cost
     * @param sizeIsSet whether the operator has set {@code snapSizeBytes}, with the same effect
     * @param standalone true for a standalone server, which takes a snapshot after every start that has replayed transactions
     * @param largeBytes a snapshot above this size counts as large, and is postponed during starts and failovers
     * @param settleMs a large snapshot waits for between half and all of this time after the server begins to serve
     */
    public record Options(
            int snapCount,
            long snapSizeBytes,
            boolean countIsSet,
            boolean sizeIsSet,
            boolean standalone,
            long largeBytes,
            long settleMs) {

        public static final long LARGE_BYTES = 32 << 20;
        public static final long SETTLE_MS = 60_000;

        /** Returns options for a server of an ensemble that takes a snapshot after at most {@code snapCount} transactions. */
        public static Options every(int snapCount) {
            return new Options(snapCount, 0, true, false, false, LARGE_BYTES, SETTLE_MS);
        }

        /** Shortens the log files, so that a purge can keep up with large writes. A limit that the operator has set takes precedence. */
        public Options withLogFilesUpTo(long bytes) {
            long limit = snapSizeBytes > 0 ? Math.min(snapSizeBytes, bytes) : bytes;
            return countIsSet || sizeIsSet
                    ? this
                    : new Options(snapCount, limit, false, false, standalone, largeBytes, settleMs);
        }
    }

    /** Purge scripts keep at least this many of the newest logs, whether or not a snapshot covers the older ones. */
    public static final int LOGS_KEPT = 3;

    /** The argument of {@link #onNeededFiles} if the files require no snapshot. */
    public static final long NO_SNAPSHOT = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSchedule.class);

    /** The minimum ratio of log size to snapshot size. It limits snapshot writes to 9 times the log writes. */
    private static final double SHARE_MIN = 1.0 / 9;

    /**
     * The maximum ratio of log size to snapshot size. Small writes to random znodes replay about 4 times slower per byte than a snapshot
     * loads, so a log of this size replays a little faster than the snapshot loads.
     */
    private static final double SHARE_MAX = 1.0 / 5;

    private static final long RETRY_MS_MIN = 10_000;
    private static final long RETRY_MS_MAX = 3_600_000;
    private static final long UNSET = Long.MAX_VALUE;

    private final Options options;
    private final long snapCount;
    private final Random random;
    private final BooleanSupplier requestSnapshot;

    /** Random numbers from 0 to 1, which place the current limits between half and all of their maximum. */
    private double recordsRandom;

    private double bytesRandom;
    /**
     * A random number from 0 to 1, which places the share between {@link #SHARE_MIN} and {@link #SHARE_MAX}. It is chosen once per
     * snapshot. If it were chosen again at each decision, a low number would soon come up, and every server would take its snapshots near
     * the minimum.
     */
    private double shareRandom;

    private long snapshotBytes;
    private long appendedBytes;
    /** The value of {@link #appendedBytes} when the last snapshot began; negative if recovery has replayed a log. */
    private long coveredBytes;

    /** Whether the last snapshot has failed, and its retry is not due yet. */
    private boolean failed;

    private long retryAtMs = UNSET;
    /** Doubles with each failure in a row, because an attempt can take minutes. */
    private long retryDelayMs = RETRY_MS_MIN;

    /** True while the tree contains only committed transactions. */
    private boolean onlyCommitted;
    /** Whether the server has been serving clients for long enough to take a large snapshot. */
    private boolean settled;

    private long settledAtMs = UNSET;
    private boolean pending;
    /** Whether the last batch has reached a limit that the operator has set. */
    private boolean demanded;
    /** True if the log has transactions that no started snapshot covers. */
    private boolean hasUncoveredTxns;
    /** True if there have been writes, but less than half of the amount that makes the next snapshot due. */
    private boolean farFromNextSnapshot;

    /**
     * The last zxid that the tree has applied. The initial value ensures that no snapshot is delayed before the first call of
     * {@link #onApplied}.
     */
    private long appliedZxid = Long.MAX_VALUE;

    /**
     * The last zxid of the most recently rolled log. A snapshot waits until the tree has applied it, so that the next start does not need
     * that log.
     */
    private long rolledZxid;

    // The values of the last call of onNeededFiles.
    private int neededLogs;
    private long wantedZxid = NO_SNAPSHOT;
    private boolean filesMissing;

    /** {@code requestSnapshot} starts a snapshot, and returns false if none can be taken now. */
    public SnapshotSchedule(Options options, Random random, BooleanSupplier requestSnapshot) {
        this.options = options;
        this.snapCount = Math.max(2, options.snapCount);
        this.random = random;
        this.requestSnapshot = requestSnapshot;
        draw();
        shareRandom = bytesRandom;
    }

    /** Chooses new random limits for the next decision. */
    private void draw() {
        recordsRandom = random.nextDouble();
        bytesRandom = random.nextDouble();
    }

    private static long upperHalf(long max, double draw) {
        long half = max / 2;
        return half + (long) (draw * (double) half);
    }

    /** Sets the size of an uncompressed snapshot of the present tree. An estimate is enough. */
    public synchronized void onTreeSize(long newSnapshotBytes) {
        snapshotBytes = newSnapshotBytes;
    }

    /**
     * Call once, after recovery and {@link #onTreeSize}.
     *
     * @param replayed the number of replayed log records
     * @param replayedBytes their length in the log
     * @param written whether recovery has written a snapshot of its result
     */
    public synchronized void onRecovered(long replayed, long replayedBytes, boolean written) {
        hasUncoveredTxns = replayed > 0 && !written;
        coveredBytes = written ? 0 : -replayedBytes;
        // Otherwise a server that restarts often, and logs little in between, would never take a snapshot.
        boolean reachesLimit = replayed >= snapCount / 2;
        boolean isSet = (options.countIsSet && reachesLimit)
                || (options.sizeIsSet && options.snapSizeBytes > 0 && replayedBytes >= options.snapSizeBytes / 2);
        boolean byDefault = options.standalone || (isLarge() ? !options.countIsSet && reachesShare(1) : reachesLimit);
        demanded = hasUncoveredTxns && isSet;
        pending = hasUncoveredTxns && (isSet || byDefault);
    }

    /**
     * Called when this server becomes the leader. Operators restart an idle ensemble to get a complete snapshot, because ZooKeeper's new
     * leader writes one. A large snapshot is too expensive for a failover, so a leader takes one only if it has logged nothing since its
     * start.
     */
    public synchronized void onLeading() {
        pending |= hasUncoveredTxns && (!isLarge() || appendedBytes == 0);
    }

    /** Called when a snapshot from a leader or an operator has replaced the history. */
    public synchronized void onReplaced() {
        coveredBytes = appendedBytes;
        rolledZxid = 0;
        pending &= !isLarge();
        onFinished(true);
    }

    /** Called when a requested snapshot has finished. A failed snapshot is retried, even if the log does not grow. */
    public synchronized void onFinished(boolean written) {
        failed = !written;
        hasUncoveredTxns |= failed;
        retryAtMs = UNSET;
        if (written) {
            retryDelayMs = RETRY_MS_MIN;
        }
    }

    /**
     * Reports the files that the next start needs. Call after each change.
     *
     * @param logs the number of needed logs
     * @param snapshotZxid a snapshot is urgent as soon as the tree has reached this zxid; or {@link #NO_SNAPSHOT}
     * @param missing whether one of the files has vanished
     */
    public synchronized void onNeededFiles(int logs, long snapshotZxid, boolean missing) {
        boolean vanished = missing && !filesMissing;
        neededLogs = logs;
        wantedZxid = snapshotZxid;
        filesMissing = missing;
        if (vanished) {
            retryNow();
        }
    }

    /** Cancels the retry delay after a failed snapshot. */
    public synchronized void retryNow() {
        pending |= failed;
        failed = false;
        retryAtMs = UNSET;
        takeIfPending();
    }

    /** True if a needed snapshot can start now or is in progress. False while the schedule waits for a leader or for a retry. */
    public synchronized boolean canProgress() {
        return onlyCommitted && !failed;
    }

    /** Reports the last zxid that the tree has applied. Call after recovery, and whenever the tree has changed. */
    public synchronized void onApplied(long zxid) {
        appliedZxid = zxid;
        takeIfPending();
    }

    /** Reports that the tree contains only committed transactions. Call whenever that is true: the call is cheap if no snapshot is pending. */
    public synchronized void onAgreed() {
        onlyCommitted = true;
        takeIfPending();
    }

    /** Called when the server loses its leader or stops. */
    public synchronized void onAgreementLost() {
        onlyCommitted = false;
        rolledZxid = 0; // The next leader may truncate the log.
        settled = false;
        settledAtMs = UNSET;
    }

    public synchronized boolean isAgreed() {
        return onlyCommitted;
    }

    /**
     * The log thread calls this after each batch, and about once a second while it is idle.
     *
     * @param nowAppendedBytes the length of all records that this process has logged
     */
    public synchronized void step(long nowMs, long nowAppendedBytes) {
        appendedBytes = nowAppendedBytes;
        if (failed && retryAtMs == UNSET) {
            retryAtMs = nowMs + (filesMissing ? RETRY_MS_MIN : retryDelayMs);
            retryDelayMs = Math.min(RETRY_MS_MAX, 2 * retryDelayMs);
        } else if (nowMs >= retryAtMs) {
            failed = false;
            retryAtMs = UNSET;
            pending = true;
        }
        if (onlyCommitted && !settled) {
            settledAtMs = Math.min(settledAtMs, nowMs + upperHalf(options.settleMs, shareRandom));
            settled = nowMs >= settledAtMs;
        }
        takeIfPending();
    }

    /**
     * Starts a pending snapshot if possible. If {@link #onNeededFiles} has asked for a snapshot, the request is repeated until a snapshot
     * includes the required zxid. A repeated request makes a snapshot that is already in progress run unthrottled.
     */
    private void takeIfPending() {
        boolean filesNeedSnapshot = wantedZxid != NO_SNAPSHOT && appliedZxid >= wantedZxid;
        if ((pending && mayTake()) || (filesNeedSnapshot && canProgress())) {
            tryTake();
        }
    }

    /**
     * True if a snapshot may start now. A large snapshot is normally postponed after a start or a failover, but only until the log is as
     * large as the snapshot, because a server that keeps losing its leader must still take snapshots.
     */
    private boolean mayTake() {
        return onlyCommitted
                && appliedZxid >= rolledZxid
                && (settled || demanded || !isLarge() || uncoveredBytes() >= snapshotBytes);
    }

    private boolean tryTake() {
        if (!requestSnapshot.getAsBoolean()) {
            return false;
        }
        pending = false;
        demanded = false;
        hasUncoveredTxns = false;
        coveredBytes = appendedBytes;
        shareRandom = bytesRandom;
        return true;
    }

    /**
     * True if the records and bytes since the last call of {@link #onRolled} have reached a limit. If so, call {@link #tryEndFile} and then
     * {@link #onRolled}.
     */
    public synchronized boolean isDue(long records, long bytes) {
        hasUncoveredTxns = true;
        farFromNextSnapshot =
                !exceedsSetLimit(2 * records, 2 * bytes) && !(exceeds(2 * records, 2 * bytes) && reachesShare(2));
        demanded |= exceedsSetLimit(records, bytes);
        return exceeds(records, bytes);
    }

    /**
     * Returns true if the current log file should end after that zxid. Otherwise the file grows until a later snapshot. A restart creates
     * another log file, so the schedule normally stays one file below {@link #LOGS_KEPT}. It uses that last file only if the snapshot is
     * small and can begin now.
     */
    public synchronized boolean tryEndFile(long lastZxid) {
        int logsMax = onlyCommitted && !failed && !isLarge() ? LOGS_KEPT : LOGS_KEPT - 1;
        if (!isSnapshotDue() || neededLogs >= logsMax) {
            return false;
        }
        rolledZxid = onlyCommitted ? lastZxid : 0;
        return true;
    }

    private boolean isSnapshotDue() {
        return demanded || reachesShare(1);
    }

    /** Restarts the count toward the next limit, whether or not a new file begins. Starts a snapshot if one is due. */
    public synchronized void onRolled() {
        draw();
        if (!isSnapshotDue()) {
            return;
        }
        // Enable throttling now. The next batch would enable it too, but must first wait for a new log file, and until
        // then the snapshot would run unthrottled.
        farFromNextSnapshot = true;
        if (!mayTake()) {
            pending = true;
        } else if (!tryTake() && demanded) {
            LOG.warn("Too busy to snap, skipping");
        }
    }

    /**
     * True if a snapshot should be throttled in favor of the log. That requires that there are writes, that the next snapshot is far off,
     * and that no new leader or shutdown is waiting for the files.
     */
    public synchronized boolean hasTime() {
        return onlyCommitted && farFromNextSnapshot;
    }

    private boolean isLarge() {
        return snapshotBytes > options.largeBytes;
    }

    private long uncoveredBytes() {
        return appendedBytes - coveredBytes;
    }

    /** True if the log since the last snapshot, multiplied by {@code factor}, is large enough to justify a snapshot. */
    private boolean reachesShare(int factor) {
        double share = SHARE_MIN + shareRandom * (SHARE_MAX - SHARE_MIN);
        return factor * uncoveredBytes() >= (long) (share * (double) snapshotBytes);
    }

    private boolean exceeds(long records, long bytes) {
        return exceedsCount(records) || exceedsSize(bytes);
    }

    private boolean exceedsSetLimit(long records, long bytes) {
        return (options.countIsSet && exceedsCount(records)) || (options.sizeIsSet && exceedsSize(bytes));
    }

    private boolean exceedsCount(long records) {
        return records > upperHalf(snapCount, recordsRandom);
    }

    private boolean exceedsSize(long bytes) {
        return options.snapSizeBytes > 0 && bytes > upperHalf(options.snapSizeBytes, bytesRandom);
    }
}
