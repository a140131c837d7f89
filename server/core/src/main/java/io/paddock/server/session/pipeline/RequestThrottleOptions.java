package io.paddock.server.session.pipeline;

/**
 * The request throttle of a server, or the share of one shard (server semantics, section 12).
 *
 * @param requestsMax requests that may be admitted and not yet answered; 0 or less turns the throttle off
 * @param dropStale a stale request is not carried out, and its connection is closed
 * @param staleWhenLate a request that has waited longer than its session timeout is stale
 * @param staleWhenDisconnected a request whose connection is gone is stale
 * @param throttledAfterMs a request that waited longer is answered ThrottledOp; 0 or less turns this off
 */
public record RequestThrottleOptions(
        int requestsMax,
        boolean dropStale,
        boolean staleWhenLate,
        boolean staleWhenDisconnected,
        int throttledAfterMs) {}
