package io.paddock.server.storage.io;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A disk that reports each finished fsync, so that a long task with several fsyncs is not mistaken for a hung disk. Immutable.
 *
 * @param moved the progress callback, which runs after each fsync on the thread that has waited for it
 */
public record ProgressDisk(Disk disk, Runnable moved) implements ForwardingDisk {

    @Override
    public DiskFile edit(Path file) throws IOException {
        return new ProgressFile(disk.edit(file), moved);
    }

    @Override
    public DiskFile create(Path file) throws IOException {
        return new ProgressFile(disk.create(file), moved);
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        disk.forceDirectory(directory);
        moved.run();
    }

    private record ProgressFile(DiskFile file, Runnable moved) implements ForwardingFile {

        @Override
        public void force() throws IOException {
            file.force();
            moved.run();
        }
    }
}
