package io.paddock.server.toolkit;

import io.paddock.client.cli.output.Progress;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.io.ForwardingDisk;
import io.paddock.server.storage.io.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A disk that shows which file is being read or written, and how much of it has been read. Used by one thread. */
public final class MeteredDisk implements ForwardingDisk {

    private final Disk disk;
    private final Progress progress;

    /** The file that the progress line describes. */
    private MeteredFile shown;

    public MeteredDisk(Disk disk, Progress progress) {
        this.disk = disk;
        this.progress = progress;
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public boolean isFolder(Path path) {
        return disk.isFolder(path);
    }

    @Override
    public DiskFile read(Path file) throws IOException {
        return new MeteredFile(disk.read(file), "Reading " + file.getFileName()).show();
    }

    @Override
    public DiskFile create(Path file) throws IOException {
        return new MeteredFile(disk.create(file), "Writing " + file.getFileName()).show();
    }

    private final class MeteredFile implements ForwardingFile {
        private final DiskFile file;
        private final String label;

        MeteredFile(DiskFile file, String label) {
            this.file = file;
            this.label = label;
        }

        @SuppressWarnings("ReferenceEquality") // A file may be open several times.
        MeteredFile show() throws IOException {
            if (shown != this) {
                shown = this;
                progress.begin(label, file.size());
            }
            return this;
        }

        @Override
        public DiskFile file() {
            return file;
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            show();
            progress.at(position);
            return file.read(position, into);
        }

        @Override
        public void write(long position, ByteBuffer from) throws IOException {
            progress.advance(0);
            file.write(position, from);
        }

        @Override
        public void force() throws IOException {
            file.force();
        }
    }
}
