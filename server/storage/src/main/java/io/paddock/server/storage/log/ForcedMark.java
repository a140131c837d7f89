package io.paddock.server.storage.log;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.io.FileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code paddock.forced} beside the logs: how far a long log is known to be on disk, so that a start need not write all of it again ({@link
 * LogRepair}). The zxid of the log's name int64, its bytes int64, and int64 the CRC-32 of both and of the log's first records: another server may have made a log of that name.
 *
 * <p>It is written behind a force and is never forced itself: one that is old, torn or gone costs nothing but time. It goes before another log is made, which
 * might have the same name.
 */
final class ForcedMark {

    static final String NAME = "paddock.forced";

    /** It is written each time that a log has grown by so much. */
    static final long STRIDE_BYTES = 32 << 20;

    /** Enough for the time and the checksum of a transaction. */
    private static final int BEGINNING_BYTES = 512;

    private static final int SAID_BYTES = 2 * Long.BYTES;
    private static final int BYTES = SAID_BYTES + Long.BYTES;
    private static final Logger LOG = LoggerFactory.getLogger(ForcedMark.class);

    private ForcedMark() {}

    static void write(Disk disk, Path log, long forcedBytes) {
        Path path = log.resolveSibling(NAME);
        try (DiskFile file = disk.exists(path) ? disk.edit(path) : disk.create(path)) {
            file.write(0, encode(disk, log, forcedBytes));
        } catch (IOException e) {
            LOG.debug("{} cannot be written: {}", path, e.toString());
        }
    }

    /** 0 if nothing is known of that log. */
    static long forcedBytes(Disk disk, Path log) {
        Path path = log.resolveSibling(NAME);
        ByteBuffer found = ByteBuffer.allocate(BYTES);
        try (DiskFile file = disk.read(path)) {
            fill(found, file);
            long forcedBytes = found.getLong(Long.BYTES);
            return found.flip().equals(encode(disk, log, forcedBytes)) ? forcedBytes : 0;
        } catch (IOException none) {
            return 0;
        }
    }

    /** For good when the directory has been forced. */
    static void remove(Disk disk, Path directory) throws IOException {
        disk.deleteIfExists(directory.resolve(NAME));
    }

    private static ByteBuffer encode(Disk disk, Path log, long forcedBytes) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        bytes.putLong(FileName.of(log.getFileName().toString()).zxid()).putLong(forcedBytes);
        CRC32 crc = new CRC32();
        crc.update(bytes.array(), 0, SAID_BYTES);
        ByteBuffer beginning = ByteBuffer.allocate(BEGINNING_BYTES);
        try (DiskFile file = disk.read(log)) {
            fill(beginning, file);
        }
        crc.update(beginning.array());
        return bytes.putLong(crc.getValue()).flip();
    }

    private static void fill(ByteBuffer bytes, DiskFile file) throws IOException {
        while (bytes.hasRemaining() && file.read(bytes.position(), bytes) > 0) {}
    }
}
