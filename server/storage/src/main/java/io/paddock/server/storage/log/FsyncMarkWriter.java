package io.paddock.server.storage.log;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.log.FsyncMark.FirstRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link FsyncMark} of one log current. Owned by the thread that writes the log.
 *
 * <p>The mark is written after each batch, which is enough to survive the process. It is fsynced rarely, because a write may have to wait for that.
 */
final class FsyncMarkWriter implements Closeable {

    /** The mark is fsynced when the log has been idle for this long. */
    static final long IDLE_MS = 1_000;

    /** The mark of a busy log is fsynced at this interval. */
    static final long UNSYNCED_MS_MAX = 5_000;

    private static final long NEVER = Long.MAX_VALUE;
    private static final Logger LOG = LoggerFactory.getLogger(FsyncMarkWriter.class);

    private final FirstRecord first;
    private final long zxid;

    private final DiskFile file;

    private long markedBytes;
    private long syncAtMs = NEVER;
    private long latestSyncAtMs = NEVER;

    /** Durably replaces any earlier mark. The log need not exist if {@code forcedBytes} is 0. */
    FsyncMarkWriter(Disk disk, Path log, long forcedBytes, FirstRecord first) throws IOException {
        this.first = first;
        this.zxid = FsyncMark.zxidOf(log);
        Path path = log.resolveSibling(FsyncMark.NAME);
        file = disk.exists(path) ? disk.edit(path) : disk.create(path);
        try {
            boolean isNew = file.size() < FsyncMark.BYTES;
            if (isNew) {
                disk.forceDirectory(path.getParent());
            }
            write(forcedBytes);
            file.force();
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** Durably marks a log that nobody appends to. If that fails, it removes the mark, so that a server can start on a full disk. */
    static void set(Disk disk, Path log, long forcedBytes) throws IOException {
        try {
            new FsyncMarkWriter(disk, log, forcedBytes, FirstRecord.of(disk, log)).close();
        } catch (IOException e) {
            FsyncMark.remove(disk, log.getParent());
            LOG.warn(
                    "Cannot write {}: {}. Continuing without it. Check whether the disk is full or failing",
                    log.resolveSibling(FsyncMark.NAME),
                    e.getMessage());
        }
    }

    /** Returns the milliseconds until the next call is due, or {@link Long#MAX_VALUE}. */
    long update(long forcedBytes, long nowMs) throws IOException {
        if (forcedBytes != markedBytes) {
            latestSyncAtMs = Math.min(latestSyncAtMs, nowMs + UNSYNCED_MS_MAX);
            syncAtMs = Math.min(latestSyncAtMs, nowMs + IDLE_MS);
        }
        advance(forcedBytes, nowMs >= syncAtMs);
        return syncAtMs == NEVER ? NEVER : syncAtMs - nowMs;
    }

    /** Makes the mark durable now. */
    void sync(long forcedBytes) throws IOException {
        advance(forcedBytes, forcedBytes != markedBytes || syncAtMs != NEVER);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private void advance(long forcedBytes, boolean sync) throws IOException {
        if (forcedBytes != markedBytes) {
            write(forcedBytes);
        }
        if (sync) {
            file.force();
            syncAtMs = NEVER;
            latestSyncAtMs = NEVER;
        }
    }

    private void write(long forcedBytes) throws IOException {
        file.write(0, FsyncMark.encode(zxid, forcedBytes, first));
        markedBytes = forcedBytes;
    }
}
