package io.paddock.server.doctor.checks;

import io.paddock.server.admin.SpaceReport;
import io.paddock.server.flow.MemoryBudget;

/** Computes the heap that a server needs for a data tree of a given size, according to the server's {@link MemoryBudget}. */
public final class HeapNeed {

    private static final long STEP_BYTES = 64 << 20;

    private HeapNeed() {}

    /** Returns Paddock's default limit on the tree size, in bytes. */
    public static long treeLimit(long heapBytes, int eventLoops) {
        return new MemoryBudget(heapBytes, heapBytes, eventLoops).treeBytes();
    }

    /**
     * Returns the value for {@code ZK_SERVER_HEAP}: three times the tree's size, as in docs/deploy/sizing.md, and at least enough that the
     * server does not warn.
     */
    public static long megabytes(long treeBytes, int eventLoops) {
        long heapBytes = (3 * treeBytes / STEP_BYTES + 1) * STEP_BYTES;
        while (treeBytes >= SpaceReport.WARN_SHARE * treeLimit(heapBytes, eventLoops)) {
            heapBytes += STEP_BYTES;
        }
        return heapBytes >> 20;
    }
}
