package io.paddock.server.storage.space;

import io.paddock.server.space.SizeText;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.ReserveFile;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.storage.snapshot.SnapshotGuard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Tracks the file systems of the snapshot and log directories, and the space that the current tree needs on them. Prevents snapshots from
 * using up the space that the log needs.
 *
 * <p>The <em>reserve</em> and the <em>margin</em> are amounts of free space that {@link DiskLimits} defines. The {@link ReserveFile} is a
 * separate thing: a file that occupies space, which the server releases when the disk is full. A <em>compaction</em> is a snapshot that is
 * followed at once by a purge (see {@link SpaceReclaimer}).
 *
 * <p>Any thread may use it. Each volatile field has one writer at a time.
 */
public final class DiskSpace implements SnapshotGuard {

    /** The space that a start or an epoch change needs, plus enough for a few hundred sessions. */
    static final long MINIMUM_BYTES = 32 << 10;

    /**
     * The space that the log leaves free, so that the server can restart. It is 50% above {@link #MINIMUM_BYTES}, to allow for partly used
     * blocks. A snapshot may leave as little as that minimum.
     */
    static final long RESTART_BYTES = MINIMUM_BYTES + MINIMUM_BYTES / 2;

    /** The size of the reserve file on a disk with plenty of space. */
    private static final long SMALL_FILE_BYTES = 1 << 20;

    /** If the free space exceeds the reserve by less than this, the reserve file grows to the size of the margin. */
    private static final long PLENTY_BYTES = 1 << 30;

    /** The file system that holds a data directory. */
    public record FileSystem(Path directory, ReserveFile reserveFile) {}

    private final Disk disk;
    private final long configuredBytes;
    private final boolean enforced;
    private final boolean compresses;
    private final FileSystem data;
    private final FileSystem log;

    private final LogBudget budget = new LogBudget();

    private volatile TreeSize tree = new TreeSize(0, 0);

    /** A snapshot file's size divided by the estimate. The initial value is a guess for a server without a snapshot. */
    private volatile double compressionRatio;

    private volatile long newestSnapshotBytes;

    /** True if a purge follows each snapshot at once. The snapshot may then borrow the space that is reserved for deletes. */
    private volatile boolean compacting;

    // The sizes of the snapshot that is being written. During a compaction, writtenBytes is not reset until the purge
    // has finished.
    private volatile long expectedBytes;
    private volatile long writtenBytes;
    private long uncompressedBytes;
    private long abortBelowBytes;

    /** The directories must exist. {@code configuredBytes} is the value of diskReserveBytes. */
    public DiskSpace(Disk disk, DataDirs directories, long configuredBytes, boolean compresses) {
        this.disk = disk;
        this.configuredBytes = configuredBytes;
        this.compresses = compresses;
        this.compressionRatio = compresses ? 0.25 : 1;
        this.log = new FileSystem(directories.logs(), new ReserveFile(disk, directories.logs()));
        this.data = disk.isSameFileSystem(directories.snapshots(), directories.logs())
                ? log
                : new FileSystem(directories.snapshots(), new ReserveFile(disk, directories.snapshots()));
        this.enforced = configuredBytes != DiskLimits.NO_RESERVE && totalBytes(data) > 0 && totalBytes(log) > 0;
    }

    /** False if the reserve is disabled, or if a file system does not report its size. */
    boolean isEnforced() {
        return enforced;
    }

    public LogBudget budget() {
        return budget;
    }

    /** Returns the maximum space for a snapshot. Transactions that are queued for the log have priority. */
    long availableForSnapshot() {
        return data.reserveFile.availableBytes() - (isShared() ? budget.queuedBytes() : 0);
    }

    FileSystem data() {
        return data;
    }

    FileSystem log() {
        return log;
    }

    boolean isShared() {
        return data.equals(log);
    }

    List<FileSystem> fileSystems() {
        return isShared() ? List.of(log) : List.of(data, log);
    }

    long totalBytes(FileSystem fileSystem) {
        return disk.totalBytes(fileSystem.directory);
    }

    void onRecovered(TreeSize size, Path snapshotDirectory) throws IOException {
        tree = size;
        List<SnapshotFile> snapshots = SnapshotFile.list(disk, snapshotDirectory);
        if (!snapshots.isEmpty()) {
            onSnapshotFile(disk.size(snapshots.get(0).path()), size.snapshotBytes());
        }
    }

    private void onSnapshotFile(long fileBytes, long estimatedBytes) {
        newestSnapshotBytes = fileBytes;
        if (compresses) {
            compressionRatio = Math.min(1, (double) fileBytes / estimatedBytes);
        }
    }

    public void onTreeSize(TreeSize size) {
        tree = size;
    }

    /** Returns the expected size of a snapshot file of the current tree. */
    long snapshotBytes() {
        return fileBytesOf(tree.snapshotBytes());
    }

    long fileBytesOf(long uncompressed) {
        return (long) (compressionRatio * (double) uncompressed);
    }

    DiskLimits limits(FileSystem fileSystem) {
        long snapshot = fileSystem.equals(data) ? snapshotBytes() : 0;
        if (!isShared()) {
            // The next snapshot must fit in addition to this one. On a shared file system, purging the log frees that
            // space.
            snapshot += Math.max(0, snapshot - newestSnapshotBytes);
        }
        return DiskLimits.of(
                enforced ? configuredBytes : DiskLimits.NO_RESERVE,
                totalBytes(fileSystem),
                snapshot,
                fileSystem.equals(log) ? tree.deleteBytes() : 0);
    }

