package io.paddock.server.runtime.clients;

import io.paddock.server.clientport.ConnectionThrottle;
import io.paddock.server.clientport.LargeRequestSum;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.Tunable;
import io.paddock.server.config.Tuning;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.session.RequestThrottleOptions;
import io.paddock.server.session.ShardLimits;
import io.paddock.server.session.ShardOptions;
import io.paddock.server.session.SpareRoom;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * What the configuration lets clients take (server semantics, section 12). Numbers of requests are divided among the event
 * loops, so that no request touches anything that loops share; connect requests and large requests are counted over all.
 */
final class ClientLimits {

    private final ServerConfig config;
    private final MemoryBudget memory;
    private final ConnectionThrottle connectionThrottle;
    private final LargeRequestSum largeRequests = new LargeRequestSum(Integer.MAX_VALUE, Long.MAX_VALUE);

    /** Written by one operator at a time, read by any thread. */
    private volatile Tuning tuning;

    ClientLimits(ServerConfig config, MemoryBudget memory) {
        this.config = config;
        this.memory = memory;
        this.connectionThrottle = new ConnectionThrottle(
                config.connectionThrottle(),
                hasLocalSessions(),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                new SplittableRandom()::nextDouble);
        use(new Tuning(config));
    }

    boolean hasLocalSessions() {
        return config.ensemble() != null && config.sessions().local();
    }

    Tuning tuning() {
        return tuning;
    }

    /** In what the loops share, and in shards to come. */
    void use(Tuning next) {
        tuning = next;
        connectionThrottle.use(next.connectionThrottle());
        int threshold = next.int32(Tunable.LARGE_REQUEST_THRESHOLD);
        largeRequests.limit(threshold <= 0 ? Integer.MAX_VALUE : threshold, next.int64(Tunable.LARGE_REQUESTS_BYTES));
    }

    void register(Metrics metrics) {
        metrics.gauge(Metric.CONNECTION_DROP_PROBABILITY, connectionThrottle::dropProbability);
    }

    /** Of one event loop, which owns the counters. */
    ShardOptions ofShard(Counters counters) {
        Tuning now = tuning;
        ShardLimits limits = new ShardLimits(
                connectionThrottle,
                largeRequests,
                throttle(now),
                config.access().eagerAclCheck(),
                config.limits().recordBytesMax(),
                memory.multiReadBytes(),
                new LimitReports(counters, config.limits().recordBytesMax()));
        return new ShardOptions(
                now.int32(Tunable.SESSION_TIMEOUT_MIN),
                now.int32(Tunable.SESSION_TIMEOUT_MAX),
                share(config.limits().outstandingRequestsMax()),
                limits,
                config.ensemble() != null,
                config.ensemble() != null,
                false);
    }

    /** So much that one loop may have all of {@code globalOutstandingLimit}; all together have less than twice that. */
    SpareRoom spareRoom() {
        int all = config.limits().outstandingRequestsMax();
        return new SharedRoom(all > 0 ? all - share(all) : 0);
    }

    /** Less than may wait for one client that stands still. */
    SpareRoom spareReplyBytes() {
        return new SharedRoom(memory.deferredReadBytes());
    }

    /** For each loop. */
    int listingBytes() {
        return memory.listingCacheBytes();
    }

    private RequestThrottleOptions throttle(Tuning now) {
        int requestsMax = now.int32(Tunable.THROTTLE_REQUESTS);
        return new RequestThrottleOptions(
                requestsMax > 0 ? share(requestsMax) : 0,
                now.flag(Tunable.DROP_STALE),
                now.flag(Tunable.STALE_WHEN_LATE),
                now.flag(Tunable.STALE_WHEN_DISCONNECTED),
                now.int32(Tunable.THROTTLED_AFTER));
    }

    private int share(int ofServer) {
        return Math.max(1, ofServer / memory.eventLoops());
    }
}
