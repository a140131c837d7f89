package io.paddock.server.admin;

import io.paddock.server.metrics.Family;
import io.paddock.server.metrics.Metrics;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The word {@code mntr}: all metrics, a line each. */
final class MonitorText {

    /** Whom an observer has that has just lost its leader. */
    private static final long NOBODY = -1;

    static final String PADDOCK_VERSION = "paddock_version";

    /**
     * ZooKeeper prints its gauges before all other metrics. Its Nagios check reads only 2,048 bytes, and collectd 4,096.
     */
    private static final List<String> FIRST_METRICS = List.of("""
            avg_latency max_latency min_latency packets_received packets_sent num_alive_connections
            outstanding_requests znode_count watch_count watch_bytes ephemerals_count approximate_data_size
            open_file_descriptor_count max_file_descriptor_count learners synced_followers
            synced_non_voting_followers synced_observers pending_syncs quorum_size uptime leader_uptime
            global_sessions local_sessions last_proposal_size max_proposal_size min_proposal_size
            last_client_response_size max_client_response_size min_client_response_size
            connection_drop_probability outstanding_tls_handshake auth_failed_count
            non_mtls_remote_conn_count non_mtls_local_conn_count""".split("\\s"));

    private MonitorText() {}

    static Map<String, Object> values(Mode mode, ServerView server, Metrics metrics) {
        Map<String, Object> values = new LinkedHashMap<>();
        metrics.forEach(values::put);
        return afterHead(mode, server, values);
    }

    /** The names and numbers that the Prometheus provider of the original shows (operations, section 10.5). */
    static Map<String, Object> prometheusValues(Mode mode, ServerView server, Metrics metrics) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (Family family : metrics.families()) {
            for (Family.Sample sample : family.samples()) {
                String labels = sample.labels().stream().map(Family.Label::text).collect(Collectors.joining(","));
                String name = family.name() + sample.suffix() + (labels.isEmpty() ? "" : "{" + labels + "}");
                values.put(name, sample.value());
            }
        }
        return afterHead(mode, server, values);
    }

    private static Map<String, Object> afterHead(Mode mode, ServerView server, Map<String, Object> metrics) {
        Map<String, Object> values = head(mode, server);
        FIRST_METRICS.stream().filter(metrics::containsKey).forEach(name -> values.put(name, metrics.get(name)));
        values.putAll(metrics); // A key that is already there keeps its position.
        return values;
    }

    /** What comes before the metrics. */
    private static Map<String, Object> head(Mode mode, ServerView server) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("version", Version.full());
        values.put("server_state", mode.text());
        switch (mode) {
            case LEADER -> values.put("peer_state", "leading - broadcast");
            case FOLLOWER -> values.put("peer_state", "following - broadcast");
            case OBSERVER -> values.put("peer_state", "observing - broadcast");
            case NOT_SERVING, STANDALONE, READ_ONLY -> {} // These take no part in an ensemble.
        }
        if (mode == Mode.OBSERVER) {
            EnsembleView ensemble = server.member().ensemble();
            values.put("observer_master_id", ensemble == null ? NOBODY : ensemble.master());
        }
        values.put(
                PADDOCK_VERSION, Version.paddock()); // The lines above keep the positions that they have in ZooKeeper.
        return values;
    }

    static String text(Map<String, Object> values, Function<Number, String> numbers) {
        StringBuilder text = new StringBuilder();
        values.forEach((name, value) -> text.append("zk_")
                .append(name)
                .append('\t')
                .append(value instanceof Number number ? numbers.apply(number) : value)
                .append('\n'));
        return text.toString();
    }

    /** Integers plain; fractions with one to four decimals, never with an exponent, which scripts do not read. */
    static String number(Number value) {
        if (!(value instanceof Double)) {
            return Long.toString(value.longValue());
        }
        BigDecimal rounded = BigDecimal.valueOf(value.doubleValue()).setScale(4, RoundingMode.HALF_UP);
        BigDecimal shortest = rounded.stripTrailingZeros();
        return (shortest.scale() < 1 ? shortest.setScale(1) : shortest).toPlainString();
    }
}
