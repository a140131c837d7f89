package io.paddock.server.backup;

import io.paddock.common.BusyFiles;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.log.LogCopy;
import io.paddock.server.storage.log.TxnLogReader;
import io.paddock.server.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One backup: a snapshot and the transactions after it, without a gap. Its folder can serve as a server's
 * {@code dataDir}. Immutable; extending a backup creates a new manifest.
 */
record Backup(Path folder, Manifest manifest) {

    /** The name of the subfolder that holds the snapshot and the logs. */
    static final String FILES = "version-2";

    private static final Pattern LOG = Pattern.compile("log\\.[0-9a-f]{1,16}");

    Path files() {
        return folder.resolve(FILES);
    }

    /** Returns the snapshot that the backup starts from. */
    SnapshotFile snapshot() throws BackupProblem, IOException {
        String first = manifest.files().get(0).path();
        return SnapshotFile.list(new FileDisk(), files()).stream()
                .filter(snapshot -> first.equals(FILES + "/" + snapshot.name()))
                .findFirst()
                .orElseThrow(() -> missing(first));
    }

    long bytes() throws IOException {
        long bytes = 0;
        for (Manifest.Entry file : manifest.files()) {
            bytes += Files.size(folder.resolve(file.path()));
        }
        return bytes;
    }

    /**
     * Throws unless every file in the manifest exists with the right checksum, and every unlisted log file starts after the backup's last
     * zxid.
     */
    void check(Disk disk) throws BackupProblem, IOException {
        for (Manifest.Entry file : manifest.files()) {
            Path path = folder.resolve(file.path());
            if (!Files.isRegularFile(path)) {
                throw missing(file.path());
            }
            if (!Sha256.of(disk, path, CopyThrottle.NONE).equals(file.sha256())) {
                throw new BackupProblem("The backup " + folder + " is corrupt: " + file.path()
                        + " has the wrong checksum. Use another copy of it, or an earlier backup.");
            }
        }
        for (String name : unlistedFiles()) {
            if (LOG.matcher(name).matches() && zxidOf(name) <= manifest.last().zxid()) {
                throw new BackupProblem("The backup " + folder + " holds " + FILES + "/" + name
                        + ", which does not belong to it. Move that file away.");
            }
        }
    }

    /**
     * Returns true if the server's log has a different transaction at this backup's last zxid, which means that the backup belongs to
     * another database. Returns false if the comparison is impossible because the server has purged or lost that part of its log.
     */
    boolean contradicts(Disk disk, Path logs) throws IOException {
        boolean contradiction = false;
        if (manifest.lastChecksum() == 0 || !Files.isDirectory(logs)) {
            return false;
        }
        long end = manifest.last().zxid();
        try (TxnLogReader reader = TxnLogReader.following(disk, logs, end - 1)) {
            while (reader.next() && reader.zxid() == end) {
                if (LogCopy.checksum(reader.payload()) == manifest.lastChecksum()) {
                    return false;
                }
                contradiction = true;
            }
        } catch (DamagedData unavailable) {
            return false;
        }
        return contradiction;
    }

    /** Returns the names of files that the manifest does not list. One of them may be a log file that an interrupted backup run has written. */
    List<String> unlistedFiles() throws IOException {
        Set<String> known = manifest.files().stream().map(Manifest.Entry::path).collect(Collectors.toSet());
        try (Stream<Path> found = Files.list(files())) {
            return found.map(file -> file.getFileName().toString())
                    .filter(name -> !known.contains(FILES + "/" + name))
                    .sorted()
                    .toList();
        }
    }

    /** Returns true if a server has used the folder as its data directory. Such a backup is never extended. */
    boolean wasUsed() throws IOException {
        return unlistedFiles().stream()
                .anyMatch(name -> !name.startsWith("unfinished-")
                        && !(LOG.matcher(name).matches()
                                && zxidOf(name) > manifest.last().zxid()));
    }

    private static long zxidOf(String log) {
        return Long.parseUnsignedLong(log.substring(log.indexOf('.') + 1), 16);
    }

    private BackupProblem missing(String path) {
        return new BackupProblem("The backup " + folder + " is incomplete: " + path
                + " is missing. Use another copy of it, or an earlier backup.");
    }

    /**
     * Durably writes the {@link Manifest}, and then the {@link Period}, which records the times that the backup can restore. After a crash
     * between the two writes, the stored period is shorter than it could be, but still correct.
     */
    void write(Period period) throws IOException {
        replace(Manifest.NAME, manifest.text());
        replace(Period.NAME, period.text(manifest));
    }

    private void replace(String name, String text) throws IOException {
        Path target = folder.resolve(name);
        if (Files.exists(target)
                && Files.readString(target, StandardCharsets.ISO_8859_1).equals(text)) {
            return;
        }
        FileDisk disk = FileDisk.ownerOnly();
        Path unfinished = folder.resolve("unfinished-" + name);
        BusyFiles.deleteIfExists(unfinished);
        try (var file = disk.create(unfinished)) {
            file.write(0, StandardCharsets.UTF_8.encode(text));
            file.force();
        }
        disk.rename(unfinished, target);
        disk.forceDirectory(folder);
    }
}