    boolean isCritical(FileSystem fileSystem) {
        return limits(fileSystem).isCritical(fileSystem.reserveFile.freeBytes());
    }

    /**
     * Whether a snapshot as large as this server's tree fits twice: as an uncompressed temporary file (the spool) during a transfer from
     * the leader, and as the final file.
     */
    boolean spoolFits() {
        return !enforced || tree.snapshotBytes() + snapshotBytes() < availableForSnapshot() - RESTART_BYTES;
    }

    /** Returns the space that the snapshot in progress has used. It is taken from the reserve, which includes space for a snapshot. */
    long borrowedBytes(FileSystem fileSystem) {
        return fileSystem.equals(data) ? writtenBytes : 0;
    }

    /** Returns the space that the snapshot in progress is still expected to use. */
    long promisedBytes(FileSystem fileSystem) {
        return fileSystem.equals(data) ? Math.max(0, expectedBytes - writtenBytes) : 0;
    }

    /** Returns the space that a learner's log must leave free, so that the learner can later receive a snapshot of a smaller tree. */
    long rejoinBytes() {
        return RESTART_BYTES + Math.max(0, log.reserveFile.peakBytes() - MINIMUM_BYTES) / 2;
    }

    /** Frees space for a small file, such as the lock file or an epoch file. */
    public void releaseForSmallFiles() {
        fileSystems().forEach(fileSystem -> fileSystem.reserveFile.releaseFor(MINIMUM_BYTES));
    }

    /** Returns the size to which the reserve file should grow now. The result is 0 while the space is needed for other things. */
    private long reserveFileTarget(FileSystem fileSystem, long freeBytes) {
        DiskLimits limits = limits(fileSystem);
        long spare = freeBytes - limits.reserveBytes();
        long target = spare < PLENTY_BYTES ? limits.marginBytes() : Math.min(limits.marginBytes(), SMALL_FILE_BYTES);
        return enforced && spare + fileSystem.reserveFile.bytes() >= target + limits.marginBytes() ? target : 0;
    }

    boolean lacksReserveFile(FileSystem fileSystem, long freeBytes) {
        return fileSystem.reserveFile.bytes() < reserveFileTarget(fileSystem, freeBytes);
    }

    public void growReserveFiles(long bytesMax) {
        for (FileSystem fileSystem : fileSystems()) {
            ReserveFile file = fileSystem.reserveFile;
            file.growTo(Math.min(bytesMax, reserveFileTarget(fileSystem, file.freeBytes())));
        }
    }

    /** Creates the reserve files at their small size, which does not delay the start. Removes them if the reserve is disabled. */
    void prepareReserveFiles() {
        if (enforced) {
            growReserveFiles(SMALL_FILE_BYTES);
        } else {
            fileSystems().forEach(fileSystem -> fileSystem.reserveFile.delete());
        }
    }

    void beginCompaction() {
        compacting = true;
    }

    void endCompaction() {
        compacting = false;
        if (expectedBytes == 0) {
            writtenBytes = 0;
        }
    }

    /** Returns how much of the available space a snapshot must leave free. */
    private long bytesToLeave(long availableBytes, boolean purgeFollows) {
        DiskLimits limits = limits(data);
        if (snapshotBytes() <= availableBytes / 8) {
            return Math.max(
                    purgeFollows ? MINIMUM_BYTES : RESTART_BYTES, Math.min(limits.floorBytes(), availableBytes / 2));
        } else if (!isShared()) {
            return RESTART_BYTES;
        }
        return purgeFollows
                ? rejoinBytes() + Math.min(limits.marginBytes() / 2, availableBytes / 8)
                : limits.floorBytes() + data.reserveFile.bytes();
    }

    boolean snapshotFits(boolean purgeFollows) {
        long available = availableForSnapshot();
        return snapshotBytes() <= available - bytesToLeave(available, purgeFollows);
    }

    @Override
    public void beforeSnapshot() throws IOException {
        if (!enforced) {
            return;
        }
        long available = availableForSnapshot();
        long leave = bytesToLeave(available, compacting);
        if (snapshotBytes() > available - leave) {
            throw new IOException("it needs about " + SizeText.of(snapshotBytes()) + ", and only "
                    + SizeText.of(Math.max(0, available - leave)) + " of disk space can be spared");
        }
        abortBelowBytes = Math.max(MINIMUM_BYTES, leave / 2);
        uncompressedBytes = tree.snapshotBytes();
        writtenBytes = 0;
        expectedBytes = snapshotBytes();
        budget.onOtherWrite(isShared() ? expectedBytes : 0);
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the snapshot thread writes it during a snapshot.
    public void beforeWrite(int bytes) throws IOException {
        if (!enforced) {
            return;
        } else if (availableForSnapshot() - bytes < abortBelowBytes) {
            throw new IOException("the remaining disk space is needed for the transaction log");
        }
        data.reserveFile.releaseFor(bytes);
        budget.onOtherWrite(isShared() ? Math.max(0, bytes - promisedBytes(data)) : 0);
        writtenBytes += bytes;
    }

    @Override
    public void afterSnapshot(boolean complete) {
        if (complete && enforced) {
            onSnapshotFile(writtenBytes, uncompressedBytes);
        }
        expectedBytes = 0;
        if (!complete || !compacting) {
            writtenBytes = 0;
        }
    }
}
