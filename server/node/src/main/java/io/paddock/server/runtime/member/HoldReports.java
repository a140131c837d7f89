package io.paddock.server.runtime.member;

import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.replica.connection.HoldResult;
import io.paddock.server.runtime.clients.ClientService;
import io.paddock.server.session.SessionShard;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells operators what a leader change did to the client connections: metrics, and one line in the log. Owned by the replica thread. */
@SuppressWarnings("FutureReturnValueIgnored") // If the port has closed, there is nothing to report.
final class HoldReports {

    private static final Logger LOG = LoggerFactory.getLogger(HoldReports.class);

    private final ClientService clients;
    private final Counters counters;

    HoldReports(ClientService clients, Counters counters) {
        this.clients = clients;
        this.counters = counters;
    }

    void onEnded(HoldResult result) {
        counters.increment(Metric.LEADER_CHANGE_HOLDS);
        counters.record(Metric.LEADER_CHANGE_HOLD_TIME_MS, result.durationMs());
        counters.add(Metric.LEADER_CHANGE_WRITES_ANSWERED, result.writesAnswered());
        counters.add(Metric.LEADER_CHANGE_WRITES_FORWARDED, result.writesForwarded());
    }

    /** Call after the step in which the hold ended, so that the connections closed by that step do not count. */
    void logResumed(HoldResult result) {
        clients.port()
                .ask(SessionShard::sessionCount)
                .thenAccept(counts -> LOG.info(
                        "Kept {} client connections through a leader change of {} ms; {} writes were answered from the new history, and {} forwarded again",
                        sum(counts),
                        result.durationMs(),
                        result.writesAnswered(),
                        result.writesForwarded()));
    }

    /** Call before the term ends. */
    void onClosingAll(CloseReason reason) {
        clients.port()
                .ask(shard -> {
                    shard.services().listener().notKept(reason, shard.sessionCount());
                    return shard.sessionCount();
                })
                .thenAccept(counts ->
                        LOG.info("Kept 0 client connections and closed {}: {}", sum(counts), reason.explanation()));
    }

    private static int sum(List<Integer> counts) {
        return counts.stream().mapToInt(Integer::intValue).sum();
    }
}
