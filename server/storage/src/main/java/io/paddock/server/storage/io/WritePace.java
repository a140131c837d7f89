package io.paddock.server.storage.io;

/** Paces the writing of a large file, which is written and fsynced in chunks. Called by the writing thread. */
@FunctionalInterface
public interface WritePace {
    int PIECE_BYTES_MAX = 16 << 20;

    /** Returns the size of the next chunk. */
    default int pieceBytes() {
        return PIECE_BYTES_MAX;
    }

    /** Called after a chunk has been fsynced, with the duration of the fsync. May block to slow the writer. */
    void onForced(long tookNanos);
}
