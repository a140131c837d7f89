package io.paddock.server.storage.io;

import io.paddock.server.storage.UncachedFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * Fills a new file in pieces of whole blocks, so that they can pass the cache of the system. Such a piece is with the disk when its write
 * returns, and needs no force to keep it out of the log's way; one that has gone into the cache after all gets one, as in a {@link
 * DiskOutputStream}. Closing forces and closes the file.
 */
public final class UncachedOutputStream extends OutputStream {
    /** Smaller ones would take more of the disk's time together. */
    public static final int PIECE_BYTES_MIN = 256 << 10;

    private final UncachedFile file;
    private final WritePace pace;
    private final ByteBuffer piece;
    private long position;
    private long forcedPosition;
    private boolean closed;

    /**
     * Takes ownership of the file.
     *
     * @param memory of {@link BlockMemory}; borrowed until this is closed
     */
    public UncachedOutputStream(UncachedFile file, WritePace pace, ByteBuffer memory) {
        this.file = file;
        this.pace = pace;
        this.piece = memory;
        beginPiece();
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] from, int start, int length) throws IOException {
        int done = 0;
        while (done < length) {
            int count = Math.min(length - done, piece.remaining());
            piece.put(from, start + done, count);
            done += count;
            if (!piece.hasRemaining()) {
                endPiece();
            }
        }
    }

    private void beginPiece() {
        int bytes = Math.min(piece.capacity(), Math.max(PIECE_BYTES_MIN, pace.pieceBytes()));
        piece.clear().limit(bytes - bytes % UncachedFile.BLOCK_BYTES);
    }

    private void endPiece() throws IOException {
        long startNanos = System.nanoTime();
        writePiece();
        if (file.isRefused() || position - forcedPosition >= WritePace.PIECE_BYTES_MAX) { // The disk has a cache, too.
            file.force();
            forcedPosition = position;
        }
        pace.onForced(System.nanoTime() - startNanos);
        beginPiece();
    }

    private void writePiece() throws IOException {
        int count = piece.position();
        file.write(position, piece.flip());
        position += count;
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try (file) {
            writePiece();
            file.force();
        }
    }
}
