package io.paddock.server.storage.log;

import io.paddock.common.wire.BigEndian;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.Adler32;

/**
 * Reads the records of one log file, and tells how the file ends. Judges nothing: {@link TailCheck} decides
 * what an end means. Used by one thread.
 */
public final class LogFileReader implements Closeable {

    private static final int BUFFER_BYTES = 256 << 10;

    private final LogFile log;
    private final DiskFile file;
    private final long size;
    private final long recordBytesMax;
    private final Adler32 adler = new Adler32();

    /** A window of the file: {@code filled} bytes from position {@code bufferStart} on. */
    private byte[] buffer;

    private long bufferStart;
    private int filled;

    /** The record last returned, and the one behind it. */
    private long offset;

    private long nextOffset = LogFormat.HEADER_BYTES;
    private int payloadBytes;
    private long zxid;
    private LogFileEnd end;
    private long firstUnreadZxid = -1;

    /** The payload of a record that is there and not sound, where reading ended because of it; otherwise 0. */
    private int unsoundBytes;

    /** What {@link #sum} found. */
    private long summed;

    private byte summedMark;

    /** @param recordBytesMax a longer record is believed only if it is there and its checksum is right */
    public LogFileReader(Disk disk, LogFile log, long recordBytesMax) throws IOException {
        this(disk.read(log.path()), log, recordBytesMax);
    }

    /** As the other, and takes ownership of the file. */
    public LogFileReader(DiskFile file, LogFile log, long recordBytesMax) throws IOException {
        this.file = file;
        this.log = log;
        this.recordBytesMax = recordBytesMax;
        size = file.size();
        buffer = new byte[(int) Math.max(64, Math.min(BUFFER_BYTES, size))];
    }

    /** Before the first {@link #next}: begins with the record at that {@link #offset}, or with the first record for 0. */
    public void skipTo(long recordOffset) {
        nextOffset = Math.max(LogFormat.HEADER_BYTES, recordOffset);
    }

    /** Goes to the next record; false at the {@link #end}. */
    public boolean next() throws IOException {
        if (end == null && nextOffset == LogFormat.HEADER_BYTES) {
            end = headerProblem();
        }
        if (end == null) {
            end = readRecord();
        }
        if (end != null && firstUnreadZxid < 0) {
            firstUnreadZxid = zxid + 1;
        }
        return end == null;
    }

    /** Returns the zxid after the last record before the first {@link #end}. */
    long firstUnreadZxid() {
        return firstUnreadZxid;
    }

    /**
     * Goes on behind the end, if that is a record of which only the checksum or the end mark is not what it should be; it is
     * then the current one. For those who look at damage.
     */
    boolean passUnsound() throws IOException {
        if (unsoundBytes < LogFormat.TXN_HEADER_BYTES) {
            return false;
        }
        need(end.offset(), LogFormat.FRAME_BYTES + unsoundBytes);
        take(end.offset(), unsoundBytes);
        unsoundBytes = 0;
        end = null;
        return true;
    }

    /** Whether the end mark of the current record is there, after {@link #passUnsound}. */
    boolean hasEndMark() {
        return buffer[payloadStart() + payloadBytes] == LogFormat.END_MARK;
    }

    /** Whether the checksum of the current record is that of its content, after {@link #passUnsound}. */
    boolean hasRightChecksum() {
        return BigEndian.int64(buffer, payloadStart() - LogFormat.PREFIX_BYTES) == summed;
    }

    /** Why {@link #next} returned false. */
    public LogFileEnd end() {
        return end;
    }

    LogFile log() {
        return log;
    }

    public long offset() {
        return offset;
    }

    public long zxid() {
        return zxid;
    }

    int type() {
        return BigEndian.int32(buffer, payloadStart() + LogFormat.TYPE_OFFSET);
    }

    public int payloadBytes() {
        return payloadBytes;
    }

    /** Valid until the next record. */
    public ByteBuffer payloadInPlace() {
        return ByteBuffer.wrap(buffer, payloadStart(), payloadBytes).slice();
    }

    /** The array that holds the payload from {@link #payloadStart} on, for readers that allocate nothing. Valid until the next record. */
    public byte[] window() {
        return buffer;
    }

    public byte[] payload() {
        return Arrays.copyOfRange(buffer, payloadStart(), payloadStart() + payloadBytes);
    }

    /** All of the record: checksum int64, length int32, payload, end mark int8. */
    byte[] frame() {
        int start = payloadStart() - LogFormat.PREFIX_BYTES;
        return Arrays.copyOfRange(buffer, start, start + LogFormat.FRAME_BYTES + payloadBytes);
    }

    boolean payloadEquals(LogFileReader other) {
        return Arrays.equals(
                buffer,
                payloadStart(),
                payloadStart() + payloadBytes,
                other.buffer,
                other.payloadStart(),
                other.payloadStart() + other.payloadBytes);
    }

