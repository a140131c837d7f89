package io.paddock.faults;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** Real files in directories that behave like a small file system. It needs no privileges, and skips fsync. Thread-safe. */
final class QuotaDisk implements Disk {

    private final Disk disk = new FileDisk();
    private final long totalBytes;
    private long ownBytes;
    private long foreignBytes;

    QuotaDisk(long totalBytes) {
        this.totalBytes = totalBytes;
    }

    /** Another program takes all but that many of the free bytes. */
    synchronized void fillUpTo(long leftBytes) {
        foreignBytes = totalBytes - ownBytes - leftBytes;
    }

    /** The other program's files are deleted. */
    synchronized void clear() {
        foreignBytes = 0;
    }

    /** The bytes of the server's files. */
    synchronized long ownBytes() {
        return ownBytes;
    }

    @Override
    public long totalBytes(Path directory) {
        return totalBytes;
    }

    @Override
    public synchronized long freeBytes(Path directory) {
        return totalBytes - ownBytes - foreignBytes;
    }

    @Override
    public DiskFile read(Path file) throws IOException {
        return disk.read(file);
    }

    @Override
    public DiskFile edit(Path file) throws IOException {
        return new CountedFile(disk.edit(file));
    }

    @Override
    public DiskFile create(Path file) throws IOException {
        return new CountedFile(disk.create(file));
    }

    @Override
    public boolean exists(Path file) throws IOException {
        return disk.exists(file);
    }

    @Override
    public long size(Path file) throws IOException {
        return disk.size(file);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        long replacedBytes = exists(to) ? size(to) : 0;
        disk.rename(from, to);
        ownBytes -= replacedBytes;
    }

    @Override
    public synchronized void delete(Path file) throws IOException {
        long bytes = size(file);
        disk.delete(file);
        ownBytes -= bytes;
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        disk.createDirectories(directory);
    }

    @Override
    public void forceDirectory(Path directory) {}

    private synchronized void extend(DiskFile file, long position, ByteBuffer bytes) throws IOException {
        long growth = Math.max(0, position + bytes.remaining() - file.size());
        if (growth > totalBytes - ownBytes - foreignBytes) {
            throw new IOException("No space left on device");
        }
        file.write(position, bytes);
        ownBytes += growth;
    }

    private synchronized void shorten(DiskFile file, long size) throws IOException {
        ownBytes -= Math.max(0, file.size() - size);
        file.truncate(size);
    }

    private final class CountedFile implements DiskFile {
        private final DiskFile file;

        CountedFile(DiskFile file) {
            this.file = file;
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            return file.read(position, into);
        }

        @Override
        public void write(long position, ByteBuffer from) throws IOException {
            extend(file, position, from);
        }

        @Override
        public void truncate(long size) throws IOException {
            shorten(file, size);
        }

        @Override
        public void force() {}

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
