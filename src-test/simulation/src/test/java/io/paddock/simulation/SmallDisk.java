package io.paddock.simulation;

import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.io.ReserveFile;
import io.paddock.server.storage.recovery.PurgeRule;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The file system of a machine whose server runs the disk policy, and the server's settings for it. Outlives the processes. */
final class SmallDisk {

    /** So large that nothing in a run comes near the reserve. */
    private static final long ENLARGED_BYTES = 1L << 40;

    private static final long START_BYTES = 32 << 10;

    private final SimPeer peer;
    private final int retain;
    private long totalBytes;
    private SnapshotSchedule.Options schedule = SnapshotSchedule.Options.every(Integer.MAX_VALUE);
    private PurgeRule rule;
    private long snapshotThreadMs = 3;
    private long logFileBytesMax = -1;
    private boolean mayLackFiles;
    private boolean mayOverflow;
    private Runnable beforeCompaction = () -> {};
    private Runnable duringSnapshot = () -> {};
    private Runnable afterSnapshot = () -> {};
    private long holds;

    /**
     * Call before the server's first start.
     *
     * @param retain {@code autopurge.snapRetainCount}, or 0 without autopurge
     */
    SmallDisk(SimPeer peer, long totalBytes, int retain) {
        this.peer = peer;
        this.totalBytes = totalBytes;
        this.retain = retain;
        peer.storage().use(this);
    }

    private SimDisk disk() {
        return peer.storage().disk();
    }

    long totalBytes() {
        return totalBytes;
    }

    long freeBytes() {
        return disk().freeBytes(SimStorage.DIRECTORY);
    }

    int retain() {
        return retain;
    }

    /** Another program's file grows or shrinks until that much is free, as far as it can. */
    void leaveFree(long bytes) {
        mayOverflow |= bytes < freeBytes();
        disk().foreignFile(Math.max(0, totalBytes - disk().usedBytes() - bytes));
        peer.trace(() -> "has " + freeBytes() + " bytes free beside another program's file");
    }

    void removeForeignFile() {
        disk().foreignFile(0);
    }

    /** An operator ends every shortage. */
    void enlarge() {
        totalBytes = ENLARGED_BYTES;
        disk().fileSystem(totalBytes);
        removeForeignFile();
    }

    /** Whether another program has taken space that the server had counted on, so that a failed write breaks no promise. */
    boolean mayOverflow() {
        return mayOverflow;
    }

    /** A server that has seen enough space for its queued writes and its next start is responsible for that space again (Q11). */
    void onMeasured(long queuedBytes) {
        long availableBytes = freeBytes() + new ReserveFile(disk(), SimStorage.DIRECTORY).bytes();
        if (availableBytes - queuedBytes >= 2 * START_BYTES && !peer.storage().cutsAhead()) {
            mayOverflow = false;
        } else if (availableBytes < START_BYTES && !mayOverflow) {
            throw new Broken("Q11", peer + " has left only " + availableBytes + " bytes for its next start");
        }
    }

    /** Applies from the next start. */
    void snapshotEvery(int transactions) {
        schedule = SnapshotSchedule.Options.every(transactions);
    }

    /** As without a configured snapCount. Applies from the next start. */
    void snapshotByCost(int transactionsPerFile, long largeBytes, long settleMs) {
        schedule = new SnapshotSchedule.Options(transactionsPerFile, 0, false, false, false, largeBytes, settleMs);
    }

    /** As with {@code txnLogSizeLimitInKb}. Applies from the next start. */
    void limitLogFiles(long bytes) {
        logFileBytesMax = bytes;
    }

    long logFileBytesMax() {
        return logFileBytesMax;
    }

    /** Another program deletes a data file, which the server may need. */
    void delete(String name) {
        mayLackFiles = true;
        try {
            disk().delete(SimStorage.DIRECTORY.resolve(name));
            disk().forceDirectory(SimStorage.DIRECTORY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A file that the server needs is missing. */
    void onFileMissing() {
        if (!mayLackFiles) {
            throw new Broken("Q10", peer + " lacks a needed file that no other program has deleted");
        }
    }

    /** As without a configured purge interval. */
    void purgeBy(PurgeRule newRule) {
        rule = newRule;
    }

    /** The shipped schedule and retention. Applies from the next start. */
    void useDefaults() {
        snapshotByCost(100_000, SnapshotSchedule.Options.LARGE_BYTES, SnapshotSchedule.Options.SETTLE_MS);
        purgeBy(PurgeRule.forVolume(totalBytes));
    }

    /** Null if only a low disk causes a purge. */
    PurgeRule rule() {
        return retain == 0 ? null : rule;
    }

    SnapshotSchedule.Options schedule() {
        return rule() == null ? schedule : schedule.withLogFilesUpTo(rule.logFileBytes());
    }

    /** Each task of the snapshot thread takes up to that long. */
    void slowDownSnapshotThread(long ms) {
        snapshotThreadMs = ms;
    }

    long snapshotThreadMs() {
        return snapshotThreadMs;
    }

    // Hooks for faults.

    void beforeCompaction(Runnable action) {
        beforeCompaction = action;
    }

    /** The action runs before each write of a snapshot. */
    void duringSnapshot(Runnable action) {
        duringSnapshot = action;
    }

    void afterSnapshot(Runnable action) {
        afterSnapshot = action;
    }

    void onCompaction() {
        beforeCompaction.run();
    }

    void onSnapshotWrite() {
        duringSnapshot.run();
    }

    void onSnapshotWritten() {
        afterSnapshot.run();
    }

    void onHold() {
        holds++;
    }

    /** How often the policy has held the log. */
    long holds() {
        return holds;
    }
}
