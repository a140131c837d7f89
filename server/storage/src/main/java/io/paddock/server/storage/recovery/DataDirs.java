package io.paddock.server.storage.recovery;

import io.paddock.common.PrivateFiles;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.io.UnusableDirectory;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The two directories that hold the files, {@code version-2} below {@code dataDir} and {@code dataLogDir}; often the
 * same one.
 *
 * @param snapshots snapshots and epoch files
 * @param logs transaction logs
 */
public record DataDirs(Path snapshots, Path logs) {

    private static final String GENERATION = "version-2";
    private static final String LOGS = "data directory";
    private static final String SNAPSHOTS = "snap directory";

    public static DataDirs of(Path dataDir, Path dataLogDir) {
        return new DataDirs(dataDir.resolve(GENERATION), dataLogDir.resolve(GENERATION));
    }

    /**
     * Makes the directories if they are missing, and checks that they can be used and are not mixed up (storage,
     * section 2).
     *
     * @param create make missing ones ({@code zookeeper.datadir.autocreate})
     * @throws UnusableDirectory if not
     */
    public void prepare(boolean create) {
        check(create);
        create(logs, LOGS);
        create(snapshots, SNAPSHOTS);
    }

    /** Throws what {@link #prepare} would throw, and changes nothing. */
    public void check(boolean create) {
        check(logs, LOGS, create);
        check(snapshots, SNAPSHOTS, create);
        if (!snapshots.toString().equals(logs.toString())) {
            requireSeparateFiles();
        }
    }

    /** For two different directories: throws {@link UnusableDirectory} if one holds the other's kind of file. */
    public void requireSeparateFiles() {
        refuseFiles(logs, SnapshotFile::isNamed, "Log directory has snapshot files");
        refuseFiles(snapshots, LogFile::isNamed, "Snapshot directory has log files");
    }

    /** Returns the path itself if it exists, or else the nearest ancestor that does. A broken link exists. */
    public static Path nearestExisting(Path path) {
        Path existing = path.toAbsolutePath();
        while (existing.getParent() != null && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        return existing;
    }

    /** Whether this process can create files in the directory, after it has created the directory if that is missing. */
    public static boolean isWritableOrCreatable(Path directory) {
        Path existing = nearestExisting(directory);
        return Files.isDirectory(existing) && Files.isWritable(existing) && Files.isExecutable(existing);
    }

    private static void check(Path directory, String what, boolean create) {
        boolean exists = Files.exists(directory);
        if (!exists && !create) {
            throw new UnusableDirectory("Missing " + what + " " + directory
                    + ", automatic data directory creation is disabled (zookeeper.datadir.autocreate is false)."
                    + " Please create this directory manually.");
        }
        if (!isWritableOrCreatable(directory)) {
            throw new UnusableDirectory((exists ? "Cannot write to " : "Unable to create ") + what + " " + directory
                    + ". Set dataDir, and any dataLogDir, to a directory that the user "
                    + System.getProperty("user.name")
                    + " can write, or give this directory to that user.");
        }
    }

    private static void create(Path directory, String what) {
        if (Files.exists(directory)) {
            return;
        }
        try {
            Path existing = nearestExisting(directory);
            Path parent = directory.toAbsolutePath().getParent();
            if (!Files.isDirectory(parent)) {
                Files.createDirectories(parent);
            }
            Files.createDirectories(directory, PrivateFiles.groupAttributes(directory, true));
            for (Path created = directory.toAbsolutePath(); !created.equals(existing); created = created.getParent()) {
                if (Files.isReadable(created.getParent())) {
                    new FileDisk().forceDirectory(created.getParent());
                }
            }
        } catch (IOException e) {
            throw new UnusableDirectory("Unable to create " + what + " " + directory + ": " + e);
        }
    }

    private static void refuseFiles(Path directory, Predicate<String> misplaced, String problem) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.list(directory)) {
            if (files.anyMatch(file -> misplaced.test(file.getFileName().toString()))) {
                throw new UnusableDirectory(problem + ". Check if dataLogDir and dataDir configuration is correct.");
            }
        } catch (IOException e) {
            throw new UnusableDirectory("Cannot list " + directory + ": " + e.getMessage());
        }
    }
}
