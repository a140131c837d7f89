package io.paddock.server.session.pipeline;

import io.paddock.server.flow.SharedPool;
import io.paddock.server.read.MultiReadLimits;
import java.util.function.LongToIntFunction;

/**
 * Limits on the responses of one event loop.
 *
 * @param frameBytesMax the longest frame that a client with this server's {@code jute.maxbuffer} accepts; a longer response is sent and logged
 * @param multiReadBytesMax bounds one multiRead response, and the unexpected growth of all deferred reads
 * @param multiReadLimits what the operator has configured in addition
 * @param responseBytesMax bounds any response, given the heap that the tree takes
 * @param listingCacheBytes for the encoded child lists that the loop keeps
 * @param lockedVisitsMax a read that may visit more znodes is served from an image, outside the tree lock
 * @param spareDeferredBytes what all loops may borrow for the responses of deferred reads
 */
public record ResponseLimits(
        int frameBytesMax,
        int multiReadBytesMax,
        MultiReadLimits multiReadLimits,
        LongToIntFunction responseBytesMax,
        long listingCacheBytes,
        int lockedVisitsMax,
        SharedPool spareDeferredBytes) {

    /** Visiting this many znodes takes some milliseconds, which is far more than taking an image. */
    public static final int LOCKED_VISITS_MAX = 1 << 16;
}
