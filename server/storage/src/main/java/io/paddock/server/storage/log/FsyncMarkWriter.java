package io.paddock.server.storage.log;

import io.paddock.server.storage.BackgroundFsync;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.log.FsyncMark.FirstRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the {@link FsyncMark}, the small file that records how many bytes of a transaction log are durable. Owned by the thread that
 * writes the log.
 *
 * <p>The mark is written after each batch, which is enough to survive a process crash. It is fsynced rarely and in the background, so that
 * no batch waits for it.
 */
final class FsyncMarkWriter implements Closeable {

    /** The mark is fsynced when the log has been idle for this long. */
    static final long IDLE_MS = 1_000;

    /** The mark of a busy log is fsynced at this interval. */
    static final long UNSYNCED_MS_MAX = 5_000;

    /** The delay before a due fsync is retried, if the previous fsync is still running. */
    private static final long RETRY_MS = 100;

    private static final long NEVER = Long.MAX_VALUE;
    private static final Logger LOG = LoggerFactory.getLogger(FsyncMarkWriter.class);

    private final Disk disk;
    private final FirstRecord first;
    private final long zxid;

    private final DiskFile file;

    /** The periodic fsync, until its result has been checked; otherwise null. */
    private BackgroundFsync running;

    private long markedBytes;
    private long syncAtMs = NEVER;
    private long latestSyncAtMs = NEVER;

    /**
     * Durably replaces any earlier mark. The log need not exist if {@code durableBytes} is 0.
     *
     * @param meanwhile runs during the fsync
     */
    FsyncMarkWriter(Disk disk, Path log, long durableBytes, FirstRecord first, Runnable meanwhile) throws IOException {
        this.disk = disk;
        this.first = first;
        this.zxid = FsyncMark.zxidOf(log);
        Path path = log.resolveSibling(FsyncMark.NAME);
        file = disk.exists(path) ? disk.edit(path) : disk.create(path);
        try {
            boolean isNew = file.size() < FsyncMark.BYTES;
            write(durableBytes);
            BackgroundFsync name =
                    isNew ? disk.startFsync(() -> disk.forceDirectory(path.getParent())) : BackgroundFsync.DONE;
            BackgroundFsync content = disk.startFsync(file::force);
            meanwhile.run();
            content.await();
            name.await();
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Durably sets the mark of a log that is not being written. On failure, removes the mark instead, so that a server can start on a full
     * disk.
     */
    static void set(Disk disk, Path log, long durableBytes) throws IOException {
        try {
            new FsyncMarkWriter(disk, log, durableBytes, FirstRecord.of(disk, log), () -> {}).close();
        } catch (IOException e) {
            FsyncMark.remove(disk, log.getParent());
            LOG.warn(
                    "Cannot write {}: {}. Continuing without it. Check whether the disk is full or failing",
                    log.resolveSibling(FsyncMark.NAME),
                    e.getMessage());
        }
    }

    /** Writes the mark, and starts an fsync if one is due. Returns the time in ms until the next call is due, or {@link Long#MAX_VALUE}. */
    long update(long durableBytes, long nowMs) throws IOException {
        if (durableBytes != markedBytes) {
            latestSyncAtMs = Math.min(latestSyncAtMs, nowMs + UNSYNCED_MS_MAX);
            syncAtMs = Math.min(latestSyncAtMs, nowMs + IDLE_MS);
            write(durableBytes);
        }
        if (nowMs >= syncAtMs && running == null) {
            startSync();
        }
        if (running != null && running.isDone()) {
            running.await();
            running = null;
        }
        if (syncAtMs == NEVER) {
            return NEVER;
        }
        return nowMs < syncAtMs ? syncAtMs - nowMs : RETRY_MS;
    }

    private void startSync() throws IOException {
        running = disk.startFsync(file::force);
        syncAtMs = NEVER;
        latestSyncAtMs = NEVER;
    }

    /** Makes the mark durable now. Returns whether that took an fsync. */
    boolean sync(long durableBytes) throws IOException {
        if (durableBytes != markedBytes) {
            write(durableBytes);
        } else if (syncAtMs == NEVER && running == null) {
            return false;
        }
        file.force();
        if (running != null) {
            running.await();
            running = null;
        }
        syncAtMs = NEVER;
        latestSyncAtMs = NEVER;
        return true;
    }

    @Override
    public void close() throws IOException {
        try (file) {
            if (running != null) {
                running.await();
            }
        }
    }

    private void write(long durableBytes) throws IOException {
        file.write(0, FsyncMark.encode(zxid, durableBytes, first));
        markedBytes = durableBytes;
    }
}