    /** The first whole record behind a bad place, or null. */
    record Found(long offset, long zxid) {}

    /**
     * Looks at every byte behind the end for the start of a record whose checksum is right and whose zxid is higher.
     * Anything that it finds was written, and may have been acknowledged, after what is unreadable.
     */
    Found findRecordBehindEnd(long lastZxid) throws IOException {
        return findRecordBehind(end, lastZxid);
    }

    /** Returns a reader that starts at the {@link #end}. It shares the file, so do not close it. */
    LogFileReader rereadEnd() throws IOException {
        LogFileReader again = new LogFileReader(file, log, recordBytesMax);
        again.skipTo(nextOffset);
        return again;
    }

    /** Returns where the record at that offset ends according to its length field, at most the size of the file. */
    long claimedEnd(long at) throws IOException {
        need(at, LogFormat.PREFIX_BYTES);
        return Math.min(size, at + LogFormat.FRAME_BYTES + BigEndian.int32(buffer, (int) (at - bufferStart) + 8));
    }

    /** As {@link #findRecordBehindEnd}, also for an end that was {@linkplain #passUnsound passed}. */
    Found findRecordBehind(LogFileEnd place, long lastZxid) throws IOException {
        if (place.complete()) {
            return null;
        }
        long from = place.kind() == LogFileEnd.Kind.MAGIC || place.hollow() ? 0 : place.offset() + 1;
        for (long at = from; at + LogFormat.FRAME_BYTES + LogFormat.TXN_HEADER_BYTES <= size; at++) {
            need(at, LogFormat.PREFIX_BYTES + LogFormat.TXN_HEADER_BYTES);
            int index = (int) (at - bufferStart);
            long checksum = BigEndian.int64(buffer, index);
            int length = BigEndian.int32(buffer, index + 8);
            if (checksum >>> 32 != 0
                    || length < LogFormat.TXN_HEADER_BYTES
                    || length > size - at - LogFormat.FRAME_BYTES) {
                continue;
            }
            long candidateZxid = BigEndian.int64(buffer, index + LogFormat.PREFIX_BYTES + LogFormat.ZXID_OFFSET);
            if (candidateZxid > lastZxid && isRecord(at, checksum, length)) {
                return new Found(at, candidateZxid);
            }
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private LogFileEnd headerProblem() throws IOException {
        if (size < LogFormat.HEADER_BYTES) {
            return new LogFileEnd(
                    LogFileEnd.Kind.NO_HEADER, 0, "the file has " + size + " bytes, less than a header", true);
        }
        need(0, LogFormat.HEADER_BYTES);
        int magic = BigEndian.int32(buffer, 0);
        if (magic == LogFormat.MAGIC) {
            return null;
        }
        if (magic == 0 && zerosFrom(0)) {
            return new LogFileEnd(LogFileEnd.Kind.BLANK, 0, "all " + size + " bytes are zero", true);
        }
        return new LogFileEnd(
                LogFileEnd.Kind.MAGIC,
                0,
                "it has invalid magic number 0x" + Integer.toHexString(magic) + " instead of 0x"
                        + Integer.toHexString(LogFormat.MAGIC),
                false);
    }

    private LogFileEnd readRecord() throws IOException {
        long at = nextOffset;
        long left = size - at;
        if (left < LogFormat.PREFIX_BYTES) {
            return zerosFrom(at)
                    ? new LogFileEnd(LogFileEnd.Kind.CLEAN, at, "", true)
                    : torn(at, "the file ends after " + left + " bytes of a record");
        }
        need(at, LogFormat.PREFIX_BYTES);
        long checksum = BigEndian.int64(buffer, (int) (at - bufferStart));
        int length = BigEndian.int32(buffer, (int) (at - bufferStart) + 8);
        if (length == 0) {
            return zerosFrom(at)
                    ? new LogFileEnd(LogFileEnd.Kind.PADDING, at, "", true)
                    : torn(at, "the length of a record is 0, but non-zero bytes follow");
        }
        if (length < 0) {
            return unreasonable(at, length);
        }
        if (length + 1L > left - LogFormat.PREFIX_BYTES) {
            return length > recordBytesMax
                    ? unreasonable(at, length)
                    : torn(at, "the file ends inside a record of " + length + " bytes");
        }
        sum(at, length);
        if (summedMark != LogFormat.END_MARK || summed != checksum) {
            if (length > recordBytesMax) {
                return unreasonable(at, length);
            }
            unsoundBytes = length;
            return mismatch(at, length, checksum);
        }
        need(at, LogFormat.FRAME_BYTES + length);
        if (length < LogFormat.TXN_HEADER_BYTES) {
            return new LogFileEnd(
                    LogFileEnd.Kind.PAYLOAD,
                    at,
                    "a record of " + length + " bytes is too short to be a transaction",
                    false);
        }
        take(at, length);
        return null;
    }

    /** Makes the record, which is in the buffer, the current one. */
    private void take(long at, int length) {
        offset = at;
        payloadBytes = length;
        nextOffset = at + LogFormat.FRAME_BYTES + length;
        zxid = BigEndian.int64(buffer, payloadStart() + LogFormat.ZXID_OFFSET);
    }

    private LogFileEnd mismatch(long at, int length, long checksum) throws IOException {
        if (summedMark != LogFormat.END_MARK) {
            String found = hex(summedMark & 0xff);
            return torn(at, "the end mark of a record of " + length + " bytes is " + found + ", expected 0x42");
        }
        return new LogFileEnd(
                LogFileEnd.Kind.CHECKSUM,
                at,
                "the checksum of a record of " + length + " bytes is " + hex(checksum) + ", but its content has "
                        + hex(summed),
                zerosFrom(at + LogFormat.FRAME_BYTES + length));
    }

    /** Whether the checksum at that offset fits all bytes up to the file's last non-zero byte. Only the length or the end mark is wrong then. */
    boolean hasIntactLastPayload(long at) throws IOException {
        long last = -1;
        for (long position = at; position < size; position++) {
            need(position, 1);
            last = buffer[(int) (position - bufferStart)] == 0 ? last : position;
        }
        long length = last - at - LogFormat.PREFIX_BYTES;
        if (length < LogFormat.TXN_HEADER_BYTES || length > Math.min(recordBytesMax, Integer.MAX_VALUE)) {
            return false;
        }
        sum(at, (int) length);
        need(at, LogFormat.PREFIX_BYTES);
        return summed == BigEndian.int64(buffer, (int) (at - bufferStart));
    }

    private static LogFileEnd torn(long at, String detail) {
        return new LogFileEnd(LogFileEnd.Kind.TORN, at, detail, false);
    }

    private static LogFileEnd unreasonable(long at, int length) {
        return new LogFileEnd(LogFileEnd.Kind.LENGTH, at, "Unreasonable length = " + length, false);
    }

    private static String hex(long value) {
        return "0x" + Long.toHexString(value);
    }

    private boolean isRecord(long at, long checksum, int length) throws IOException {
        sum(at, length);
        return summedMark == LogFormat.END_MARK && summed == checksum;
    }

    /** The checksum of a payload, and the mark behind it. No more is held in memory than the window, whatever the length. */
    private void sum(long at, int length) throws IOException {
        adler.reset();
        long position = at + LogFormat.PREFIX_BYTES;
        long end = position + length;
        if ((long) LogFormat.FRAME_BYTES + length <= buffer.length) {
            need(at, LogFormat.FRAME_BYTES + length);
            adler.update(buffer, (int) (position - bufferStart), length);
        } else {
            while (position < end) {
                need(position, 1);
                int index = (int) (position - bufferStart);
                int count = (int) Math.min(filled - index, end - position);
                adler.update(buffer, index, count);
                position += count;
            }
        }
        need(end, 1);
        summed = adler.getValue();
        summedMark = buffer[(int) (end - bufferStart)];
    }

    boolean zerosFrom(long position) throws IOException {
        return zerosBetween(position, size);
    }

    boolean zerosBetween(long from, long to) throws IOException {
        byte[] zeros = new byte[8 << 10];
        for (long at = from; at < Math.min(to, size); ) {
            need(at, 1);
            int index = (int) (at - bufferStart);
            int count = (int) Math.min(Math.min(filled - index, zeros.length), to - at);
            if (!Arrays.equals(buffer, index, index + count, zeros, 0, count)) {
                return false;
            }
            at += count;
        }
        return true;
    }

    public int payloadStart() {
        return (int) (offset - bufferStart) + LogFormat.PREFIX_BYTES;
    }

    /** Has these bytes of the file in the buffer. */
    private void need(long position, int count) throws IOException {
        if (position >= bufferStart && position + count <= bufferStart + filled) {
            return;
        }
        if (count > buffer.length) {
            buffer = Arrays.copyOf(buffer, Math.max(count, (int) Math.min(2L * buffer.length, Integer.MAX_VALUE - 8)));
        }
        int kept = 0;
        if (position >= bufferStart && position < bufferStart + filled) {
            int index = (int) (position - bufferStart);
            kept = filled - index;
            System.arraycopy(buffer, index, buffer, 0, kept);
        }
        bufferStart = position;
        filled = kept;
        while (filled < buffer.length) {
            int read = file.read(position + filled, ByteBuffer.wrap(buffer, filled, buffer.length - filled));
            if (read <= 0) {
                break;
            }
            filled += read;
        }
        if (filled < count) {
            throw new IOException("reading " + log.path() + " at byte " + position + " ended early: the file shrank");
        }
    }
}
