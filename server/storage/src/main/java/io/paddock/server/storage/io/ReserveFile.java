package io.paddock.server.storage.io;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that reserves disk space in case another program fills the disk. The space is released in small parts, just before each write that
 * needs it, so the other program gets little of it. The file is never read, and may be deleted at any time.
 *
 * <p>Thread-safe.
 */
public final class ReserveFile {

    public static final String NAME = "paddock.reserve";

    private static final Logger LOG = LoggerFactory.getLogger(ReserveFile.class);

    /** Extra space for the last partial block of a write, and for the file system's metadata. */
    private static final long SLACK_BYTES = 16 << 10;

    private static final int CHUNK_BYTES = 256 << 10;

    private final Disk disk;
    private final Path directory;
    private final Path path;

    // Written under the lock.
    private volatile long bytes;
    private volatile long peakBytes;

    public ReserveFile(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        this.path = directory.resolve(NAME);
        try {
            bytes = disk.exists(path) ? disk.size(path) : 0;
        } catch (IOException e) {
            LOG.debug("Cannot read the size of {}: {}", path, e.toString());
        }
        peakBytes = bytes;
    }

    public long bytes() {
        return bytes;
    }

    /** Returns the largest size that the file has had in this process. */
    public long peakBytes() {
        return peakBytes;
    }

    /** Returns the free space of the file system, not counting this file. */
    public long freeBytes() {
        return disk.freeBytes(directory);
    }

    /** Returns the space that the server can still use: the free space plus the size of this file. */
    public long availableBytes() {
        return freeBytes() + bytes;
    }

    /** Shrinks the file until the disk has space for a write of that length, or until the file is empty. */
    public void releaseFor(long writeBytes) {
        long missing = bytes == 0 ? 0 : writeBytes + SLACK_BYTES - freeBytes();
        if (missing > 0) {
            shrink(missing);
        }
    }

    private synchronized void shrink(long byBytes) {
        long size = Math.max(0, bytes - byBytes);
        try (DiskFile file = disk.edit(path)) {
            file.truncate(size);
            bytes = size;
        } catch (IOException e) {
            delete();
        }
    }

    public synchronized void delete() {
        bytes = 0;
        try {
            disk.deleteIfExists(path);
        } catch (IOException e) {
            LOG.debug("Cannot delete {}: {}", path, e.toString());
        }
    }

    /** Grows the file to that size. A failure leaves it shorter. */
    public void growTo(long targetBytes) {
        if (bytes >= targetBytes) {
            return;
        }
        // Use random data, because zeros would take no space on a compressing file system.
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        while (chunk.hasRemaining()) {
            chunk.putLong(ThreadLocalRandom.current().nextLong());
        }
        try {
            while (tryAppend(chunk, targetBytes)) {}
        } catch (IOException e) {
            LOG.debug("Cannot extend {}: {}", path, e.toString());
        }
    }

    /** The lock is held for one chunk only, because the log thread may be waiting for it. */
    private synchronized boolean tryAppend(ByteBuffer chunk, long targetBytes) throws IOException {
        if (freeBytes() < 2L * CHUNK_BYTES) {
            return false;
        }
        try (DiskFile file = disk.exists(path) ? disk.edit(path) : disk.create(path)) {
            long size = file.size();
            file.write(size, chunk.clear().limit((int) Math.max(0, Math.min(CHUNK_BYTES, targetBytes - size))));
            bytes = file.size();
        }
        peakBytes = Math.max(peakBytes, bytes);
        return bytes < targetBytes;
    }
}
