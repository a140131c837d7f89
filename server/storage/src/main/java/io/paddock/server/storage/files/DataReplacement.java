package io.paddock.server.storage.files;

import io.paddock.common.BusyFiles;
import io.paddock.common.FilePermissions;
import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.HistoryReplacement;
import io.paddock.server.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the {@link HistoryReplacement} of a restore or a recovery on real files. */
public final class DataReplacement {

    /** Writes the snapshot of the new epoch, and whatever follows it. Returns the folders with the previous files. */
    public interface Steps {
        List<Path> run(Disk disk) throws IOException;
    }

    /** An empty file that holds the permissions of the previous files while those are moved away. */
    private static final String MODEL = "paddock.permissions";

    private DataReplacement() {}

    /** Throws unless this user can write the directories, and move the previous files. Changes nothing. */
    public static void check(DataDirs directories) throws IOException {
        for (Path directory : List.of(directories.snapshots(), directories.logs())) {
            FileChecks.requireWritableDirectory(directory);
            for (Path file : dataFiles(directory)) {
                FileChecks.requireRemovable(file);
            }
        }
    }

    /** The new files get the permissions of the previous ones. In an empty directory, they are private. The caller holds the directory lock. */
    public static List<Path> run(DataDirs directories, long epoch, Steps steps) throws IOException {
        Path model = directories.snapshots().resolve(MODEL);
        try {
            try {
                return steps.run(disk(directories.snapshots(), model));
            } finally {
                BusyFiles.deleteIfExists(model);
            }
        } catch (IOException e) {
            throw new ChangeFailure("replace the data in " + directories.snapshots(), e, state(directories, epoch));
        }
    }

    private static Disk disk(Path directory, Path model) throws IOException {
        Optional<Path> smallest = dataFiles(directory).stream()
                .filter(file ->
                        file.getFileName().toString().matches("currentEpoch|snapshot\\.\\p{XDigit}+(\\.gz|\\.snappy)?"))
                .filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
                .min(Comparator.comparingLong(file -> file.toFile().length()));
        if (smallest.isEmpty()) {
            return FileDisk.ownerOnly();
        }
        BusyFiles.deleteIfExists(model);
        FilePermissions.createLike(smallest.get(), model).close();
        return FileDisk.withPermissionsOf(model);
    }

    private static String state(DataDirs directories, long epoch) {
        String repeat = " Correct the cause, and repeat the command before you start the server.";
        try {
            boolean replaced = SnapshotFile.list(new FileDisk(), directories.snapshots()).stream()
                    .anyMatch(snapshot -> snapshot.zxid() == Zxid.of(epoch, 0));
            return replaced
                    ? "The new snapshot is in place, but the later steps are missing. No previous data was deleted."
                            + repeat
                    : "The server still has its previous data. Correct the cause, and repeat the command.";
        } catch (IOException unreadable) {
            return "The new snapshot may be in place. No previous data was deleted." + repeat;
        }
    }

    private static List<Path> dataFiles(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> HistoryReplacement.belongsToHistory(
                            file.getFileName().toString()))
                    .toList();
        }
    }
}
