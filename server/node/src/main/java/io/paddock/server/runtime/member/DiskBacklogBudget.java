package io.paddock.server.runtime.member;

import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.tree.Tree;

/**
 * The heap budget for transactions that have not been written to disk yet (decision 0031). The budget is half of the free heap, but has a
 * minimum (see {@link MemoryBudget#diskBacklogBytes}). The tree, the old znode versions that running snapshots retain, and the clients'
 * connections and watches all count as used heap.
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

    long budgetBytes(Tree tree, long clientStateBytes) {
        return memory.diskBacklogBytes(tree.heapBytes() + tree.capturedBytes() + nextTreeBytes + clientStateBytes);
    }
}
