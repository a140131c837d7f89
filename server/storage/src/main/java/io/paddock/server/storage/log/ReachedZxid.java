package io.paddock.server.storage.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * A zxid that this server has fsynced, so that its data must reach that zxid at the next start (storage, section 4.7). It is stored in the
 * file {@code paddock.reached}. That file is beside the snapshots, because it must survive the loss of the whole log directory.
 *
 * <p>The file has one line of a fixed length, so that {@link ReachedZxidWriter} can overwrite it in place. The line ends in a CRC-32.
 *
 * @param logZxid the zxid in the name of the log that holds {@code zxid}
 * @param logChecksum the checksum of that log's first record. It distinguishes two logs of the same name.
 */
public record ReachedZxid(long zxid, long logZxid, int logChecksum) {

    public static final String NAME = "paddock.reached";

    static final int BYTES = new ReachedZxid(0, 0, 0).encode().remaining();

    private static final Pattern LINE =
            Pattern.compile("zxid=([0-9a-f]{16}) log=([0-9a-f]{16}) first=([0-9a-f]{8}) .*\n");

    /** Returns null if the file is missing or torn. */
    public static ReachedZxid read(Disk disk, Path snapDirectory) throws IOException {
        Path file = snapDirectory.resolve(NAME);
        ByteBuffer found = disk.exists(file) ? disk.tryRead(file, 0, BYTES) : null;
        Matcher line = LINE.matcher(found == null ? "" : US_ASCII.decode(found.flip()));
        if (!line.matches()) {
            return null;
        }
        ReachedZxid reached = new ReachedZxid(
                HexFormat.fromHexDigitsToLong(line.group(1)),
                HexFormat.fromHexDigitsToLong(line.group(2)),
                HexFormat.fromHexDigits(line.group(3)));
        return reached.encode().equals(found.rewind()) ? reached : null;
    }

    /** Returns the record if data that ends at {@code lastZxid} does not reach it, and otherwise null. */
    public static ReachedZxid beyond(Disk disk, Path snapDirectory, long lastZxid) throws IOException {
        ReachedZxid reached = read(disk, snapDirectory);
        return reached != null && reached.zxid > lastZxid ? reached : null;
    }

    /** Durably removes the record. */
    public static void remove(Disk disk, Path snapDirectory) throws IOException {
        if (disk.exists(snapDirectory.resolve(NAME))) {
            disk.delete(snapDirectory.resolve(NAME));
            disk.forceDirectory(snapDirectory);
        }
    }

    /** Durably removes the record if data that ends at {@code lastZxid} does not reach it. */
    public static void removeIfBeyond(Disk disk, Path snapDirectory, long lastZxid) throws IOException {
        if (beyond(disk, snapDirectory, lastZxid) != null) {
            remove(disk, snapDirectory);
        }
    }

    /** After the reader's last record: true if the reader has found no record of the log that held this zxid, or of a later log. */
    public boolean lacksLog(TxnLogReader reader) {
        return reader.newestWithRecords() == null || FsyncMark.zxidOf(reader.newestWithRecords()) < logZxid;
    }

    public Path log(Path logDirectory) {
        return LogFile.in(logDirectory, logZxid).path();
    }

    /**
     * Returns the name by which an operator accepts the loss of this log. The zxid alone would also accept later losses, because zxids repeat
     * after a loss.
     */
    public String lossId() {
        return Zxid.toHex(zxid) + "-" + HexFormat.of().toHexDigits(logChecksum);
    }

    ByteBuffer encode() {
        HexFormat hex = HexFormat.of();
        String fields = "zxid=" + hex.toHexDigits(zxid) + " log=" + hex.toHexDigits(logZxid) + " first="
                + hex.toHexDigits(logChecksum);
        CRC32 crc = new CRC32();
        crc.update(fields.getBytes(US_ASCII));
        return ByteBuffer.wrap((fields + " crc=" + hex.toHexDigits((int) crc.getValue()) + "\n").getBytes(US_ASCII));
    }
}
