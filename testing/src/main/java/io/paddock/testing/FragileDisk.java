package io.paddock.testing;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;

/**
 * A disk wrapper that injects write failures. It is used for one run of a server. All operations pass through until the test makes the disk
 * fail or kills the server; after that, writes fail. A restarted server gets a new wrapper around the same disk. Tests of an application
 * that embeds a server can also use this class. Thread-safe.
 */
public final class FragileDisk implements Disk {

    /** The operations that modify a disk. */
    public enum Change {
        /** Creating a file. */
        CREATE,
        /** Opening an existing file for writing. */
        EDIT,
        /** Writing to a file. */
        WRITE,
        /** Truncating a file. */
        TRUNCATE,
        /** An fsync of a file. */
        FORCE,
        /** Renaming a file. */
        RENAME,
        /** Deleting a file. */
        DELETE,
        /** Creating a directory. */
        CREATE_DIRECTORY,
        /** An fsync of a directory. */
        FORCE_DIRECTORY
    }

    private record Failure(String message, BiPredicate<Change, Path> refuses) {}

    private final Disk disk;
    private final AtomicInteger refusals = new AtomicInteger();
    /** Null while the disk works normally. */
    private volatile Failure failure;

    /** Wraps a disk. The wrapper works normally until {@link #fail} is called. */
    public FragileDisk(Disk disk) {
        this.disk = disk;
    }

    /** Makes every later change throw an {@link IOException} with this message. */
    public void fail(String message) {
        fail(message, (change, path) -> true);
    }

    /** Makes the later changes that match the predicate throw an {@link IOException} with this message. */
    public void fail(String message, BiPredicate<Change, Path> refuses) {
        failure = new Failure(message, refuses);
    }

    /** Lets all changes succeed again. */
    public void repair() {
        failure = null;
    }

    /** Returns the number of changes that this wrapper has failed. */
    public int refusals() {
        return refusals.get();
    }

    private void throwIfFailing(Change change, Path path) throws IOException {
        Failure now = failure;
        if (now != null && now.refuses.test(change, path)) {
            refusals.incrementAndGet();
            throw new IOException(now.message);
        }
    }

    @Override
    public boolean isPrivate() {
        return disk.isPrivate();
    }

    @Override
    public DiskFile read(Path file) throws IOException {
        return new OpenFile(file, disk.read(file));
    }

    @Override
    public DiskFile edit(Path file) throws IOException {
        throwIfFailing(Change.EDIT, file);
        return new OpenFile(file, disk.edit(file));
    }

    @Override
    public DiskFile create(Path file) throws IOException {
        throwIfFailing(Change.CREATE, file);
        return new OpenFile(file, disk.create(file));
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
    public void rename(Path from, Path to) throws IOException {
        throwIfFailing(Change.RENAME, from);
        disk.rename(from, to);
    }

    @Override
    public void delete(Path file) throws IOException {
        throwIfFailing(Change.DELETE, file);
        disk.delete(file);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        throwIfFailing(Change.CREATE_DIRECTORY, directory);
        disk.createDirectories(directory);
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        throwIfFailing(Change.FORCE_DIRECTORY, directory);
        disk.forceDirectory(directory);
    }

    private final class OpenFile implements DiskFile {
        private final Path path;
        private final DiskFile file;

        OpenFile(Path path, DiskFile file) {
            this.path = path;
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
            throwIfFailing(Change.WRITE, path);
            file.write(position, from);
        }

        @Override
        public void truncate(long size) throws IOException {
            throwIfFailing(Change.TRUNCATE, path);
            file.truncate(size);
        }

        @Override
        public void force() throws IOException {
            throwIfFailing(Change.FORCE, path);
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
