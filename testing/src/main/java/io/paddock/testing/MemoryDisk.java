package io.paddock.testing;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** An in-memory disk, which keeps its files until it is garbage-collected. Thread-safe. */
final class MemoryDisk implements Disk {

    private final TreeMap<Path, Content> files = new TreeMap<>();
    private final TreeSet<Path> directories = new TreeSet<>();

    @Override
    public boolean isPrivate() {
        return true;
    }

    @Override
    public DiskFile read(Path file) throws IOException {
        return content(file);
    }

    @Override
    public DiskFile edit(Path file) throws IOException {
        return content(file);
    }

    @Override
    public synchronized DiskFile create(Path file) throws IOException {
        needDirectory(file.getParent());
        Content content = new Content();
        if (files.putIfAbsent(file, content) != null) {
            throw new FileAlreadyExistsException(file.toString());
        }
        return content;
    }

    @Override
    public synchronized boolean exists(Path file) {
        return files.containsKey(file) || directories.contains(file);
    }

    @Override
    public long size(Path file) throws IOException {
        return content(file).size();
    }

    @Override
    public synchronized List<String> list(Path directory) throws IOException {
        needDirectory(directory);
        return Stream.concat(files.keySet().stream(), directories.stream())
                .filter(path -> directory.equals(path.getParent()))
                .map(path -> path.getFileName().toString())
                .sorted()
                .toList();
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        files.put(to, content(from));
        files.remove(from);
    }

    @Override
    public synchronized void delete(Path file) throws IOException {
        content(file);
        files.remove(file);
    }

    @Override
    public synchronized void createDirectories(Path directory) {
        for (Path each = directory; each != null; each = each.getParent()) {
            directories.add(each);
        }
    }

    @Override
    public synchronized void forceDirectory(Path directory) throws IOException {
        needDirectory(directory);
    }

    private synchronized Content content(Path file) throws IOException {
        Content content = files.get(file);
        if (content == null) {
            throw new NoSuchFileException(file.toString());
        }
        return content;
    }

    private void needDirectory(Path directory) throws IOException {
        if (!directories.contains(directory)) {
            throw new NoSuchFileException(directory.toString());
        }
    }

    /** The content of one file, shared by all its readers and writers. */
    private static final class Content implements DiskFile {
        private byte[] bytes = new byte[0];
        private int size;

        @Override
        public synchronized long size() {
            return size;
        }

        @Override
        public synchronized int read(long position, ByteBuffer into) {
            if (position >= size) {
                return into.hasRemaining() ? -1 : 0;
            }
            int count = (int) Math.min(into.remaining(), size - position);
            into.put(bytes, (int) position, count);
            return count;
        }

        @Override
        public synchronized void write(long position, ByteBuffer from) {
            int end = Math.toIntExact(position + from.remaining());
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(Integer.MAX_VALUE - 8, Math.max(end, 2L * bytes.length)));
            }
            from.get(bytes, (int) position, from.remaining());
            size = Math.max(size, end);
        }

        @Override
        public synchronized void truncate(long newSize) {
            if (newSize < size) {
                Arrays.fill(bytes, (int) newSize, size, (byte) 0);
                size = (int) newSize;
            }
        }

        @Override
        public void force() {}

        @Override
        public void close() {}
    }
}
