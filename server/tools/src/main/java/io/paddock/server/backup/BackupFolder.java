package io.paddock.server.backup;

import io.paddock.common.BusyFiles;
import io.paddock.common.PrivateFiles;
import io.paddock.common.Zxid;
import io.paddock.server.storage.files.ChangeFailure;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A folder of backups. Each backup has a subfolder that is named after its start time. The name of an unfinished backup starts with
 * {@code unfinished-}, and the next backup run deletes that subfolder.
 */
record BackupFolder(Path folder) {

    private static final String UNFINISHED = "unfinished-";
    private static final String LOCK = "backup.lock";
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /** Returns all complete backups, oldest first. If the folder is itself a backup, returns only that backup. */
    List<Backup> backups() throws BackupProblem, IOException {
        Manifest own = Manifest.readFrom(folder);
        if (own != null) {
            return List.of(new Backup(folder, own));
        }
        if (!Files.isDirectory(folder)) {
            throw new BackupProblem("There is no folder " + folder);
        }
        List<Backup> backups = new ArrayList<>();
        for (Path entry : entries()) {
            Manifest manifest = isUnfinished(entry) ? null : Manifest.readFrom(entry);
            if (manifest != null) {
                backups.add(new Backup(entry, manifest));
            }
        }
        return List.copyOf(backups);
    }

    /** Returns the backup that can restore the state at this moment. */
    Backup holding(Moment moment) throws BackupProblem, IOException {
        List<Backup> backups = backups();
        if (backups.isEmpty()) {
            throw new BackupProblem(
                    folder + " holds no backup: neither a file " + Manifest.NAME
                            + " nor folders with one. A plain copy of a data directory needs no restore: use it as the dataDir.");
        }
        return BackupSelection.select(backups, moment);
    }

    long newestEpoch() throws BackupProblem, IOException {
        return backups().stream()
                .mapToLong(backup -> Zxid.epoch(backup.manifest().last().zxid()))
                .max()
                .orElse(0);
    }

    /** Locks a file; returns false if another process holds the lock. */
    interface Locking {
        boolean tryLock(FileChannel file) throws IOException;
    }

    /** Locks out other writers until the result is closed. Also creates the folder and deletes unfinished backups. */
    Closeable lock(Locking locking, PrintStream warnings) throws BackupProblem, IOException {
        PrivateFiles.createDirectories(folder);
        Path file = folder.resolve(LOCK);
        FileChannel channel = FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), PrivateFiles.fileAttributes(file));
        boolean busy = false;
        try {
            busy = !locking.tryLock(channel);
        } catch (IOException e) {
            // Only the localized message distinguishes ENOLCK from other errors. Continuing is safe, because a broken
            // disk also fails the writes that follow.
            warnings.println("Warning: cannot lock " + file + ": " + e.getMessage()
                    + ". Continuing without a lock; do not run two backups to this folder at the same time.");
        }
        if (busy) {
            channel.close();
            throw new BackupProblem("Another backup is being written to " + folder + ". Wait until it ends.");
        }
        for (Path entry : entries()) {
            if (isUnfinished(entry)) {
                delete(entry);
            }
        }
        return channel;
    }

    /** Creates the directory that holds a new backup until it is {@linkplain #finish finished}. */
    Path begin(Instant now) throws IOException {
        String name = NAME.format(now);
        Path unfinished = folder.resolve(UNFINISHED + name);
        PrivateFiles.createDirectories(unfinished);
        PrivateFiles.createDirectories(unfinished.resolve(Backup.FILES));
        return unfinished;
    }

    /**
     * Gives a new backup its final name. The name sorts after all others, even for two backups in one second or after the clock was set
     * back.
     */
    Path finish(Path unfinished) throws IOException {
        String name = unfinished.getFileName().toString().substring(UNFINISHED.length());
        for (Path entry : entries()) {
            String other = entry.getFileName().toString();
            if (other.matches("[0-9]{8}T[0-9]{6}Z[a-z]*") && other.compareTo(name) >= 0) {
                char last = other.charAt(other.length() - 1);
                name = last == 'Z' || last == 'z'
                        ? other + "b"
                        : other.substring(0, other.length() - 1) + (char) (last + 1);
            }
        }
        Path target = folder.resolve(name);
        BusyFiles.move(unfinished, target);
        new io.paddock.server.storage.FileDisk().forceDirectory(folder);
        return target;
    }

    /** Deletes a backup. It is first renamed to an unfinished backup, so that a restore cannot choose it if the deletion fails halfway. */
    static void remove(Path backup) throws IOException {
        Path unfinished = backup.resolveSibling(UNFINISHED + backup.getFileName());
        try (Stream<Path> files = Files.walk(backup)) {
            for (Path directory : files.filter(Files::isDirectory).toList()) {
                directory.getFileSystem().provider().checkAccess(directory, AccessMode.WRITE);
            }
            BusyFiles.move(backup, unfinished);
            delete(unfinished);
        } catch (IOException | UncheckedIOException e) {
            IOException cause = e instanceof UncheckedIOException unchecked ? unchecked.getCause() : (IOException) e;
            throw new ChangeFailure(
                    "remove the old backup " + backup,
                    cause,
                    "The new backup is complete. Delete " + (Files.exists(unfinished) ? unfinished : backup)
                            + " yourself.");
        }
    }

    static void delete(Path tree) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                BusyFiles.delete(file);
            }
        }
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(Files::isDirectory).sorted().toList();
        }
    }

    private static boolean isUnfinished(Path entry) {
        return entry.getFileName().toString().startsWith(UNFINISHED);
    }
}
