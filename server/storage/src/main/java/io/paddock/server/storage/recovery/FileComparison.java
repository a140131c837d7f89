package io.paddock.server.storage.recovery;

import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** An output stream that compares its input with a file, and writes nothing. Used by one thread. */
final class FileComparison extends OutputStream {

    private final DiskFile file;
    private long position;
    private boolean differs;

    FileComparison(DiskFile file) {
        this.file = file;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        ByteBuffer stored = ByteBuffer.allocate(length);
        while (stored.hasRemaining() && file.read(position + stored.position(), stored) > 0) {}
        differs |= !stored.flip().equals(ByteBuffer.wrap(bytes, from, length));
        position += length;
    }

    boolean isEqual() throws IOException {
        return !differs && position == file.size();
    }
}
