package io.paddock.cluster.procedures;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.paddock.testsupport.FileTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A {@code version-2} directory or a copy of one, with the file commands that operators' scripts run on it. */
record DataDirectory(Path path) {

    static final String LOGS = "log.*";
    static final String SNAPSHOTS = "snapshot.*";
    static final String EPOCHS = "*Epoch";

    /** Every file of ZooKeeper or Paddock that is neither a log nor a snapshot. */
    static final String OTHER_FILES = "{*Epoch,paddock.*}";

    /** A complete snapshot ends with the string "/". */
    private static final ByteBuffer SNAPSHOT_END = ByteBuffer.wrap(new byte[] {0, 0, 0, 1, '/'});

    /** Like {@code cp -a}. */
    void copyTo(DataDirectory target) throws IOException {
        copyTo(target, "*");
    }

    void copyTo(DataDirectory target, String glob) throws IOException {
        for (Path file : FileTree.list(path, glob)) {
            target.add(file);
        }
    }

    /** Like rsync, this skips a file that a running server has renamed since the listing. */
    void add(Path file) throws IOException {
        Path copy = Files.createDirectories(path).resolve(file.getFileName());
        try {
            if (Files.isDirectory(file)) {
                FileTree.copy(file, copy, COPY_ATTRIBUTES, REPLACE_EXISTING);
            } else {
                Files.copy(file, copy, COPY_ATTRIBUTES, REPLACE_EXISTING);
            }
        } catch (NoSuchFileException vanished) {
            System.out.println("Not copied, because it has vanished: " + file);
        }
    }

    void replaceWith(DataDirectory source) throws IOException {
        erase();
        source.copyTo(this);
    }

    /** Like {@code rm -rf version-2}. */
    void erase() throws IOException {
        if (Files.exists(path)) {
            FileTree.delete(path);
        }
    }

    void delete(String glob) throws IOException {
        for (Path file : FileTree.list(path, glob)) {
            Files.delete(file);
        }
    }

    /** Deletes all but the logs and the snapshots that {@code ls -t} lists first. */
    void keepNewest(int count) throws IOException {
        for (String glob : List.of(LOGS, SNAPSHOTS)) {
            for (Path file : newestFirst(glob).stream().skip(count).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** Like {@code find -type f -mtime +N -delete}, which spares no name. */
    void deleteOlderThan(FileTime time) throws IOException {
        for (Path file : FileTree.list(path)) {
            if (Files.isRegularFile(file) && Files.getLastModifiedTime(file).compareTo(time) < 0) {
                Files.delete(file);
            }
        }
    }

    Path newest(String glob) throws IOException {
        return newestFirst(glob).get(0);
    }

    /** Files of the same time are sorted by the zxid in their names. */
    private List<Path> newestFirst(String glob) throws IOException {
        record Entry(Path file, FileTime modified) {}
        List<Entry> entries = new ArrayList<>();
        for (Path file : FileTree.list(path, glob)) {
            entries.add(new Entry(file, Files.getLastModifiedTime(file)));
        }
        return entries.stream()
                .sorted(Comparator.comparing(Entry::modified)
                        .thenComparingLong(entry -> zxid(entry.file()))
                        .reversed())
                .map(Entry::file)
                .toList();
    }

    /** Returns the zxid in the name of a log or a snapshot. */
    static long zxid(Path file) {
        return Long.parseLong(file.getFileName().toString().split("\\.", -1)[1], 16);
    }

    static boolean isCompleteSnapshot(Path file) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(file)) {
            ByteBuffer end = ByteBuffer.allocate(SNAPSHOT_END.capacity());
            channel.position(Math.max(0, channel.size() - end.capacity())).read(end);
            return end.flip().equals(SNAPSHOT_END);
        }
    }
}
