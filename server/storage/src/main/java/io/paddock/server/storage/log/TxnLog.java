package io.paddock.server.storage.log;

import io.paddock.common.Zxid;
import io.paddock.server.storage.BackgroundFsync;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.StorageFailure;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends to the transaction log. When {@link #force} returns, every appended record is durable. The server must not acknowledge a
 * transaction after {@link #forcedZxid}.
 *
 * <p>Recovery finds every fsynced record for these reasons ({@link TxnLogReader} documents the reader's part):
 *
 * <ol>
 *   <li>A file's header and its directory entry are fsynced with its first batch, before that batch is reported as durable.
 *   <li>Records are only appended, in zxid order. Only zeros follow the last record.
 *   <li>A file is fsynced before the next one is created, and is never appended to after that. After a restart or a truncation, the newest
 *       file is appended to only if the listener allows no new file. Its end and its mark are then fsynced first.
 *   <li>After a failed write or fsync, every further append or fsync fails. A second fsync could report success for lost data.
 *   <li>The {@link FsyncMark} (the "mark") records the durable length of the current file. It is written before that file is created, and
 *       never includes bytes that are not fsynced.
 * </ol>
 *
 * <p>So the first batch of a file waits for two fsyncs in a row: the mark, and then the batch. All other fsyncs run in parallel with these
 * two. The mark must be durable first, because without it a torn first batch looks like corruption.
 *
 * <p>Owned by the log thread.
 */
public final class TxnLog implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(TxnLog.class);

    private final Disk disk;
    private final Path directory;
    private final TxnLogOptions options;
    private final TxnLogListener listener;
    private final LogWriter writer;

    private Path path;

    /** Null if no file is open, or if {@code forceSync} is off. */
    private FsyncMarkWriter mark;

    /** The fsync of the current file's directory entry; null after the file's first batch. */
    private BackgroundFsync directoryFsync;

    /** How much of the current file is durable; 0 before its first batch. */
    private long durableBytes;

    /** True if the next record with a higher zxid must start a new file. */
    private boolean rollPending;

    private long lastZxid;
    private long forcedZxid;
    private long unsyncedRecords;
    private long recordsSinceRoll;

    /** Added to the size of the current file, this gives {@link #bytesSinceRoll}. */
    private long bytesOffset;

    private StorageFailure failure;

    /** Continues the history on disk, which ends at {@code lastZxid}. */
    public TxnLog(Disk disk, Path directory, long lastZxid, TxnLogOptions options, TxnLogListener listener) {
        this(disk, directory, lastZxid, options, listener, System::nanoTime);
    }

    /** Like the other constructor, but times fsyncs with this clock. Their duration decides whether direct I/O is used. */
    public TxnLog(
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
        this.writer = new LogWriter(disk, options, listener, nanoClock);
    }

    /** Copies an encoded transaction into the current batch. It is not durable before {@link #force}. */
    public void append(long zxid, byte[] payload) {
        append(zxid, payload, payload.length);
    }

    /** Like {@link #append(long, byte[])}, for a transaction in the first {@code length} bytes of the array. */
    public void append(long zxid, byte[] payload, int length) {
        throwIfFailed();
        if (zxid < lastZxid) {
            throw new IllegalArgumentException("transaction " + Zxid.toHex(zxid) + " was to be logged after "
                    + Zxid.toHex(lastZxid) + ": zxids in the log must increase");
        }
        try {
            if (writer.isOpen() ? rollPending && zxid > lastZxid && listener.allowsNewFile() : !tryReopen()) {
                force(); // Records may have been appended since the roll.
                startFile(zxid, FsyncMark.FirstRecord.of(payload, length));
            }
            if (unsyncedRecords == 0 && zxid > lastZxid) {
                listener.batchBegins(path, writer.writtenBytes(), zxid);
            }
            writer.append(payload, length);
        } catch (IOException e) {
            throw fail("write", e);
        }
        lastZxid = zxid;
        recordsSinceRoll++;
        unsyncedRecords++;
    }

    /** Returns when every appended record is durable. */
    public void force() {
        throwIfFailed();
        if (unsyncedRecords == 0) {
            return;
        }
        long tookNanos;
        try {
            tookNanos = writer.force();
            if (directoryFsync != null) {
                directoryFsync.await();
                directoryFsync = null;
            }
        } catch (IOException e) {
            throw fail("fsync", e);
        }
        forcedZxid = lastZxid;
        durableBytes = writer.writtenBytes();
        if (options.forceSync()) {
            listener.durable(forcedZxid);
        }
        listener.forced(unsyncedRecords, tookNanos);
        unsyncedRecords = 0;
        long tookMs = tookNanos / 1_000_000;
        if (tookMs > options.slowForceMs()) {
            listener.slowForce(tookMs, writer.fileBytes());
        }
        if (options.sizeLimitBytes() > 0 && writer.fileBytes() > options.sizeLimitBytes()) {
            rollPending = true;
        }
    }

    /**
     * Records how much of the log is durable. Call it after each batch, once the batch has been reported as durable, so that no response
     * waits for this write. Returns the milliseconds until an idle log needs another call, or {@link Long#MAX_VALUE}.
     */
    public long updateMark(long nowMs) {
        try {
            return mark == null ? Long.MAX_VALUE : mark.update(durableBytes, nowMs);
        } catch (IOException e) {
            throw fail("writing " + FsyncMark.NAME, e);
        }
    }

    /**
     * Removes the mark from before this server's start, unless a new log file has already replaced it. Recovery keeps that mark if it
     * proves that transactions were lost.
     */
    public void removeRecoveredMark() throws IOException {
        if (path == null) {
            FsyncMark.remove(disk, directory);
        }
    }

    private void syncMark() {
        try {
            if (mark != null && mark.sync(durableBytes)) {
                listener.moved();
            }
        } catch (IOException e) {
            throw fail("writing " + FsyncMark.NAME, e);
        }
    }

    /** Rolls the log before a snapshot: fsyncs the current file, and makes the next record start a new file if the listener allows one. */
    public void roll() {
        force();
        rollPending = true;
        skipRoll();
    }

    /** Restarts {@link #recordsSinceRoll} and {@link #bytesSinceRoll} as a roll does, but lets the current file grow. */
    public void skipRoll() {
        recordsSinceRoll = 0;
        bytesOffset = -writer.fileBytes();
    }

    /** Like {@link #roll}, but also closes the file now, so that a purge can remove it. */
    public void endFile() {
        roll();
        syncMark();
        closeFile();
        listener.ended();
    }

    public long recordsSinceRoll() {
        return recordsSinceRoll;
    }

    /** Returns how much the log has grown since the last {@link #roll}, including preallocated zeros. */
    public long bytesSinceRoll() {
        return bytesOffset + writer.fileBytes();
    }

    /** Returns the highest appended zxid, durable or not. */
    public long lastZxid() {
        return lastZxid;
    }

    /** Returns the highest durable zxid. */
    public long forcedZxid() {
        return forcedZxid;
    }

    /** Fsyncs the appended records, unless the log has failed, and closes the file. */
    @Override
    public void close() {
        try {
            if (failure == null) {
                force();
                syncMark();
            }
        } finally {
            closeFile();
        }
    }

    /** Opens the newest file for appending if the listener allows no new file. Returns false if a new file must begin. */
    private boolean tryReopen() throws IOException {
        LogFile newest = deleteEmptyEnd();
        if (newest == null || listener.allowsNewFile()) {
            return false;
        }
        // A purge deletes a closed file once a snapshot covers it. Such a snapshot also allows a new file.
        listener.reopening(newest.zxid());
        long end = listener.allowsNewFile() ? -1 : LogExtent.endAfter(disk, newest, lastZxid);
        if (end < 0) {
            return false;
        }
        path = newest.path();
        disk.separateFromOtherLinks(path);
        bytesOffset += writer.fileBytes() - end;
        writer.reopen(path, end);
        listener.moved();
        durableBytes = end;
        if (options.forceSync()) {
            listener.extending(FsyncMark.BYTES);
            mark = new FsyncMarkWriter(disk, path, end, FsyncMark.FirstRecord.of(disk, path), () -> {});
            listener.moved();
        } else {
            FsyncMark.remove(disk, directory);
        }
        LOG.info("Appending to log file {} until a snapshot allows a new log file", path.getFileName());
        listener.opened(newest);
        return true;
    }

    /**
     * Deletes the empty files that crashes have left after the last record, because a purge script would keep them in place of needed
     * files. Returns the newest remaining file, or null.
     */
    private LogFile deleteEmptyEnd() throws IOException {
        LogFile newest = LogFile.newest(disk, directory);
        while (newest != null && newest.zxid() > lastZxid && LogExtent.isEmpty(disk, newest)) {
            listener.deletedEmpty(newest);
            disk.delete(newest.path());
            // A reader would skip the later records of a reopened file if the empty file returned.
            disk.forceDirectory(directory);
            listener.moved();
            newest = LogFile.newest(disk, directory);
        }
        return newest;
    }

    private void startFile(long zxid, FsyncMark.FirstRecord first) throws IOException {
        LogFile log = LogFile.in(directory, zxid);
        bytesOffset += writer.fileBytes();
        closeFile();
        path = log.path();
        deleteIfEmpty(log);
        durableBytes = 0;
        if (options.forceSync()) {
            listener.extending(FsyncMark.BYTES);
            mark = new FsyncMarkWriter(disk, path, 0, first, () -> listener.creating(zxid));
        } else {
            FsyncMark.remove(disk, directory);
            listener.creating(zxid);
        }
        listener.moved();
        LOG.info("Creating new log file: {}", path.getFileName());
        writer.create(path);
        listener.opened(log);
        if (options.forceSync()) {
            directoryFsync = disk.startFsync(() -> disk.forceDirectory(directory));
        }
        rollPending = false;
    }

    /** A crash before the first record can leave an empty file with this name. */
    private void deleteIfEmpty(LogFile log) throws IOException {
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

    private void closeFile() {
        FsyncMarkWriter open = mark;
        mark = null;
        if (writer.isOpen()) {
            listener.closed(lastZxid);
        }
        try (open) {
            writer.closeFile();
        } catch (IOException e) {
            LOG.warn("Closing {} failed: {}. All acknowledged transactions were already fsynced.", path, e.toString());
        }
    }

    private void throwIfFailed() {
        if (failure != null) {
            throw failure;
        }
    }

    private StorageFailure fail(String what, IOException cause) {
        failure = new StorageFailure(
                "The transaction log " + (path == null ? directory : path) + " cannot be used any more: " + what
                        + " failed: "
                        + cause.getMessage()
                        + ".\n  Transactions up to " + Zxid.toHex(forcedZxid)
                        + " are on disk. This server did not acknowledge later transactions.\n"
                        + "  This server stops. Check whether the disk is full or failing (" + directory
                        + "), then restart the server.",
                cause);
        return failure;
    }
}
