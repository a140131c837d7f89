package io.paddock.server.storage.transfer;

import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.log.LogFileReader;
import io.paddock.server.storage.log.LogIndex;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.zab.peer.MissingTxnRange;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Reads given ranges of transactions from a log that the server is writing and purging. It returns exactly those
 * transactions, or fails. The ranges determine the expected zxids, so a gap, corruption or a deleted file cannot be
 * mistaken for the end of an epoch.
 *
 * <p>Used by one thread.
 */
final class LoggedSpans implements Closeable {

    private final Disk disk;
    private final List<MissingTxnRange.Span> spans;

    /** The log files, starting with the file that holds the first transaction. */
    private final List<LogFile> logs;

    private int nextLog;
    private LogFileReader reader;
    private int span;

    /** The zxid of the next transaction. Valid until the last range has been read. */
    private long wanted;

    /** Where reading begins in the first file: at the first transaction, or before it. */
    private long firstOffset;

    /** The position of a record in a log file. */
    record Position(Path file, long offset, long zxid) {}

    /**
     * If {@code earlier} precedes the first transaction in the same file, the search skips the records before that position. It may be
     * null. The log must not have been truncated or replaced since the position was taken.
     */
    LoggedSpans(Disk disk, Path directory, List<MissingTxnRange.Span> spans, Position earlier, LogIndex index)
            throws IOException {
        this.disk = disk;
        this.spans = spans;
        this.wanted = spans.get(0).first();
        List<LogFile> all = LogFile.list(disk, directory);
        int first = all.size() - 1;
        while (first >= 0 && all.get(first).zxid() > wanted) {
            first--;
        }
        if (first < 0) {
            throw missing();
        }
        this.logs = all.subList(first, all.size());
        firstOffset = index.offsetUpTo(logs.get(0).path(), wanted);
        if (earlier != null
                && earlier.zxid < wanted
                && earlier.file.equals(logs.get(0).path())) {
            firstOffset = Math.max(firstOffset, earlier.offset);
        }
    }

    /** Returns the approximate length of the log from the first transaction on. Call after the first {@link #next}. */
    long bytesFromFirst() throws IOException {
        long bytes = -firstOffset;
        for (LogFile log : logs) {
            bytes += disk.size(log.path());
        }
        return bytes;
    }

    Position position() {
        return new Position(logs.get(nextLog - 1).path(), reader.offset(), reader.zxid());
    }

    /** Returns the maximum number of bytes that must be skipped to reach the first transaction. */
    long firstFileBytes() throws IOException {
        return disk.size(logs.get(0).path()) - firstOffset;
    }

    /**
     * Advances to the next transaction. Returns false after the last one.
     *
     * @param mayContinue checked before each record
     * @throws IOException also if the log lacks the transaction, or {@code mayContinue} returns false
     */
    boolean next(BooleanSupplier mayContinue) throws IOException {
        if (span == spans.size()) {
            return false;
        }
        do {
            if (!mayContinue.getAsBoolean()) {
                throw new IOException("this server reads its transaction log too slowly");
            }
            nextRecord();
        } while (reader.zxid() < wanted);
        if (reader.zxid() > wanted) {
            throw missing();
        }
        if (wanted == spans.get(0).first() && nextLog == 1) {
            firstOffset = reader.offset();
        }
        if (wanted < spans.get(span).last()) {
            wanted++;
        } else if (++span < spans.size()) {
            wanted = spans.get(span).first();
        }
        return true;
    }

    private void nextRecord() throws IOException {
        while (reader == null || !reader.next()) {
            close();
            if (nextLog == logs.size()) {
                throw missing();
            }
            reader = new LogFileReader(disk, logs.get(nextLog++), RecoveryOptions.RECORD_BYTES_MAX);
            if (nextLog == 1) {
                reader.skipTo(firstOffset);
            }
        }
    }

    private IOException missing() {
        return new IOException("the log lacks transaction " + Zxid.toHex(wanted));
    }

    /** Restarts at the first transaction, whose offset is now known. */
    void rewind() throws IOException {
        close();
        nextLog = 0;
        span = 0;
        wanted = spans.get(0).first();
    }

    long zxid() {
        return reader.zxid();
    }

    /** Returns the payload without a copy. It is valid until the next call of {@link #next}. */
    ByteBuffer payloadInPlace() {
        return reader.payloadInPlace();
    }

    int payloadBytes() {
        return reader.payloadBytes();
    }

    /** Returns a copy of the payload. */
    byte[] payload() {
        return reader.payload();
    }

    @Override
    public void close() throws IOException {
        LogFileReader open = reader;
        reader = null;
        if (open != null) {
            open.close();
        }
    }
}
