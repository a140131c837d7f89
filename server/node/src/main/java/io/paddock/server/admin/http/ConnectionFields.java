package io.paddock.server.admin.http;

import io.paddock.server.admin.ConnectionView;
import io.paddock.server.admin.ServerView.SessionView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the response fields of the commands about connections and sessions. */
final class ConnectionFields {

    private ConnectionFields() {}

    /** Returns the fields that {@code stats} shows for each connection. */
    static List<Map<String, Object>> brief(List<ConnectionView> connections) {
        return connections.stream().map(ConnectionFields::brief).toList();
    }

    /** @param sessionlessMs how long a connection may stay open without a session */
    static List<Map<String, Object>> full(List<ConnectionView> connections, int sessionlessMs) {
        return connections.stream()
                .map(connection -> full(connection, sessionlessMs))
                .toList();
    }

    private static Map<String, Object> brief(ConnectionView connection) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("remote_socket_address", connection.remoteText().substring(1));
        fields.put("interest_ops", connection.interest());
        fields.put("outstanding_requests", connection.queued());
        fields.put("packets_received", connection.received());
        fields.put("packets_sent", connection.sent());
        return fields;
    }

    private static Map<String, Object> full(ConnectionView connection, int sessionlessMs) {
        ConnectionView.Session session = connection.session() != null
                ? connection.session()
                : new ConnectionView.Session(
                        0, null, connection.expiresAtMs() - sessionlessMs, sessionlessMs, 0, 0, 0, 0, 0, 0, 0);
        Map<String, Object> fields = brief(connection);
        fields.put("session_id", session.id());
        fields.put("last_operation", session.lastOperation());
        fields.put("established", session.establishedMs());
        fields.put("session_timeout", session.timeoutMs());
        fields.put("last_cxid", session.lastCxid());
        fields.put("last_zxid", session.lastZxid());
        fields.put("last_response_time", session.lastResponseMs());
        fields.put("last_latency", session.latencyMsLast());
        fields.put("min_latency", session.latencyMsMin());
        fields.put("avg_latency", session.latencyMsAvg());
        fields.put("max_latency", session.latencyMsMax());
        return fields;
    }

    /** Groups the sessions by the wall-clock time at which they expire without a heartbeat, rounded up to a tick. */
    static Map<Long, List<Long>> byExpiry(List<SessionView> sessions, int tickMs) {
        Map<Long, List<Long>> byExpiry = new TreeMap<>();
        for (SessionView session : sessions) {
            long tickEndMs = Math.floorDiv(session.expiresAtMs() + tickMs - 1, tickMs) * tickMs;
            byExpiry.computeIfAbsent(tickEndMs, absent -> new ArrayList<>()).add(session.id());
        }
        return byExpiry;
    }
}
