package io.paddock.server.runtime.member;

import io.paddock.server.tree.Tree;
import io.paddock.server.zab.Leading;

/**
 * How much of the heap is there for transactions that wait for the disk: half of what trees and their captures leave (decision 0031).
 *
 * <p>Owned by the replica thread.
 */
final class WaitingRoom {

    /** A healthy disk is behind by one burst of its leader now and then, and long transactions count up to twice. */
    private static final long BYTES_MIN = 3 * Leading.OUTSTANDING_BYTES_MAX;

    private final long heapBytes;
    private long nextTreeBytes;

    WaitingRoom(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    /** A leader's tree of that size is in the heap too, or is being made, until {@link #onTreeSaved}. */
    void onTreeReceived(long treeBytes) {
        nextTreeBytes = treeBytes;
    }

    void onTreeSaved() {
        nextTreeBytes = 0;
    }

    long bytesBeside(Tree tree) {
        return Math.max(BYTES_MIN, (heapBytes - tree.heapBytes() - tree.capturedBytes() - nextTreeBytes) / 2);
    }
}
