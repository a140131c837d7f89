package io.paddock.server.runtime.member;

import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.tree.Tree;

/**
 * The heap budget for transactions that wait for the disk: half of the heap that trees, tree captures and clients leave
 * free (decision 0031).
 *
 * <p>Owned by the replica thread.
 */
final class DiskBacklogBudget {

    private final MemoryBudget memory;
    private long nextTreeBytes;

    DiskBacklogBudget(MemoryBudget memory) {
        this.memory = memory;
    }

    /** Counts a second tree of this size, received from the leader or still loading, until {@link #onTreeSaved}. */
    void onTreeReceived(long treeBytes) {
        nextTreeBytes = treeBytes;
    }

    void onTreeSaved() {
        nextTreeBytes = 0;
    }

    long bytesBeside(Tree tree, long clientStateBytes) {
        return memory.diskBacklogBytes(tree.heapBytes() + tree.capturedBytes() + nextTreeBytes + clientStateBytes);
    }
}
