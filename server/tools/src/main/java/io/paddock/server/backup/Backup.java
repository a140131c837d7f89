package io.paddock.server.backup;

import io.paddock.common.BusyFiles;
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

    /** Where its snapshot and its logs are. */
    static final String FILES = "version-2";

    private static final Pattern LOG = Pattern.compile("log\\.[0-9a-f]{1,16}");

    Path files() {
        return folder.resolve(FILES);
    }

    /** With which it begins. */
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

    /** Throws unless each file of the manifest is there and as it was written, and no other stands between them. */
    void check() throws BackupProblem, IOException {
        for (Manifest.Entry file : manifest.files()) {
            Path path = folder.resolve(file.path());
            if (!Files.isRegularFile(path)) {
                throw missing(file.path());
            }
            if (!Sha256.of(path, CopyThrottle.NONE).equals(file.sha256())) {
                throw new BackupProblem("The backup " + folder + " is corrupt: " + file.path()
                        + " has the wrong checksum. Use another copy of it, or an earlier backup.");
            }
        }
        for (String name : strangers()) {
            if (LOG.matcher(name).matches() && zxidOf(name) <= manifest.last().zxid()) {
                throw new BackupProblem("The backup " + folder + " holds " + FILES + "/" + name
                        + ", which does not belong to it. Move that file away.");
            }
        }
    }

    /**
     * Whether a server's log has another transaction where this backup ends: then it is a backup of another database. False also
     * if that cannot be told, as the server has removed that part of its log, or lost it.
     */
    boolean contradicts(Path logs) throws IOException {
        boolean contradiction = false;
        if (manifest.lastChecksum() == 0 || !Files.isDirectory(logs)) {
            return false;
        }
        long end = manifest.last().zxid();
        try (TxnLogReader reader = TxnLogReader.following(new FileDisk(), logs, end - 1)) {
            while (reader.next() && reader.zxid() == end) {
                if (LogCopy.checksum(reader.payload()) == manifest.lastChecksum()) {
                    return false;
                }
                contradiction = true;
            }
        } catch (DamagedData notThere) {
            return false;
        }
        return contradiction;
    }

    /** What lies beside its files. The next log may be there, from an attempt that was broken off. */
    List<String> strangers() throws IOException {
        Set<String> known = manifest.files().stream().map(Manifest.Entry::path).collect(Collectors.toSet());
        try (Stream<Path> found = Files.list(files())) {
            return found.map(file -> file.getFileName().toString())
                    .filter(name -> !known.contains(FILES + "/" + name))
                    .sorted()
                    .toList();
        }
    }

    /** Whether a server has written to it: then it is that server's, and is not gone on with. */
    boolean wasUsed() throws IOException {
        return strangers().stream()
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

    /** Replaces the manifest and the period, durably. A crash between the two leaves a shorter period, never a wrong one. */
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
