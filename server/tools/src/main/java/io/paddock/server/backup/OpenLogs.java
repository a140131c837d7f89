package io.paddock.server.backup;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.log.LogFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A read-only view of the log files that a backup needs. It keeps them open, so they stay readable if the server purges them during a long
 * copy. Files that the server creates later are not in the view.
 *
 * <p>Used by one thread.
 */
final class OpenLogs implements Disk, Closeable {

    /**
     * The maximum number of files to keep open, well below the usual limit of a process. Any newer files are opened only when they are
     * read. That is a small risk, because the server purges the oldest files first.
     */
    private static final int OPEN_MAX = 2_000;

    private final Disk disk;
    private final List<String> names;
    private final Map<Path, DiskFile> open = new HashMap<>();

    /** Opens the log file that may hold {@code zxid}, and all later ones. */
    OpenLogs(Disk disk, Path directory, long zxid) throws IOException {
        this.disk = disk;
        List<LogFile> all = LogFile.list(disk, directory);
        long first = all.stream()
                .mapToLong(LogFile::zxid)
                .filter(start -> start < zxid)
                .max()
                .orElse(0);
        List<Path> needed = all.stream()
                .filter(log -> log.zxid() >= first)
                .map(LogFile::path)
                .toList();
        this.names = needed.stream()
                .map(file -> file.getFileName().toString())
                .sorted()
                .toList();
        try {
            for (Path file : needed.subList(0, Math.min(OPEN_MAX, needed.size()))) {
                open.put(file, disk.read(file));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    @Override
    public DiskFile read(Path file) throws IOException {
        return open.containsKey(file) ? new NonClosingFile(open.get(file)) : disk.read(file);
    }

    @Override
    public boolean exists(Path file) throws IOException {
        return open.containsKey(file) || disk.exists(file);
    }

    @Override
    public long size(Path file) throws IOException {
        return open.containsKey(file) ? open.get(file).size() : disk.size(file);
    }

    @Override
    public List<String> list(Path directory) {
        return names;
    }

    @Override
    public boolean isFolder(Path path) {
        return false;
    }

    @Override
    public void close() throws IOException {
        for (DiskFile file : open.values()) {
            file.close();
        }
    }

    @Override
    public DiskFile edit(Path file) {
        throw readOnly();
    }

    @Override
    public DiskFile create(Path file) {
        throw readOnly();
    }

    @Override
    public void rename(Path from, Path to) {
        throw readOnly();
    }

    @Override
    public void delete(Path file) {
        throw readOnly();
    }

    @Override
    public void createDirectories(Path directory) {
        throw readOnly();
    }

    @Override
    public void forceDirectory(Path directory) {
        throw readOnly();
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("a backup does not change the server's log");
    }

    /** A view of an open file that ignores {@code close()}, so the file stays open for the next reader. */
    private record NonClosingFile(DiskFile file) implements DiskFile {

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            return file.read(position, into);
        }

        @Override
        public void write(long position, ByteBuffer from) {
            throw readOnly();
        }

        @Override
        public void truncate(long size) {
            throw readOnly();
        }

        @Override
        public void force() {
            throw readOnly();
        }

        @Override
        public void close() {}
    }
}
