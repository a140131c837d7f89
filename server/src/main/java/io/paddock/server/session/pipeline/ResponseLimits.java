package io.paddock.server.session.pipeline;

import io.paddock.server.flow.SharedPool;

/**
 * Limits on the responses of one event loop.
 *
 * @param frameBytesMax the longest frame that a client with this server's {@code jute.maxbuffer} accepts; a longer response is sent and logged
 * @param multiReadBytesMax bounds one multiRead response, and the unexpected growth of all deferred reads
 * @param listingCacheBytes for the encoded child lists that the loop keeps
 * @param spareDeferredBytes what all loops may borrow for the responses of deferred reads
 */
public record ResponseLimits(
        int frameBytesMax, int multiReadBytesMax, long listingCacheBytes, SharedPool spareDeferredBytes) {}
