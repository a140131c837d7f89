package io.paddock.server.read;

import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.Tree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Looks up the results of one event loop's {@link DeferredRead}s on the replica thread, just before the writes that have overtaken them are
 * applied. A znode may have grown since the loop reserved memory for a response, so this class limits the <em>growth</em>: the total bytes
 * by which responses exceed their reservations.
 *
 * <p>Owned by the replica thread, except for {@link #release}.
 */
public final class DeferredReadLookup {

    /** A response may exceed its estimate by this much without counting as growth. */
    public static final int SLACK_BYTES = 512;

    private static final int SCRATCH_BYTES_MAX = 1 << 20;

    private final Tree tree;
    private final NodeReads nodes;
    private final int growthBytesMax;
    private final WireOutput scratch = new WireOutput();
    private byte[] lastLargeBody = {};

    /** The growth of all results so far. */
    private long foundGrowth;

    /** The part of {@link #foundGrowth} that the event loop has released. Written by that loop. */
    private volatile long releasedGrowth;

    public DeferredReadLookup(Tree tree, NodeReads nodes, int growthBytesMax) {
        this.tree = tree;
        this.nodes = nodes;
        this.growthBytesMax = growthBytesMax;
    }

    /**
     * Looks up the reads in order, skipping those that the event loop has served itself. Stops at the first response that would exceed the
     * limit on growth. Requires the exclusive tree lock.
     */
    public List<DeferredRead.Result> lookUp(List<DeferredRead> reads) {
        List<DeferredRead.Result> results = new ArrayList<>();
        for (DeferredRead read : reads) {
            if (!read.isClaimed()) {
                DeferredRead.Result result = tryLookUp(read);
                if (result == null) {
                    break;
                }
                results.add(result);
            }
        }
        return results;
    }

    /** Called when the event loop has sent or dropped this result. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // One writer.
    public void release(DeferredRead.Result result) {
        if (result.growthBytes() > 0) {
            releasedGrowth += result.growthBytes();
        }
    }

    private DeferredRead.Result tryLookUp(DeferredRead read) {
        if (read.request == null) {
            return new DeferredRead.Result(read, tree.lastZxid(), ErrorCode.OK, null, 0);
        }
        // A single znode may exceed the remaining allowance, but a multiRead of a thousand znodes may not.
        long left = growthBytesMax - (foundGrowth - releasedGrowth);
        boolean mustFit = left < 0 || read.request instanceof MultiRead || read.request.usesKeeperExtension();
        if (mustFit && growth(read, nodes.expectedBytes(read.request)) > Math.max(0, left)) {
            return null;
        }
        scratch.clear();
        ErrorCode err = nodes.serve(
                read.request, read.sessionId, read.identities, read.grants, scratch, null, Integer.MAX_VALUE);
        nodes.takeSteps(); // Resets the count of visited znodes for the next request.
        long growth = growth(read, scratch.size());
        DeferredRead.Result result = null;
        if (err != null && (left >= 0 || growth == 0)) {
            result = new DeferredRead.Result(read, tree.lastZxid(), err, copyOfBody(), growth);
            foundGrowth += growth;
        }
        if (scratch.size() > SCRATCH_BYTES_MAX) {
            scratch.release();
        }
        return result;
    }

    /** Returns a copy of the encoded body. Repeated reads of a large, unchanged znode share one array. */
    private byte[] copyOfBody() {
        if (scratch.size() <= NodeReads.LARGE_BYTES || scratch.size() > SCRATCH_BYTES_MAX) {
            return scratch.toByteArray();
        }
        if (!Arrays.equals(lastLargeBody, 0, lastLargeBody.length, scratch.array(), 0, scratch.size())) {
            lastLargeBody = scratch.toByteArray();
        }
        return lastLargeBody;
    }

    private static long growth(DeferredRead read, long responseBytes) {
        return Math.max(0, responseBytes - read.expectedBytes() - SLACK_BYTES);
    }
}
