package io.paddock.server.storage.log;

import io.paddock.server.storage.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Reads one log file for the inspection tools. It accepts any file name, and also returns the records that a server would reject. It reads
 * no other log, so it only reports what is wrong in this file. {@link TxnLogReader} decides whether the logs as a whole are usable.
 *
 * <p>Used by one thread.
 */
public final class InspectedLog implements Closeable {

    /** The longest record that servers write by default. A longer record is accepted only if it is complete. */
    private static final long RECORD_BYTES_MAX = 2_097_150;

    /** The defect of a record that is not truncated. */
    public enum Flaw {
        NONE,
        /** The payload does not match its checksum. */
        CHECKSUM,
        /** The checksum matches, but the end mark is missing. */
        END_MARK,
        /** Both the checksum and the end mark are wrong: the record was never completed, or these bytes are not a record. */
        BOTH
    }

    /**
     * A position at which the file is corrupt or cannot be read further.
     *
     * @param detail what was found at that position
     * @param lastGoodZxid the zxid of the preceding record, or -1 if there is none
     * @param behind the first valid record after that position, or null
     * @param torn true if this is an incomplete last write, as left by a crash. A server truncates such a tail.
     */
    public record Finding(long offset, String detail, long lastGoodZxid, NextValidRecord behind, boolean torn) {}

    public record NextValidRecord(long offset, long zxid) {}

    private final DiskFile file;
    private final LogFileReader reader;
    private final TailCheck tailCheck;
    private Flaw flaw = Flaw.NONE;

    /** The position of the latest flaw. */
    private LogFileEnd flawed;

    private long lastGoodZxid = -1;

    /** The position at which a server would stop reading. The next field is the last zxid before it. */
    private LogFileEnd firstEnd;

    private long zxidBeforeFirstEnd;

    /** Takes ownership of the file. */
    public InspectedLog(Path path, DiskFile file, TailCheck tailCheck) throws IOException {
        this.tailCheck = tailCheck;
        this.file = file;
        reader = new LogFileReader(file, new LogFile(path, 0), RECORD_BYTES_MAX);
    }

    /** Returns the header, or as much of it as the file has: magic int32, version int32, dbid int64. */
    public ByteBuffer header() throws IOException {
        ByteBuffer header = ByteBuffer.allocate(LogFormat.HEADER_BYTES);
        while (header.hasRemaining() && file.read(header.position(), header) > 0) {}
        return header.flip();
    }

    /** Whether the file starts with a log header. */
    public boolean isLog() throws IOException {
        ByteBuffer header = header();
        return header.remaining() == LogFormat.HEADER_BYTES && header.getInt(0) == LogFormat.MAGIC;
    }

    /** Advances to the next record, whether valid or flawed. Returns false if there is none. */
    public boolean next() throws IOException {
        if (reader.next()) {
            flaw = Flaw.NONE;
            lastGoodZxid = reader.zxid();
            return true;
        }
        flawed = reader.end();
        if (firstEnd == null) {
            firstEnd = flawed;
            zxidBeforeFirstEnd = lastGoodZxid;
        }
        if (!reader.passUnsound()) {
            return false;
        }
        if (reader.hasEndMark()) {
            flaw = Flaw.CHECKSUM;
        } else {
            flaw = reader.hasRightChecksum() ? Flaw.END_MARK : Flaw.BOTH;
        }
        return true;
    }

    public Flaw flaw() {
        return flaw;
    }

    public long offset() {
        return reader.offset();
    }

    public long zxid() {
        return reader.zxid();
    }

    /** Returns a copy of the record's payload. */
    public byte[] payload() {
        return reader.payload();
    }

    /**
     * Returns a copy of the whole record as stored in the file: checksum int64, length int32, payload, end mark int8.
     *
     * @param repair true to correct a wrong checksum or end mark in the copy
     */
    public byte[] frame(boolean repair) {
        byte[] frame = reader.frame();
        if (repair) {
            ByteBuffer.wrap(frame).putLong(0, LogCopy.checksum(reader.payload()));
            frame[frame.length - 1] = LogFormat.END_MARK;
        }
        return frame;
    }

    /**
     * Returns the torn tail that a server would truncate, or else the defect at which reading ended. Returns null if the file is intact.
     * Call after the last record.
     */
    public Finding finding() throws IOException {
        Finding first = findingAt(firstEnd, zxidBeforeFirstEnd);
        return first == null || first.torn() || firstEnd.equals(flawed) ? first : findingAt(flawed, lastGoodZxid);
    }

    /** True if a server would reject the file. Call after the last record. */
    public boolean isCorrupt() throws IOException {
        Finding first = findingAt(firstEnd, zxidBeforeFirstEnd);
        return first != null && !first.torn();
    }

    private Finding findingAt(LogFileEnd end, long zxidBefore) throws IOException {
        if (end == null || end.complete()) {
            return null;
        }
        LogFileReader.Found found = reader.findRecordBehind(end, zxidBefore);
        return new Finding(
                end.offset(),
                end.detail(),
                zxidBefore,
                found == null ? null : new NextValidRecord(found.offset(), found.zxid()),
                tailCheck.judge(reader, end, zxidBefore) != TailCheck.Verdict.CORRUPT);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
