package io.paddock.server.storage.log;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * Writes records to one log file at a time. Small batches overwrite preallocated zeros, so that an fsync
 * rarely changes the file size. Large batches extend the file (decision 0006).
 *
 * <p>Owned by its {@link TxnLog}.
 */
final class LogWriter {

    /** Large enough that preallocation is rare, and small enough that it does not delay a batch much. */
    static final int PREALLOCATION_STEP_BYTES = 256 << 10;

    /** A larger batch is written in several parts before its fsync. */
    static final int BUFFER_BYTES_MAX = 4 << 20;

    /** Preallocation doubles the bytes written. For batches of this size or more, that costs more than extending the file. */
    static final int LARGE_BATCH_BYTES = 96 << 10;

    private final Disk disk;
    private final TxnLogOptions options;
    private final TxnLogListener listener;
    private final LongSupplier nanoClock;
    private final ByteBuffer zeros;
    private final LogBuffer buffer = new LogBuffer();
    private final DirectWriter direct;

    private Path path;
    private DiskFile file;
    private long writtenBytes;
    private long fileBytes;

    /** A moving average of the batch size. It is an average so that a single large batch does not turn off preallocation. */
    private long averageBatchBytes;

    /** How long the direct writes of the current batch have waited for the disk. */
    private long directNanos;

    LogWriter(Disk disk, TxnLogOptions options, TxnLogListener listener, LongSupplier nanoClock) {
        this.listener = listener;
        this.disk = disk;
        this.options = options;
        this.nanoClock = nanoClock;
        this.direct = new DirectWriter(options.directIo() && options.forceSync(), listener);
        this.zeros = ByteBuffer.allocateDirect(
                (int) Math.max(0, Math.min(PREALLOCATION_STEP_BYTES, options.preAllocBytes())));
    }

    /** Creates a file, whose header becomes durable with the first batch. The previous file must be closed. */
    void create(Path newPath) throws IOException {
        path = newPath;
        listener.extending(LogFormat.HEADER_BYTES);
        file = disk.create(path);
        file.write(0, LogFormat.header());
        writtenBytes = LogFormat.HEADER_BYTES;
        fileBytes = writtenBytes;
        buffer.startAt(writtenBytes);
        if (averageBatchBytes < LARGE_BATCH_BYTES) {
            preallocate();
        }
    }

    /** Opens a file whose records end at that position, and durably removes the rest. The previous file must be closed. */
    void reopen(Path oldPath, long end) throws IOException {
        path = oldPath;
        file = disk.edit(path);
        file.truncate(end);
        file.force();
        writtenBytes = end;
        fileBytes = end;
        buffer.startAt(end);
    }

    boolean isOpen() {
        return file != null;
    }

    /** Returns the position after the last record that was written. */
    long writtenBytes() {
        return writtenBytes;
    }

    /** Returns the size of the current file, including preallocated zeros; 0 before the first file. */
    long fileBytes() {
        return fileBytes;
    }

    void append(byte[] payload, int length) throws IOException {
        if (buffer.size() > 0 && buffer.bytesWith(length) > BUFFER_BYTES_MAX) {
            writeBuffer();
        }
        buffer.add(payload, length);
    }

    /** Writes and fsyncs all appended records. Returns the nanoseconds spent waiting for the disk. */
    long force() throws IOException {
        writeBuffer();
        long directWriteNanos = directNanos;
        directNanos = 0;
        return options.forceSync() ? directWriteNanos + sync() : 0;
    }

    private long sync() throws IOException {
        long startNanos = nanoClock.getAsLong();
        file.force();
        long tookNanos = nanoClock.getAsLong() - startNanos;
        direct.onForced(tookNanos);
        return tookNanos;
    }

    void closeFile() throws IOException {
        DiskFile open = file;
        file = null;
        try (open) {
            direct.close();
        }
    }

    private void writeBuffer() throws IOException {
        if (writtenBytes + buffer.size() > fileBytes) {
            listener.extending(writtenBytes + buffer.size() - fileBytes);
        }
        int count = buffer.size();
        ByteBuffer records = buffer.records();
        long startNanos = nanoClock.getAsLong();
        if (writtenBytes == fileBytes && direct.tryAppend(file, writtenBytes, records)) {
            directNanos += nanoClock.getAsLong() - startNanos;
        } else {
            file.write(writtenBytes, records);
        }
        writtenBytes += count;
        buffer.startAt(writtenBytes);
        fileBytes = Math.max(fileBytes, writtenBytes);
        averageBatchBytes += (Math.min(count, 4 * LARGE_BATCH_BYTES) - averageBatchBytes) / 8;
        if (averageBatchBytes < LARGE_BATCH_BYTES && fileBytes - writtenBytes < zeros.capacity() / 4) {
            preallocate();
        }
    }

    private void preallocate() throws IOException {
        if (zeros.capacity() > 0 && listener.mayPreallocate(zeros.capacity())) {
            listener.extending(zeros.capacity());
            file.write(fileBytes, zeros.clear());
            fileBytes += zeros.capacity();
        }
    }
}
