package io.paddock.server.session.pipeline;

import io.paddock.server.flow.SharedPool;
import io.paddock.server.read.MultiReadLimits;
import java.util.function.LongToIntFunction;

/**
 * Limits on the responses of one event loop.
 *
 * <p>A deferred read ({@code DeferredRead}) is a read that a later write of the same connection is allowed to overtake.
 *
 * @param frameBytesMax the longest frame that a client with this server's {@code jute.maxbuffer} accepts; a longer response is still sent,
 *     but the server logs it
 * @param multiReadBytesMax the limit on one multiRead response; also the total by which the responses of deferred reads may exceed their
 *     reserved memory
 * @param multiReadLimits additional limits that the operator has configured
 * @param responseBytesMax bounds any response, given the heap usage of the tree
 * @param listingCacheBytes the size of the loop's cache of encoded child lists
 * @param lockedVisitsMax a read that may visit more znodes than this is served from a frozen image of the tree, outside the tree lock
 * @param spareDeferredBytes the pool that all loops borrow from for the responses of deferred reads
 */
public record ResponseLimits(
        int frameBytesMax,
        int multiReadBytesMax,
        MultiReadLimits multiReadLimits,
        LongToIntFunction responseBytesMax,
        long listingCacheBytes,
        int lockedVisitsMax,
        SharedPool spareDeferredBytes) {

    /**
     * The default for {@code lockedVisitsMax}. Visiting this many znodes takes a few milliseconds, which is far longer than capturing an
     * image.
     */
    public static final int LOCKED_VISITS_MAX = 1 << 16;
}
