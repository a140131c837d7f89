package io.paddock.server.storage.io;

import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Fills a new file, and forces it now and then: if hundreds of megabytes waited for one force at the end, the forces of
 * the transaction log on the same disk would wait behind it. Closing forces and closes the file.
 */
public final class DiskOutputStream extends OutputStream {

    private final DiskFile file;
    private final WritePace pace;
    private long position;
    private long pieceEnd;
    private boolean closed;

    /** @param moved called after each force but the last */
    public DiskOutputStream(DiskFile file, Runnable moved) {
        this(file, tookNanos -> moved.run());
    }

    public DiskOutputStream(DiskFile file, WritePace pace) {
        this.file = file;
        this.pace = pace;
        this.pieceEnd = pace.pieceBytes();
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] from, int start, int length) throws IOException {
        int done = 0;
        while (done < length) {
            int count = (int) Math.min(length - done, pieceEnd - position);
            file.write(position, ByteBuffer.wrap(from, start + done, count));
            position += count;
            done += count;
            if (position == pieceEnd) {
                long startNanos = System.nanoTime();
                file.force();
                pace.onForced(System.nanoTime() - startNanos);
                pieceEnd += pace.pieceBytes();
            }
        }
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try (file) {
            file.force();
        }
    }
}
