package io.paddock.server.storage.io;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Passes each call to another disk, except that {@link #startFsync} runs its work in the calling thread. */
public interface ForwardingDisk extends Disk {

    Disk disk();

    @Override
    default DiskFile read(Path file) throws IOException {
        return disk().read(file);
    }

    @Override
    default boolean isPrivate() {
        return disk().isPrivate();
    }

    @Override
    default long totalBytes(Path directory) {
        return disk().totalBytes(directory);
    }

    @Override
    default long freeBytes(Path directory) {
        return disk().freeBytes(directory);
    }

    @Override
    default boolean hasOtherLinks(Path file) {
        return disk().hasOtherLinks(file);
    }

    @Override
    default void separateFromOtherLinks(Path file) throws IOException {
        disk().separateFromOtherLinks(file);
    }

    @Override
    default boolean isSameFileSystem(Path one, Path other) {
        return disk().isSameFileSystem(one, other);
    }

    @Override
    default boolean exists(Path file) throws IOException {
        return disk().exists(file);
    }

    @Override
    default long size(Path file) throws IOException {
        return disk().size(file);
    }

    @Override
    default List<String> list(Path directory) throws IOException {
        return disk().list(directory);
    }

    @Override
    default void rename(Path from, Path to) throws IOException {
        disk().rename(from, to);
    }

    @Override
    default void delete(Path file) throws IOException {
        disk().delete(file);
    }

    @Override
    default void createDirectories(Path directory) throws IOException {
        disk().createDirectories(directory);
    }

    @Override
    default DiskFile edit(Path file) throws IOException {
        return disk().edit(file);
    }

    @Override
    default DiskFile create(Path file) throws IOException {
        return disk().create(file);
    }

    @Override
    default void forceDirectory(Path directory) throws IOException {
        disk().forceDirectory(directory);
    }
}
