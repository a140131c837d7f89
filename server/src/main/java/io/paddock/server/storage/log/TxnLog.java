package io.paddock.server.storage.log;

import io.paddock.common.Zxid;
import io.paddock.server.storage.io.Disk;
import io.paddock.server.storage.io.DiskFile;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.io.UncachedFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transaction log, for appending. Records wait in memory until {@link #force}, which writes all of them at once and
 * returns when they are on disk. Nothing behind {@link #forcedZxid} may be acknowledged.
 *
 * <p>Why a forced record is found again (the reader's half is in {@link TxnLogReader}):
 *
 * <ol>
 *   <li>A file begins with a header and real zeros, forced together with its name before the first record. So no record
 *       lies in a file without a name or behind a missing header.
 *   <li>Zeros are written, not reserved, a step ahead of the records. So a force changes no metadata except once per
 *       step, and what lies behind the last record reads as zeros. While batches are large the file ends with what was written instead.
 *   <li>A file that holds a record is never opened for writing again after a roll or a restart.
 *   <li>After any failure this object refuses everything. A second force of the same file would prove nothing.
 * </ol>
 *
 * <p>Owned by the log thread.
 */
public final class TxnLog implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(TxnLog.class);

    /** Zeros are written in steps of this size: large enough to be rare, small enough not to be felt. */
    static final int PREALLOCATION_STEP_BYTES = 256 << 10;

    /** A batch that outgrows this is written before it is forced. */
    static final int BUFFER_BYTES_MAX = 4 << 20;

    /** Zeros double what is written. From batches of this size on that costs more than a force that changes the size. */
    static final int LARGE_BATCH_BYTES = 96 << 10;

    private final Disk disk;
    private final Path directory;
    private final TxnLogOptions options;
    private final TxnLogListener listener;
    private final LongSupplier nanoClock;
    private final int zeroStep;
    private final ByteBuffer zeros;

    /** Records that are not written yet. */
    private final LogBuffer buffer = new LogBuffer();

    private DiskFile file;
    private Path path;

    /** Whether the disk was asked to write this file past the cache; it may not have such a way. */
    private boolean askedUncached;

    /** Where the next write goes: the end of what is written. */
    private long written;

    /** What the {@link ForcedMark} says of this file. */
    private long marked;

    /** The size of the file: records and zeros. */
    private long allocated;

    /** The next record with a higher zxid opens a new file. */
    private boolean rollPending;

    /** Highest zxid that was appended. Never goes back. */
    private long lastZxid;

    /** Highest zxid that is on disk. Never goes back, never ahead of {@link #lastZxid}. */
    private long forcedZxid;

    /** A moving average, which a single batch does not make large. */
    private long usualBatchBytes;

    private long quickestForceNanos = Long.MAX_VALUE;
    private long unforcedRecords;
    private long records;
    private long bytesOfClosedFiles;
    private StorageFailure failure;

    /** @param lastZxid the end of the history on disk, as {@code Recovery} found it */
    public TxnLog(Disk disk, Path directory, long lastZxid, TxnLogOptions options, TxnLogListener listener) {
        this(disk, directory, lastZxid, options, listener, System::nanoTime);
    }

    TxnLog(
            Disk disk,
            Path directory,
            long lastZxid,
            TxnLogOptions options,
            TxnLogListener listener,
            LongSupplier nanoClock) {
        this.disk = disk;
        this.directory = directory;
        this.lastZxid = lastZxid;
        this.forcedZxid = lastZxid;
        this.options = options;
        this.listener = listener;
        this.nanoClock = nanoClock;
        this.zeroStep = (int) Math.max(0, Math.min(PREALLOCATION_STEP_BYTES, options.preAllocBytes()));
        this.zeros = ByteBuffer.allocateDirect(zeroStep);
    }

    /**
     * Takes a record into the current batch. It is neither written nor durable yet.
     *
     * @param payload the encoded transaction; not kept
     */
    public void append(long zxid, byte[] payload) {
        append(zxid, payload, payload.length);
    }

    /** The same, where the transaction is the first so many bytes of the array. */
    public void append(long zxid, byte[] payload, int length) {
        needSound();
        if (zxid < lastZxid) {
            throw new IllegalArgumentException("transaction " + Zxid.toHex(zxid) + " was to be logged after "
                    + Zxid.toHex(lastZxid) + ": zxids in the log must increase");
        }
        try {
            if (file == null || rollPending && zxid > lastZxid) {
                force(); // A repetition of the last zxid may have come after the roll.
                open(zxid);
            }
            passCacheIfBusy();
            if (buffer.size() > 0 && buffer.bytesWith(length) > BUFFER_BYTES_MAX) {
                write();
            }
        } catch (IOException e) {
            throw fail("write", e);
        }
        buffer.add(payload, length);
        lastZxid = zxid;
        records++;
        unforcedRecords++;
    }

    /** Returns when all that was appended is on disk. Does nothing if nothing was appended since the last call. */
    public void force() {
        needSound();
        if (unforcedRecords == 0) {
            return;
        }
        try {
            long writeNanos = nanoClock.getAsLong();
            write();
            long startNanos =
                    file instanceof UncachedFile ? writeNanos : nanoClock.getAsLong(); // Its writes wait for the disk.
            if (options.forceSync()) {
                file.force();
            }
            long tookNanos = options.forceSync() ? nanoClock.getAsLong() - startNanos : 0;
            quickestForceNanos = Math.min(quickestForceNanos, tookNanos);
            forcedZxid = lastZxid;
            listener.forced(unforcedRecords, tookNanos);
            unforcedRecords = 0;
            reportIfSlow(tookNanos / 1_000_000);
        } catch (IOException e) {
            throw fail("fsync", e);
        }
        if (options.forceSync() && written - marked >= ForcedMark.STRIDE_BYTES) {
            marked = written;
            ForcedMark.write(disk, path, written);
        }
        if (options.sizeLimitBytes() > 0 && allocated > options.sizeLimitBytes()) {
            rollPending = true;
        }
    }

    /**
     * Ends the current file, because a snapshot is about to be taken: what was appended is forced, and the next record
     * opens a new file. {@link #recordsSinceRoll} and {@link #bytesSinceRoll} count from here.
     */
    public void roll() {
        force();
        rollPending = true;
        records = 0;
        bytesOfClosedFiles = file == null ? 0 : -allocated;
    }

    /** Records appended since the last {@link #roll}. */
    public long recordsSinceRoll() {
        return records;
    }

    /** Bytes of the files written since the last {@link #roll}, zeros behind the records included. */
    public long bytesSinceRoll() {
        return file == null ? 0 : bytesOfClosedFiles + allocated;
    }

    /** Whether batches are so large, and the disk so quick, that they are to be written past the cache of the system. */
    public boolean wantsUncached() {
        return options.uncached()
                && options.forceSync()
                && usualBatchBytes >= UncachedFile.BYTES_MIN
                && quickestForceNanos <= options.quickForceNanos();
    }

    /** Highest zxid that was appended, durable or not. */
    public long lastZxid() {
        return lastZxid;
    }

    /** Highest zxid that is on disk. */
    public long forcedZxid() {
        return forcedZxid;
    }

    /** Forces what was appended, unless writing failed before, and closes the file. */
    @Override
    public void close() {
        try {
            if (failure == null) {
                force();
            }
        } finally {
            closeFile();
        }
    }

    private void open(long zxid) throws IOException {
        LogFile log = LogFile.in(directory, zxid);
        if (file != null) {
            bytesOfClosedFiles += allocated;
            closeFile();
        }
        path = log.path();
        removeHollow(log);
        ForcedMark.remove(disk, directory);
        marked = 0;
        listener.creating(zxid);
        LOG.info("Creating new log file: {}", path.getFileName());
        file = disk.create(path);
        askedUncached = false;
        file.write(0, LogFormat.header());
        written = LogFormat.HEADER_BYTES;
        allocated = LogFormat.HEADER_BYTES;
        buffer.beginAt(written);
        extend();
        if (options.forceSync()) {
            file.force();
            disk.forceDirectory(directory);
        }
        rollPending = false;
        listener.created(path);
    }

    /** Not only at a roll: with long records that may be gigabytes away. */
    private void passCacheIfBusy() throws IOException {
        if (!askedUncached && wantsUncached()) {
            askedUncached = true;
            file = disk.uncached(path, file);
            if (file instanceof UncachedFile) {
                buffer.expectUncached();
            }
        }
    }

    /** A file of this name may be left from a start that ended before its first record. */
    private void removeHollow(LogFile log) throws IOException {
        if (!disk.exists(log.path())) {
            return;
        }
        try (LogFileReader reader = new LogFileReader(disk, log, Long.MAX_VALUE)) {
            if (reader.next() || reader.findRecordBehindEnd(log.zxid() - 1) != null) {
                throw new StorageFailure(
                        "The transaction log " + log.path()
                                + " already contains records, but the server needs to create it for transaction "
                                + Zxid.toHex(log.zxid()) + ".\n"
                                + "  This server stopped rather than overwrite them.\n"
                                + "  Another server may be using this directory, or the file was copied here. Back up"
                                + " the directory, then find out where the file came from.",
                        null);
            }
        }
        disk.delete(log.path());
    }

    private void write() throws IOException {
        int count = buffer.writeTo(file, written);
        written += count;
        allocated = Math.max(allocated, written);
        usualBatchBytes += (Math.min(count, 4 * LARGE_BATCH_BYTES) - usualBatchBytes) / 8;
        if (usualBatchBytes < LARGE_BATCH_BYTES && allocated - written < zeroStep / 4) {
            extend();
        }
    }

    private void extend() throws IOException {
        if (zeroStep > 0) {
            file.write(allocated, zeros.clear());
            allocated += zeroStep;
        }
    }

    private void reportIfSlow(long tookMs) {
        if (tookMs > options.slowForceMs()) {
            listener.slowForce(path, tookMs, allocated);
        }
    }

    private void closeFile() {
        if (file != null) {
            try {
                file.close();
            } catch (IOException e) {
                LOG.warn(
                        "Closing {} failed: {}. All acknowledged transactions were already fsynced.",
                        path,
                        e.toString());
            }
            file = null;
        }
    }

    private void needSound() {
        if (failure != null) {
            throw failure;
        }
    }

    private StorageFailure fail(String what, IOException cause) {
        failure = new StorageFailure(
                "The transaction log " + path + " cannot be used any more: " + what + " failed: "
                        + cause.getMessage()
                        + ".\n  Transactions up to " + Zxid.toHex(forcedZxid)
                        + " are on disk. This server did not acknowledge later transactions.\n"
                        + "  This server stops. Check whether the disk is full or failing (" + directory
                        + "), then restart the server.",
                cause);
        return failure;
    }
}
