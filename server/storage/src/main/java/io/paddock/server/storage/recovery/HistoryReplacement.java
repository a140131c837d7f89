package io.paddock.server.storage.recovery;

import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.FileName;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Puts an earlier state in the place of all that a server holds, so that nobody can go on with what was there.
 *
 * <ol>
 *   <li>The state becomes a snapshot at the beginning of an epoch that no server has reached. So it wins each election
 *       against a member that still has the former history, and that member gets the state from the leader. Clients have
 *       seen no later zxid, so none is refused.
 *   <li>Members of an ensemble are restored one by one and do not know of each other. They meet in the same epoch because
 *       it is a round number.
 *   <li>From the moment in which the snapshot has its name a server starts from it; all else is cleared away after that.
 *       So a crash in between leaves the former state or the new one.
 * </ol>
 *
 * <p>Used once, by one thread that holds the {@link DirectoryLock}.
 */
public final class HistoryReplacement {

    /** Far more elections than the members of one ensemble are apart. */
    private static final long EPOCHS = 256;

    /** Begins the names of folders with files that were replaced. Nobody empties them. */
    private static final String FOLDER = "before-restore-";

    private final Disk disk;
    private final DataDirs directories;

    public HistoryReplacement(Disk disk, DataDirs directories) {
        this.disk = disk;
        this.directories = directories;
    }

    /**
     * Replaces everything by this tree, whose last zxid becomes that of the new beginning.
     *
     * @return the folders that hold the former files
     */
    public List<Path> replaceBy(Tree tree) throws IOException {
        long epoch = (newestEpoch(tree.lastZxid()) / EPOCHS + 1) * EPOCHS;
        tree.lastZxid(Zxid.of(epoch, 0));
        Path snapshot;
        try (TreeCapture capture = tree.capture()) {
            snapshot = new SnapshotWriter(disk, directories.snapshots(), SnapshotOptions.DEFAULTS).write(capture);
        }
        List<Path> folders = new ArrayList<>();
        for (Path directory : new LinkedHashSet<>(List.of(directories.snapshots(), directories.logs()))) {
            List<String> former = disk.list(directory).stream()
                    .filter(name ->
                            belongsToHistory(name) && !directory.resolve(name).equals(snapshot))
                    .toList();
            if (!former.isEmpty()) {
                folders.add(Quarantine.moveToNewFolder(disk, directory, former, FOLDER));
            }
        }
        return folders;
    }

    /** Copies that people keep beside the files go, too: servers of Apache's read some of them. */
    private static boolean belongsToHistory(String name) {
        FileName parsed = FileName.of(name);
        return parsed.kind().equals("log")
                || parsed.kind().equals("snapshot")
                || name.startsWith(EpochFiles.CURRENT)
                || name.startsWith(EpochFiles.ACCEPTED)
                || name.equals(Quarantine.MARKER);
    }

    /** Of all that the files here and the state itself tell. */
    private long newestEpoch(long stateZxid) throws IOException {
        long newest = Zxid.epoch(stateZxid);
        for (Path directory : new LinkedHashSet<>(List.of(directories.snapshots(), directories.logs()))) {
            for (String name : disk.list(directory)) {
                FileName parsed = FileName.of(name);
                if (parsed.names("log") || parsed.names("snapshot")) {
                    newest = Math.max(newest, Zxid.epoch(parsed.zxid()));
                }
            }
        }
        return Math.max(newest, new EpochFiles(disk, directories.snapshots()).newest());
    }
}
