package io.paddock.server.storage.log;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.FileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.Adler32;
import java.util.zip.CRC32;

/**
 * The fsync mark, which records how many bytes of a transaction log are known to be durable. It is stored in the file
 * {@code paddock.forced}. After a crash, it distinguishes an incomplete last write from corruption of fsynced data.
 *
 * <p>The file has five int64 fields: the zxid in the log's name, the number of durable bytes, the checksum of the log's first record, the
 * time of that record, and the CRC-32 of the first four fields. The first record identifies the log, because ZooKeeper may have created
 * another log of that name.
 *
 * @param bytes a lower bound for the fsynced length of the log
 * @param perBatch whether the mark was written after each batch, so that any later bytes were written shortly before the server stopped
 */
public record FsyncMark(long bytes, boolean perBatch) {

    public static final String NAME = "paddock.forced";

    static final FsyncMark NONE = new FsyncMark(0, false);
    static final int BYTES = 5 * Long.BYTES;

    /**
     * The size of the mark that release 1.0.0 wrote every 32 MB: the zxid, the durable bytes, and a CRC-32 over both and the start of the
     * log.
     */
    private static final int OLD_BYTES = 3 * Long.BYTES;

    private static final int OLD_START_BYTES = 512;

    /**
     * Identifies a log by its first record. One matching field is enough. Otherwise a log in which the other field is corrupt would look
     * like a different log, and the corruption would go undetected.
     */
    record FirstRecord(long checksum, long timeMs) {

        static final FirstRecord ABSENT = new FirstRecord(0, 0);

        static FirstRecord of(Disk disk, Path log) throws IOException {
            int timeAt = LogFormat.PREFIX_BYTES + LogFormat.ZXID_OFFSET + Long.BYTES;
            ByteBuffer start = disk.tryRead(log, LogFormat.HEADER_BYTES, timeAt + Long.BYTES);
            return start == null ? ABSENT : new FirstRecord(start.getLong(0), start.getLong(timeAt));
        }

        static FirstRecord of(byte[] payload, int length) {
            Adler32 adler = new Adler32();
            adler.update(payload, 0, length);
            ByteBuffer header = ByteBuffer.wrap(Arrays.copyOf(payload, LogFormat.TXN_HEADER_BYTES));
            return new FirstRecord(adler.getValue(), header.getLong(LogFormat.ZXID_OFFSET + Long.BYTES));
        }

        boolean matches(FirstRecord other) {
            return checksum == other.checksum || timeMs == other.timeMs || other.equals(ABSENT);
        }
    }

    /** Returns {@link #NONE} if the file is missing, torn, or describes another log. */
    static FsyncMark read(Disk disk, Path log) {
        long zxid = zxidOf(log);
        try {
            ByteBuffer found = disk.tryRead(log.resolveSibling(NAME), 0, BYTES);
            if (found == null) {
                return readOld(disk, log, zxid);
            }
            long bytes = found.getLong(8);
            FirstRecord first = new FirstRecord(found.getLong(16), found.getLong(24));
            boolean applies = found.flip().equals(encode(zxid, bytes, first))
                    && (first.matches(FirstRecord.of(disk, log)) || (bytes == 0 && !startsWithRecord(disk, log)));
            return applies ? new FsyncMark(bytes, true) : NONE;
        } catch (IOException unreadable) {
            return NONE;
        }
    }

    /**
     * True if the mark proves that the log once had more records than the reader found. Call after the reader's last record. The mark
     * proves nothing if a later log has records, because ZooKeeper may have written that log, and ZooKeeper does not update the mark.
     */
    static boolean isAheadOf(Disk disk, Path directory, TxnLogReader reader) throws IOException {
        Path newest = reader.newestWithRecords();
        if (newest != null && read(disk, newest).bytes() > reader.recordsEnd()) {
            return true;
        }
        ByteBuffer found;
        try {
            found = disk.tryRead(directory.resolve(NAME), 0, BYTES);
        } catch (IOException unreadable) {
            return false;
        }
        if (found == null) {
            return false;
        }
        long zxid = found.getLong(0);
        long bytes = found.getLong(8);
        boolean isIntact =
                found.flip().equals(encode(zxid, bytes, new FirstRecord(found.getLong(16), found.getLong(24))));
        if (!isIntact || bytes == 0 || (newest != null && zxidOf(newest) >= zxid)) {
            return false;
        }
        // The marked log has no record left. A purge may have removed it, if a snapshot covers it.
        return zxid > reader.lastZxid()
                || disk.exists(LogFile.in(directory, zxid).path());
    }

    /** True if the log starts with a valid record. A power failure before the first fsync can leave arbitrary bytes there. */
    private static boolean startsWithRecord(Disk disk, Path log) throws IOException {
        try (LogFileReader reader = new LogFileReader(
                disk.read(log), LogFile.in(log.toAbsolutePath().getParent(), zxidOf(log)), Long.MAX_VALUE)) {
            return reader.next();
        }
    }

    private static FsyncMark readOld(Disk disk, Path log, long zxid) throws IOException {
        ByteBuffer found = disk.tryRead(log.resolveSibling(NAME), 0, OLD_BYTES);
        ByteBuffer start = found == null || found.getLong(0) != zxid ? null : disk.tryRead(log, 0, OLD_START_BYTES);
        if (start == null) {
            return NONE;
        }
        CRC32 crc = new CRC32();
        crc.update(found.slice(0, 16));
        crc.update(start.flip());
        return crc.getValue() == found.getLong(16) ? new FsyncMark(found.getLong(8), false) : NONE;
    }

    /** Durably removes the mark of a log directory. */
    public static void remove(Disk disk, Path directory) throws IOException {
        if (disk.exists(directory.resolve(NAME))) {
            disk.delete(directory.resolve(NAME));
            disk.forceDirectory(directory);
        }
    }

    static ByteBuffer encode(long zxid, long bytes, FirstRecord first) {
        ByteBuffer encoded = ByteBuffer.allocate(BYTES);
        encoded.putLong(zxid).putLong(bytes).putLong(first.checksum).putLong(first.timeMs);
        CRC32 crc = new CRC32();
        crc.update(encoded.array(), 0, encoded.position());
        return encoded.putLong(crc.getValue()).flip();
    }

    static long zxidOf(Path log) {
        return FileName.of(log.getFileName().toString()).zxid();
    }
}
