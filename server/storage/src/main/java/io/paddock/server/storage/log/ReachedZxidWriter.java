package io.paddock.server.storage.log;

import io.paddock.server.storage.BackgroundFsync;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link ReachedZxid} in the newest log and beyond the newest snapshot, so that a start notices the loss of that log. This takes one
 * write for each log and one for each snapshot. The fsync runs in the background, so that no batch waits for it.
 *
 * <p>The record is written only after the log's fsync, so no crash can leave it ahead of the data. An older record is still true, so a failed
 * write does not stop the server.
 *
 * <p>Not thread-safe: the owner calls it under its own lock.
 */
public final class ReachedZxidWriter {

    private static final Logger LOG = LoggerFactory.getLogger(ReachedZxidWriter.class);

    private final Disk disk;
    private final Path file;

    /** The record on disk; null if there is none, or if the next durable transaction must replace it. */
    private ReachedZxid recorded;

    private BackgroundFsync running = BackgroundFsync.DONE;

    /** Whether the last write has failed. */
    private boolean failed;

    public ReachedZxidWriter(Disk disk, Path snapDirectory) {
        this.disk = disk;
        this.file = snapDirectory.resolve(ReachedZxid.NAME);
    }

    /** Reads the record again. Call after recovery, a truncation or a replacement has made the data end at that zxid. */
    public void reload(long lastZxid) throws IOException {
        ReachedZxid found = ReachedZxid.read(disk, file.getParent());
        recorded = found == null || found.zxid() > lastZxid ? null : found;
    }

    /** Records {@code durableZxid}, which is in that log, unless the present record already proves that a start needs the log. */
    public void update(LogFile log, long durableZxid, long snapshotZxid) {
        if (durableZxid <= snapshotZxid
                || (recorded != null && recorded.logZxid() == log.zxid() && recorded.zxid() > snapshotZxid)) {
            return;
        }
        recorded = new ReachedZxid(durableZxid, log.zxid(), 0); // After a failure, only check() causes a retry.
        try {
            int checksum = (int) FsyncMark.FirstRecord.of(disk, log.path()).checksum();
            write(new ReachedZxid(durableZxid, log.zxid(), checksum));
            failed = false;
        } catch (IOException e) {
            if (!failed) {
                warn(e);
            }
            failed = true;
        }
    }

    /** Makes the next {@link #update} write the record again if its write has failed, or if the file has vanished. */
    public void check() {
        try {
            if (running.isDone() && (failed || !disk.exists(file))) {
                recorded = null;
            }
        } catch (IOException unknown) {
            recorded = null;
        }
    }

    /** Waits for the background fsync. */
    public void await() {
        try {
            running.await();
        } catch (IOException e) {
            warn(e);
        }
    }

    private void write(ReachedZxid reached) throws IOException {
        if (disk.exists(file) && disk.hasOtherLinks(file)) {
            disk.delete(file); // A backup by cp -al must keep its own record.
        }
        try (DiskFile open = disk.exists(file) ? disk.edit(file) : disk.create(file)) {
            open.write(0, reached.encode());
        }
        running = disk.startFsync(this::sync);
    }

    private void sync() {
        try (DiskFile open = disk.edit(file)) {
            open.force();
            disk.forceDirectory(file.getParent());
        } catch (NoSuchFileException removed) {
            // A truncation or a leader's snapshot has removed the record meanwhile.
        } catch (IOException e) {
            warn(e);
        }
    }

    private void warn(IOException cause) {
        LOG.warn("Cannot write {}: {}. Check whether the disk is full or failing", file, cause.toString());
    }
}
