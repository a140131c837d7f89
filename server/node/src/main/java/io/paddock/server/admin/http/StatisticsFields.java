package io.paddock.server.admin.http;

import io.paddock.server.admin.Mode;
import io.paddock.server.admin.ServerView;
import io.paddock.server.admin.Version;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the statistics fields of {@code server_stats} and {@code stats}. An instance serves one response. */
final class StatisticsFields {

    private final Metrics metrics;
    private final ServerView server;
    private final Map<String, Number> numbers = new HashMap<>();

    StatisticsFields(Metrics metrics, ServerView server) {
        this.metrics = metrics;
        this.server = server;
        metrics.forEach(numbers::put);
    }

    Map<String, Object> all(Mode mode) {
        ServerView.StatusView status = server.status();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("version", Version.full());
        fields.put("read_only", mode == Mode.READ_ONLY);
        fields.put("server_stats", serverStats(mode, status));
        fields.put("client_response", sizes("client_response_size"));
        if (mode == Mode.LEADER) {
            fields.put("proposal_stats", sizes("proposal_size"));
        }
        fields.put("node_count", status.nodes());
        return fields;
    }

    private Map<String, Object> serverStats(Mode mode, ServerView.StatusView status) {
        ServerView.DiskView disk = server.disk();
        Metrics.Latency latency = metrics.latency();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("packets_sent", metrics.counter(Metric.PACKETS_SENT));
        fields.put("packets_received", metrics.counter(Metric.PACKETS_RECEIVED));
        fields.put("fsync_threshold_exceed_count", server.slowForces());
        fields.put("client_response_stats", sizes("client_response_size"));
        fields.put("data_dir_size", disk.dataDirBytes());
        fields.put("log_dir_size", disk.logDirBytes());
        fields.put("last_processed_zxid", status.lastZxid());
        fields.put("outstanding_requests", status.outstanding());
        fields.put("provider_null", false);
        fields.put("server_state", mode.text());
        fields.put("avg_latency", latency.avg());
        fields.put("max_latency", latency.max());
        fields.put("min_latency", latency.min());
        fields.put("num_alive_client_connections", status.connections());
        fields.put("auth_failed_count", number(Metric.AUTH_FAILED_COUNT));
        fields.put("non_mtlsremote_conn_count", number(Metric.NON_MTLS_REMOTE_CONN_COUNT));
        fields.put("non_mtlslocal_conn_count", number(Metric.NON_MTLS_LOCAL_CONN_COUNT));
        fields.put("uptime", number(Metric.UPTIME));
        return fields;
    }

    private Number number(Metric metric) {
        return numbers.getOrDefault(metric.shownAs(), 0);
    }

    /** Returns the last, minimum and maximum size. Each is -1 until a size has been recorded. */
    private Map<String, Object> sizes(String metric) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (String which : new String[] {"last", "min", "max"}) {
            fields.put(which + "_buffer_size", numbers.getOrDefault(which + "_" + metric, -1));
        }
        return fields;
    }
}
