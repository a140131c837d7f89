package io.paddock.server.storage.io;

/** Paces the writing of a large file, which is written and fsynced in pieces. Called by the writing thread. */
@FunctionalInterface
public interface WritePace {
    int PIECE_BYTES_MAX = 16 << 20;

    /** Of the next piece. */
    default int pieceBytes() {
        return PIECE_BYTES_MAX;
    }

    /** A piece is with the disk, which took so long over it. It may wait. */
    void onForced(long tookNanos);
}
