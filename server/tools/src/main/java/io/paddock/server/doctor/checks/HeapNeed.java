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

    /** Returns the longest request that a server with this heap accepts even if its tree is full. */
    public static int largestRequest(long heapBytes, int eventLoops) {
        MemoryBudget budget = new MemoryBudget(heapBytes, heapBytes, eventLoops);
        return budget.largestRequestBytes(budget.treeBytes());
    }

    /** Whether the heap has space for every request that {@code jute.maxbuffer} permits, as far as any heap has. */
    public static boolean holdsRequests(long heapBytes, int eventLoops, int maxBufferBytes) {
        return largestRequest(heapBytes, eventLoops) >= Math.min(maxBufferBytes, MemoryBudget.REQUEST_BYTES_MAX);
    }

    /**
     * Returns the value for {@code ZK_SERVER_HEAP}: three times the tree's size, as in docs/deploy/sizing.md, and at least enough that the
     * server warns neither of the tree nor of {@code jute.maxbuffer}.
     *
     * @param maxBufferBytes 0 for a tool that only loads the tree
     */
    public static long megabytes(long treeBytes, int eventLoops, int maxBufferBytes) {
        long heapBytes = (3 * treeBytes / STEP_BYTES + 1) * STEP_BYTES;
        while (treeBytes >= SpaceReport.WARN_SHARE * treeLimit(heapBytes, eventLoops)
                || !holdsRequests(heapBytes, eventLoops, maxBufferBytes)) {
            heapBytes += STEP_BYTES;
        }
        return heapBytes >> 20;
    }
}
