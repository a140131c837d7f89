package io.paddock.server.runtime.history;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.io.ForwardingDisk;
import io.paddock.server.storage.io.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A disk that reports how far each file has been read. Immutable. */
record ObservedDisk(Disk disk, Observer observer) implements ForwardingDisk {

    interface Observer {
        /** Called by the reading thread, before each read. */
        void onRead(Path path, long position, long sizeBytes);
    }

    @Override
    public DiskFile read(Path path) throws IOException {
        long sizeBytes = disk.size(path);
        return new ObservedFile(disk.read(path), path, sizeBytes, observer);
    }

    private record ObservedFile(DiskFile file, Path path, long sizeBytes, Observer observer) implements ForwardingFile {

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            observer.onRead(path, position, sizeBytes);
            return file.read(position, into);
        }
    }
}
