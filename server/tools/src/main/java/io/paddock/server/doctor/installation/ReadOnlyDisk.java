package io.paddock.server.doctor.installation;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the real file system and discards every change, so that the server's recovery can run as a dry run. Files are opened only for reading. */
public final class ReadOnlyDisk implements Disk {

    private final Disk real = new FileDisk();

    @Override
    public DiskFile read(Path file) throws IOException {
        return real.read(file);
    }

    @Override
    public DiskFile edit(Path file) {
        return new Discarded();
    }

    @Override
    public DiskFile create(Path file) {
        return new Discarded();
    }

    @Override
    public boolean exists(Path file) throws IOException {
        return real.exists(file);
    }

    @Override
    public long size(Path file) throws IOException {
        return real.size(file);
    }

    /** Treats a missing directory as empty, as it would be after the server has created it. */
    @Override
    public List<String> list(Path directory) throws IOException {
        return Files.notExists(directory) ? List.of() : real.list(directory);
    }

    @Override
    public boolean isFolder(Path path) {
        return real.isFolder(path);
    }

    @Override
    public void rename(Path from, Path to) {}

    @Override
    public void delete(Path file) {}

    @Override
    public void createDirectories(Path directory) {}

    @Override
    public void forceDirectory(Path directory) {}

    /** A file that stays empty. */
    private static final class Discarded implements DiskFile {
        @Override
        public long size() {
            return 0;
        }

        @Override
        public int read(long position, ByteBuffer into) {
            return -1;
        }

        @Override
        public void write(long position, ByteBuffer from) {
            from.position(from.limit());
        }

        @Override
        public void truncate(long size) {}

        @Override
        public void force() {}

        @Override
        public void close() {}
    }
}
