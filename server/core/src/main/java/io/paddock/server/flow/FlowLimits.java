package io.paddock.server.flow;

/**
 * The limits of one event loop.
 *
 * @param outstandingMax this loop's share of {@code globalOutstandingLimit}
 * @param spareRequests a pool of quota from which a busy loop borrows to exceed its share; without the pool, more cores would mean shorter
 *     pipelines for a single client
 */
public record FlowLimits(
        int outstandingMax,
        SharedPool spareRequests,
        LargeRequestLimit largeRequests,
        OutboundLimit outbound,
        TrafficMemory memory) {}
