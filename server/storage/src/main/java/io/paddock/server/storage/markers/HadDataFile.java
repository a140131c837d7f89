package io.paddock.server.storage.markers;

import io.paddock.server.storage.Disk;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records that this server has had the history of an ensemble. The empty file lies beside {@code version-2}, so it outlives the deletion of
 * that directory. An empty server with this file is not new (hazard H19). The start after {@code paddock init} deletes the file.
 *
 * <p>Owned by the thread that starts the server, and then by the log thread.
 */
public final class HadDataFile {

    public static final String NAME = "paddock.had-data";

    private static final Logger LOG = LoggerFactory.getLogger(HadDataFile.class);

    private final Disk disk;
    private final Path path;
    private boolean isSettled;

    public HadDataFile(Disk disk, Path snapDirectory) {
        this.disk = disk;
        this.path = snapDirectory.resolveSibling(NAME);
    }

    public boolean exists() throws IOException {
        return disk.exists(path);
    }

    /** Call when the current epoch is on disk, and before the server acknowledges that epoch. */
    public void onCurrentEpoch(long epoch) {
        if (isSettled || epoch <= 0) {
            return;
        }
        isSettled = true;
        try {
            if (!exists()) {
                disk.create(path).close();
                disk.forceDirectory(path.getParent());
            }
        } catch (IOException e) {
            // ZooKeeper runs with a dataDir in which only version-2 is writable.
            LOG.warn(
                    "Cannot create {}: {}. This server may take itself for a new one if version-2 is deleted,"
                            + " or if it is the only voter and gets further voters."
                            + " Let the server's user write to {}, and restart the server",
                    path,
                    e.toString(),
                    path.getParent());
        }
    }

    public void delete() throws IOException {
        if (exists()) {
            disk.delete(path);
            disk.forceDirectory(path.getParent());
        }
    }
}
