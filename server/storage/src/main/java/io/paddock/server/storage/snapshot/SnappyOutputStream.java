package io.paddock.server.storage.snapshot;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Packs {@link SnappyFraming}. Used by one thread. */
final class SnappyOutputStream extends OutputStream {

    private final DataOutputStream file;
    private final SnappyCompressor packer = new SnappyCompressor();
    private final byte[] block = new byte[SnappyFraming.BLOCK_BYTES + SnappyDecompressor.SLACK_BYTES];
    private int filled;

    SnappyOutputStream(OutputStream file) throws IOException {
        this.file = new DataOutputStream(file);
        this.file.write(SnappyFraming.MAGIC);
        this.file.writeInt(SnappyFraming.VERSION);
        this.file.writeInt(SnappyFraming.VERSION);
    }

    @Override
    public void write(int value) throws IOException {
        block[filled++] = (byte) value;
        packIfFull();
    }

    @Override
    public void write(byte[] from, int start, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int count = Math.min(length - done, SnappyFraming.BLOCK_BYTES - filled);
            System.arraycopy(from, start + done, block, filled, count);
            filled += count;
            done += count;
            packIfFull();
        }
    }

    @Override
    public void close() throws IOException {
        try (file) {
            pack();
        }
    }

    private void packIfFull() throws IOException {
        if (filled == SnappyFraming.BLOCK_BYTES) {
            pack();
        }
    }

    private void pack() throws IOException {
        if (filled > 0) {
            int length = packer.pack(block, filled);
            file.writeInt(length);
            file.write(packer.bytes(), 0, length);
            filled = 0;
        }
    }
}
