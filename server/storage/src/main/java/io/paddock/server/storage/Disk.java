package io.paddock.server.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * The file system, as small as this room needs it. A name that was created, renamed or deleted is only sure to stay so
 * after {@link #forceDirectory}; bytes are only sure to stay after {@link DiskFile#force}.
 */
public interface Disk {

    /** More than any disk has, and small enough to add to. */
    long UNKNOWN_FREE_BYTES = Long.MAX_VALUE / 4;

    /** Whether only this process can see it. Then nobody else has to be kept out of its directories. */
    default boolean isPrivate() {
        return false;
    }

    /** The size of the directory's file system, or 0 if it is unknown. */
    default long totalBytes(Path directory) {
        return 0;
    }

    /** What this process may still write to the directory's file system, or {@link #UNKNOWN_FREE_BYTES}. */
    default long freeBytes(Path directory) {
        return UNKNOWN_FREE_BYTES;
    }

    /** Returns true if in doubt. */
    default boolean isSameFileSystem(Path one, Path other) {
        return true;
    }

    /** Whether the file has another hard link, as in a backup by {@code cp -al}. Returns true if in doubt. */
    default boolean hasOtherLinks(Path file) {
        return false;
    }

    /** Replaces a file that has another hard link with a copy, so that a write to it changes no backup and no clone. */
    default void separateFromOtherLinks(Path file) throws IOException {}

    /** Opens an existing file for reading. */
    DiskFile read(Path file) throws IOException;

    /** Opens an existing file for reading and writing. */
    DiskFile edit(Path file) throws IOException;

    /** Makes a new, empty file. Throws {@link java.nio.file.FileAlreadyExistsException} if the name is taken. */
    DiskFile create(Path file) throws IOException;

    boolean exists(Path file) throws IOException;

    long size(Path file) throws IOException;

    /** The names in a directory, sorted as text. */
    List<String> list(Path directory) throws IOException;

    /** Gives a file another name at once; a file that had this name is gone. */
    void rename(Path from, Path to) throws IOException;

    void delete(Path file) throws IOException;

    default void deleteIfExists(Path file) throws IOException {
        if (exists(file)) {
            delete(file);
        }
    }

    /** Makes a directory and its parents; nothing happens if it is there. */
    void createDirectories(Path directory) throws IOException;

    /** Returns when the names in this directory are on stable storage. */
    void forceDirectory(Path directory) throws IOException;

    /** Lets independent fsyncs overlap. A disk whose fsyncs take no time runs the work at once. */
    default BackgroundFsync startFsync(BackgroundFsync.Work work) throws IOException {
        work.run();
        return BackgroundFsync.DONE;
    }

    /** Null if the file is too short, gone, or a folder. A negative position counts from the end. */
    default ByteBuffer tryRead(Path path, int position, int length) throws IOException {
        try (DiskFile file = read(path)) {
            long from = position < 0 ? file.size() + position : position;
            ByteBuffer bytes = ByteBuffer.allocate(length);
            while (from >= 0 && bytes.hasRemaining() && file.read(from + bytes.position(), bytes) > 0) {}
            return bytes.hasRemaining() ? null : bytes;
        } catch (IOException e) {
            if (exists(path) && !isFolder(path)) {
                throw e;
            }
            return null; // A purge may have been faster.
        }
    }

    default boolean isFolder(Path path) {
        try {
            list(path);
            return true;
        } catch (IOException file) {
            return false;
        }
    }
}
