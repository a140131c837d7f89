package io.paddock.server.toolkit;

import io.paddock.client.cli.output.Progress;
import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A read-only file that reports its read position as progress. Used by one thread. */
public final class ProgressReportingFile implements DiskFile {

    private final FileChannel channel;
    private final Progress progress;

    public ProgressReportingFile(Path file, Progress progress) throws IOException {
        channel = FileChannel.open(file, StandardOpenOption.READ);
        this.progress = progress;
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public int read(long position, ByteBuffer into) throws IOException {
        progress.at(position);
        return channel.read(into, position);
    }

    @Override
    public void write(long position, ByteBuffer from) {
        throw new UnsupportedOperationException("the file is read-only");
    }

    @Override
    public void truncate(long size) {
        throw new UnsupportedOperationException("the file is read-only");
    }

    @Override
    public void force() {
        throw new UnsupportedOperationException("the file is read-only");
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
