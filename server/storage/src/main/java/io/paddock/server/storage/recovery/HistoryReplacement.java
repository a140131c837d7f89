package io.paddock.server.storage.recovery;

import io.paddock.common.Zxid;
import io.paddock.server.replica.context.RecoveryMark;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.io.FileName;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * Replaces all of a server's data with an earlier state, so that the old history cannot be continued.
 *
 * <ol>
 *   <li>The state becomes a snapshot at the start of an epoch that no server has reached. So a restored server wins
 *       every election against a server with the old history, which then gets the state from the leader. No client has
 *       seen a later zxid, so no client is refused.
 *   <li>The servers of an ensemble are restored one by one, without coordination. They choose the same epoch because it
 *       is a round number, and because a repeated restore keeps its epoch. A server with a higher epoch than the others
 *       could not join them, and would erase their writes if it won an election.
 *   <li>Once the snapshot has its final name, a server starts from that snapshot. The other files are moved aside
 *       afterwards. So a crash leaves either the old state or the new state.
 * </ol>
 *
 * <p>Used once, by one thread that holds the {@link DirectoryLock}.
 */
public final class HistoryReplacement {

    /** Far more elections than the members of one ensemble are apart. A restore skips at least half as many. */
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
     * The epochs in which a tree may start here.
     *
     * @param usual the epoch that all servers choose if their histories are alike
     * @param replacesUnusedRestore the directory holds another tree from a restore, with which no server has started
     */
    public record Epochs(long lowest, long usual, boolean replacesUnusedRestore) {}

    /**
     * Reads the directories, and changes nothing.
     *
     * @param epochInBackups the newest epoch that the backups show, which a new machine's directory does not
     */
    public Epochs epochsFor(Tree tree, long epochInBackups, long knownUntilMs) throws IOException {
        long used = Math.max(Math.max(Zxid.epoch(tree.lastZxid()), epochInBackups), newestEpochOf("log"));
        used = Math.max(used, new EpochFiles(disk, directories.snapshots()).newest());
        long newest = Math.max(used, newestEpochOf("snapshot"));
        List<SnapshotFile> snapshots = SnapshotFile.list(disk, directories.snapshots());
        boolean unused =
                newest > used && !snapshots.isEmpty() && snapshots.get(0).zxid() == Zxid.of(newest, 0);
        // Only the same tree may keep the zxid. Another server may have continued from it, and would send this one a
        // DIFF.
        if (unused && holds(snapshots.get(0), tree, knownUntilMs)) {
            return new Epochs(newest, newest, false);
        }
        return new Epochs(newest + 1, ((newest + EPOCHS / 2) / EPOCHS + 1) * EPOCHS, unused);
    }

    /**
     * Ends all sessions, and returns how many ephemeral znodes went with them. A client that resumed its session could believe in a lock that it took
     * later, or that has passed to another client.
     */
    public static int endSessions(Tree tree) {
        return tree.endSessions(id -> true);
    }

    private boolean holds(SnapshotFile snapshot, Tree tree, long knownUntilMs) throws IOException {
        long zxid = tree.lastZxid();
        tree.lastZxid(snapshot.zxid());
        RecoveryMark.markRestored(tree, knownUntilMs);
        try (TreeCapture capture = tree.capture();
                DiskFile file = disk.read(snapshot.path())) {
            FileComparison comparison = new FileComparison(file);
            SnapshotWriter.stream(capture, SnapshotOptions.DEFAULTS, comparison);
            return comparison.isEqual();
        } finally {
            tree.lastZxid(zxid);
        }
    }

    /**
     * Replaces everything by this tree, whose last zxid becomes that of the new beginning.
     *
     * @param epoch at least the lowest of {@link #epochsFor}
     * @param knownUntilMs the time of the newest known transaction, the same on all servers. The first leader skips more epochs the older it is
     * @return the folders that hold the former files
     */
    public List<Path> replaceBy(Tree tree, long epoch, long knownUntilMs) throws IOException {
        return replaceBy(tree, epoch, knownUntilMs, HistoryReplacement::belongsToHistory);
    }

    /** The same, but moves only the files with these names aside. */
    List<Path> replaceBy(Tree tree, long epoch, long knownUntilMs, Predicate<String> names) throws IOException {
        tree.lastZxid(Zxid.of(epoch, 0));
        RecoveryMark.markRestored(tree, knownUntilMs);
        Path snapshot;
        try (TreeCapture capture = tree.capture()) {
            snapshot = new SnapshotWriter(disk, directories.snapshots(), SnapshotOptions.DEFAULTS).write(capture);
        }
        return setAside(snapshot, names);
    }

    /** Moves the files with these names, except that file, into new folders. */
    List<Path> setAside(Path kept, Predicate<String> names) throws IOException {
        List<Path> folders = new ArrayList<>();
        for (Path directory : new LinkedHashSet<>(List.of(directories.snapshots(), directories.logs()))) {
            List<String> former = disk.list(directory).stream()
                    .filter(name -> names.test(name) && !directory.resolve(name).equals(kept))
                    .toList();
            if (!former.isEmpty()) {
                folders.add(Quarantine.moveToNewFolder(disk, directory, former, FOLDER));
            }
        }
        return folders;
    }

    /** Copies that people keep beside the files go, too: servers of Apache's read some of them. */
    public static boolean belongsToHistory(String name) {
        FileName parsed = FileName.of(name);
        return parsed.kind().equals("log")
                || parsed.kind().equals("snapshot")
                || name.startsWith(EpochFiles.CURRENT)
                || name.startsWith(EpochFiles.ACCEPTED)
                || name.startsWith(VotersFile.PREFIX)
                || name.equals(JoinFile.NAME)
                || name.equals(Quarantine.MARKER);
    }

    /** @param kind "log" or "snapshot" */
    private long newestEpochOf(String kind) throws IOException {
        long newest = 0;
        for (Path directory : new LinkedHashSet<>(List.of(directories.snapshots(), directories.logs()))) {
            for (String name : disk.list(directory)) {
                FileName parsed = FileName.of(name);
                if (parsed.names(kind)) {
                    newest = Math.max(newest, Zxid.epoch(parsed.zxid()));
                }
            }
        }
        return newest;
    }
}
