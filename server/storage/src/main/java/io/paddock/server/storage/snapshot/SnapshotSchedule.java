package io.paddock.server.storage.snapshot;

import java.util.Random;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the log is rolled and when a snapshot is taken (storage, section 8; decision 0037).
 *
 * <p>The schedule decides whenever the log has grown by a random amount between half and all of a limit. A snapshot is due if the operator has set that
 * limit, or if the log since the last snapshot has reached a random share of a snapshot's size. The random amounts keep the servers of an ensemble
 * from taking their snapshots together.
 *
 * <p>A purge script may keep only the newest {@link #LOGS_KEPT} logs. So the schedule rolls the log only for a snapshot, and takes a snapshot
 * when logs with other causes have reached that number.
 *
 * <p>A server without a leader may show uncommitted transactions, so a snapshot that becomes due then waits for a leader. Any thread.
 */
public final class SnapshotSchedule {

    /**
     * The configuration.
     *
     * @param snapCount records between two decisions; less than 2 counts as 2
     * @param snapSizeBytes bytes between two decisions; 0 or less for no limit
     * @param countIsSet whether the operator has set {@code snapCount}, which then causes a snapshot whatever it costs
     * @param sizeIsSet the same for {@code snapSizeBytes}
     * @param standalone whether the tree gets a snapshot after every start that has replayed something
     * @param largeBytes a snapshot above this size is kept out of starts and failovers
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

        /** A snapshot for every {@code snapCount} transactions at most, on a server of an ensemble. */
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

    /** For {@link #onNeededFiles}: the files give no reason for a snapshot. */
    public static final long NO_SNAPSHOT = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSchedule.class);

    /** Snapshots write at most 9 times the log. */
    private static final double SHARE_MIN = 1.0 / 9;

    /** Small writes to random znodes replay about 4 times slower per byte than a snapshot loads. So this share replays a little faster than the snapshot loads. */
    private static final double SHARE_MAX = 1.0 / 5;

    private static final long RETRY_MS_MIN = 10_000;
    private static final long RETRY_MS_MAX = 3_600_000;
    private static final long UNSET = Long.MAX_VALUE;

    private final Options options;
    private final long snapCount;
    private final Random random;
    private final BooleanSupplier take;

    /** From 0 to 1: where the present limits lie between half and all of their maximum. */
    private double recordsDraw;

    private double bytesDraw;
    /** Drawn once per snapshot: with a new draw at each roll, every server would end up near the minimum. */
    private double shareDraw;

    private long snapshotBytes;
    private long appendedBytes;
    /** The value of {@link #appendedBytes} when the last snapshot began; negative if recovery has replayed a log. */
    private long coveredBytes;

    /** Whether the last snapshot has failed, and its retry is not due yet. */
    private boolean failed;

    private long retryAtMs = UNSET;
    /** Doubles with each failure in a row, because an attempt can take minutes. */
    private long retryDelayMs = RETRY_MS_MIN;

    private boolean agreed;
    /** Whether the server has served for long enough to take a large snapshot. */
    private boolean settled;

    private long settledAtMs = UNSET;
    private boolean owed;
    /** Whether the last batch has reached a limit that the operator has set. */
    private boolean demanded;
    /** The log has transactions for which no snapshot has been begun. */
    private boolean unsaved;
    /** There have been writes, but less than half of what makes the next snapshot due. */
    private boolean early;

    /** Nothing waits for the tree before the first report. */
    private long appliedZxid = Long.MAX_VALUE;

    /** The end of the file that was rolled last. A snapshot waits for it, so that the next start does not need that file. */
    private long rolledZxid;

    // As last reported to onNeededFiles.
    private int neededLogs;
    private long wantedZxid = NO_SNAPSHOT;
    private boolean filesMissing;

    /** {@code take} asks for a snapshot, and returns false if none can be taken now. */
    public SnapshotSchedule(Options options, Random random, BooleanSupplier take) {
        this.options = options;
        this.snapCount = Math.max(2, options.snapCount);
        this.random = random;
        this.take = take;
        draw();
        shareDraw = bytesDraw;
    }

    private void draw() {
        recordsDraw = random.nextDouble();
        bytesDraw = random.nextDouble();
    }

    private static long upperHalf(long most, double draw) {
        long half = most / 2;
        return half + (long) (draw * (double) half);
    }

    /** Sets the size of an uncompressed snapshot of the present tree. An estimate is enough. */
    public synchronized void onTreeSize(long newSnapshotBytes) {
        snapshotBytes = newSnapshotBytes;
    }

    /**
     * Call once, after recovery and {@link #onTreeSize}.
     *
     * @param replayed records of the log
     * @param replayedBytes their length in the log
     * @param written whether recovery has left a snapshot of its result
     */
    public synchronized void onRecovered(long replayed, long replayedBytes, boolean written) {
        unsaved = replayed > 0 && !written;
        coveredBytes = written ? 0 : -replayedBytes;
        // Otherwise a server that restarts often, and logs little in between, would never take a snapshot.
        boolean reachesLimit = replayed >= snapCount / 2;
        boolean isSet = (options.countIsSet && reachesLimit)
                || (options.sizeIsSet && options.snapSizeBytes > 0 && replayedBytes >= options.snapSizeBytes / 2);
        boolean byDefault = options.standalone || (isLarge() ? !options.countIsSet && reachesShare(1) : reachesLimit);
        demanded = unsaved && isSet;
        owed = unsaved && (isSet || byDefault);
    }

    /**
     * Operators restart a quiet ensemble to get a complete snapshot, because ZooKeeper's new leader writes one. A failover is not worth a large one, so
     * only a leader that has logged nothing since its start takes that.
     */
    public synchronized void onLeading() {
        owed |= unsaved && (!isLarge() || appendedBytes == 0);
    }

    /** A snapshot from a leader or an operator has replaced the history. */
    public synchronized void onReplaced() {
        coveredBytes = appendedBytes;
        rolledZxid = 0;
        owed &= !isLarge();
        onFinished(true);
    }

    /** A snapshot that this schedule has asked for has ended. One that was not written is retried, also if the log does not grow. */
    public synchronized void onFinished(boolean written) {
        failed = !written;
        unsaved |= failed;
        retryAtMs = UNSET;
        if (written) {
            retryDelayMs = RETRY_MS_MIN;
        }
    }

    /**
     * Reports the files that the next start needs. Call after each change.
     *
     * @param logs the number of logs among them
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

    /** Ends the delay after a failed snapshot. */
    public synchronized void retryNow() {
        owed |= failed;
        failed = false;
        retryAtMs = UNSET;
        takeIfOwed();
    }

    /** Whether a snapshot is in progress or about to begin, if one is needed. Otherwise a leader or a retry must come first. */
    public synchronized boolean canProgress() {
        return agreed && !failed;
    }

    /** The tree has reached that zxid. Call after recovery, and whenever the tree has changed. */
    public synchronized void onApplied(long zxid) {
        appliedZxid = zxid;
        takeIfOwed();
    }

    /** The tree shows only committed transactions. Call whenever that is so: it costs nothing when nothing is owed. */
    public synchronized void onAgreed() {
        agreed = true;
        takeIfOwed();
    }

    /** The leader is lost, or the server stops. */
    public synchronized void onAgreementLost() {
        agreed = false;
        rolledZxid = 0; // The next leader may truncate the log.
        settled = false;
        settledAtMs = UNSET;
    }

    public synchronized boolean isAgreed() {
        return agreed;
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
            owed = true;
        }
        if (agreed && !settled) {
            settledAtMs = Math.min(settledAtMs, nowMs + upperHalf(options.settleMs, shareDraw));
            settled = nowMs >= settledAtMs;
        }
        takeIfOwed();
    }

    /** The files' request lasts until a snapshot has met it. Repeating it meanwhile makes the snapshot in progress run at full speed. */
    private void takeIfOwed() {
        boolean filesWantOne = wantedZxid != NO_SNAPSHOT && appliedZxid >= wantedZxid;
        if ((owed && mayTake()) || (filesWantOne && canProgress())) {
            tryTake();
        }
    }

    /** A log as long as the snapshot ends the wait: a server that keeps losing its leader must still take snapshots. */
    private boolean mayTake() {
        return agreed
                && appliedZxid >= rolledZxid
                && (settled || demanded || !isLarge() || uncoveredBytes() >= snapshotBytes);
    }

    private boolean tryTake() {
        if (!take.getAsBoolean()) {
            return false;
        }
        owed = false;
        demanded = false;
        unsaved = false;
        coveredBytes = appendedBytes;
        shareDraw = bytesDraw;
        return true;
    }

    /** Whether the log has reached a limit, given what was written since it last did. If so, call {@link #tryEndFile} and then {@link #onRolled}. */
    public synchronized boolean isDue(long records, long bytes) {
        unsaved = true;
        early = !exceedsSetLimit(2 * records, 2 * bytes) && !(exceeds(2 * records, 2 * bytes) && reachesShare(2));
        demanded |= exceedsSetLimit(records, bytes);
        return exceeds(records, bytes);
    }

    /**
     * Returns whether the current log file is to end after that zxid. Otherwise it grows until a later snapshot. One of the kept logs stays free for a
     * restart, unless the snapshot is small and can begin now.
     */
    public synchronized boolean tryEndFile(long lastZxid) {
        int logsMax = agreed && !failed && !isLarge() ? LOGS_KEPT : LOGS_KEPT - 1;
        if (!isSnapshotDue() || neededLogs >= logsMax) {
            return false;
        }
        rolledZxid = agreed ? lastZxid : 0;
        return true;
    }

    private boolean isSnapshotDue() {
        return demanded || reachesShare(1);
    }

    /** The log counts toward its next limit from here on, in a new file or in the same. */
    public synchronized void onRolled() {
        draw();
        if (!isSnapshotDue()) {
            return;
        }
        // Not only with the next batch, which waits for a new file: the snapshot would set out in a hurry.
        early = true;
        if (!mayTake()) {
            owed = true;
        } else if (!tryTake() && demanded) {
            LOG.warn("Too busy to snap, skipping");
        }
    }

    /** Whether a snapshot should give way: there are writes, the next one is far, and no leader or end waits for the files. */
    public synchronized boolean hasTime() {
        return agreed && early;
    }

    private boolean isLarge() {
        return snapshotBytes > options.largeBytes;
    }

    private long uncoveredBytes() {
        return appendedBytes - coveredBytes;
    }

    /** Whether {@code factor} times the log since the last snapshot is worth a snapshot. */
    private boolean reachesShare(int factor) {
        double share = SHARE_MIN + shareDraw * (SHARE_MAX - SHARE_MIN);
        return factor * uncoveredBytes() >= (long) (share * (double) snapshotBytes);
    }

    private boolean exceeds(long records, long bytes) {
        return exceedsCount(records) || exceedsSize(bytes);
    }

    private boolean exceedsSetLimit(long records, long bytes) {
        return (options.countIsSet && exceedsCount(records)) || (options.sizeIsSet && exceedsSize(bytes));
    }

    private boolean exceedsCount(long records) {
        return records > upperHalf(snapCount, recordsDraw);
    }

    private boolean exceedsSize(long bytes) {
        return options.snapSizeBytes > 0 && bytes > upperHalf(options.snapSizeBytes, bytesDraw);
    }
}
