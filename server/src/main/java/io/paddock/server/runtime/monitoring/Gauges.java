package io.paddock.server.runtime.monitoring;

import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.metrics.ProcessGauges;
import io.paddock.server.replica.Replica;
import io.paddock.server.runtime.member.ServerParts;
import io.paddock.server.tree.Quota;
import io.paddock.server.tree.Tree;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The gauges of a running server. */
final class Gauges {

    private Gauges() {}

    static void register(ServerParts server, ServerState state) {
        Metrics metrics = server.metrics();
        ProcessGauges.register(metrics);
        metrics.gauge(
                Metric.NUM_ALIVE_CONNECTIONS, () -> server.clients().port().connections());
        metrics.gauge(Metric.OUTSTANDING_REQUESTS, () -> state.status().outstanding());
        metrics.gauge(Metric.WATCH_COUNT, state::watchCount);
        ofTree(metrics, Metric.ZNODE_COUNT, state, ServerState::reportedNodes);
        ofTree(metrics, Metric.EPHEMERALS_COUNT, state, Tree::ephemeralCount);
        ofTree(metrics, Metric.APPROXIMATE_DATA_SIZE, state, Tree::dataSize);
        ofTree(metrics, Metric.GLOBAL_SESSIONS, state, tree -> tree.sessions().size());
        metrics.gauge(Metric.LOCAL_SESSIONS, () -> state.replica(Replica::localSessions));
        BusyShare replicaShare = new BusyShare(() -> server.replicaThread().busyNanos());
        BusyShare log = new BusyShare(() -> server.database().logThread().busyNanos());
        metrics.gauge(Metric.REPLICA_BUSY_SHARE, replicaShare::now);
        metrics.gauge(Metric.LOG_BUSY_SHARE, log::now);
        metrics.gauge(Metric.CLIENT_IO_BUSY_SHARE, new LoopShares(state)::busiest);
        ofQuotas(metrics, Metric.QUOTA_COUNT_LIMIT_PER_NAMESPACE, state, Gauges::countLimit);
        ofQuotas(metrics, Metric.QUOTA_BYTES_LIMIT_PER_NAMESPACE, state, Gauges::byteLimit);
        ofQuotas(metrics, Metric.QUOTA_COUNT_USAGE_PER_NAMESPACE, state, Quota::count);
        ofQuotas(metrics, Metric.QUOTA_BYTES_USAGE_PER_NAMESPACE, state, Quota::bytes);
    }

    private static long countLimit(Quota quota) {
        return quota.countHardLimit() >= 0 ? quota.countHardLimit() : quota.countLimit();
    }

    private static long byteLimit(Quota quota) {
        return quota.byteHardLimit() >= 0 ? quota.byteHardLimit() : quota.byteLimit();
    }

    /** Summed over the quotas below one znode of the root; what is not limited is left out. */
    private static void ofQuotas(Metrics metrics, Metric gauge, ServerState state, ToLongFunction<Quota> value) {
        metrics.gaugeByKey(gauge, () -> {
            Map<String, Long> byNamespace = new TreeMap<>();
            for (Quota quota : state.replica((Replica replica) -> replica.tree().quotas())) {
                long amount = value.applyAsLong(quota);
                if (amount >= 0) {
                    byNamespace.merge(ReplicaReports.namespace(quota.path()), amount, Long::sum);
                }
            }
            return byNamespace;
        });
    }

    private static void ofTree(Metrics metrics, Metric gauge, ServerState state, ToLongFunction<Tree> value) {
        metrics.gauge(gauge, () -> state.replica((Replica replica) -> value.applyAsLong(replica.tree())));
    }
}
