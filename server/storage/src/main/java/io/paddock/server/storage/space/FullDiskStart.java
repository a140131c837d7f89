package io.paddock.server.storage.space;

import io.paddock.server.space.SizeText;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.log.LogExtent;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.Retention;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.storage.space.DiskSpace.FileSystem;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that a starting server has disk space to log a session and some deletes, or tells the operator how to free
 * that space.
 */
public final class FullDiskStart {

    private static final Logger LOG = LoggerFactory.getLogger(FullDiskStart.class);

    private final Disk disk;
    private final DataDirs directories;
    private final DiskSpace space;

    public FullDiskStart(Disk disk, DataDirs directories, DiskSpace space) {
        this.disk = disk;
        this.directories = directories;
        this.space = space;
    }

    /**
     * Call after recovery, before any thread writes. Throws {@link StorageFailure} if there is too little space.
     *
     * @param inEnsemble whether the server also writes epoch files
     */
    public void onRecovered(
            Tree tree, SnapshotWriter snapshots, Retention retention, boolean purges, boolean inEnsemble)
            throws IOException {
        space.onRecovered(TreeSize.of(tree), directories.snapshots());
        if (!space.isEnforced() || space.fileSystems().stream().noneMatch(space::isCritical)) {
            return;
        }
        snapshots.removeUnfinished();
        List<LogFile> logs = LogFile.list(disk, directories.logs());
        if (!logs.isEmpty() && space.isCritical(space.log())) {
            LogExtent.trim(disk, logs.get(logs.size() - 1));
        }
        for (FileSystem needed : inEnsemble ? space.fileSystems() : List.of(space.log())) {
            if (isFull(needed) && purges) {
                LOG.warn(
                        "The disk is full: purging all but the newest verified snapshot, whatever autopurge.snapRetainCount is");
                retention.remove(retention.removableForSpace(1, zxid -> true));
            }
            if (isFull(needed)) {
                throw new StorageFailure(advice(needed), null);
            }
        }
    }

    private static boolean isFull(FileSystem fileSystem) {
        return fileSystem.reserveFile().availableBytes() < DiskSpace.MINIMUM_BYTES;
    }

    /** Returns the text to append to the error of a failed start. It is empty if no disk is full. */
    public String adviceIfFull() {
        return space.fileSystems().stream()
                .filter(FullDiskStart::isFull)
                .findFirst()
                .map(full -> "\n  " + advice(full))
                .orElse("");
    }

    private String advice(FileSystem full) {
        long purgeable = purgeableBytes(full);
        String problem = "The file system of " + full.directory() + " is full: "
                + SizeText.of(full.reserveFile().availableBytes()) + " are free. No data is lost.\n  ";
        if (purgeable >= DiskSpace.MINIMUM_BYTES) {
            return problem + "Run this command with the server's configuration. It frees " + SizeText.of(purgeable)
                    + ". Then start the server again:\n    bin/zkCleanup.sh --keep-one";
        }
        return problem + "Recovery needs all snapshots and logs there, so zkCleanup.sh cannot help. Do not delete them."
                + " Free at least "
                + SizeText.of(Math.max(1 << 20, space.limits(full).floorBytes()))
                + " by removing other files or enlarging the disk. Or copy the data directories to a larger disk with"
                + " cp -a, and set dataDir and dataLogDir to the copy. Then start the server again.";
    }

    private long purgeableBytes(FileSystem full) {
        try {
            long bytes = 0;
            for (Path file : new Retention(disk, directories.snapshots(), directories.logs()).removableButOne()) {
                bytes += space.isShared() || file.startsWith(full.directory()) ? disk.size(file) : 0;
            }
            return bytes;
        } catch (IOException e) {
            return 0;
        }
    }
}
