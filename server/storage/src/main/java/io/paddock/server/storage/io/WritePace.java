package io.paddock.server.storage.io;

/** How a long file goes to the disk: in pieces, each of which is forced. Called by the thread that writes. */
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
