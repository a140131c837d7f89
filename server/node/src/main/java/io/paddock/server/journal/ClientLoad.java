package io.paddock.server.journal;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One connected session and the load that it puts on its server.
 *
 * @param requestsPerSecond estimated from samples of the last minute, without pings
 * @param bytesPerSecond estimated in the same way
 * @param received the packets received on this connection
 * @param sent the packets sent on this connection
 * @param outstanding requests without a response yet
 * @param watches the number of watched paths
 */
public record ClientLoad(
        long session,
        Client client,
        long connectedMs,
        double requestsPerSecond,
        double bytesPerSecond,
        long received,
        long sent,
        long outstanding,
        long latencyMsAvg,
        long latencyMsMax,
        long watches,
        long ephemerals) {

    public static final Comparator<ClientLoad> BUSIEST_FIRST = Comparator.comparingDouble(ClientLoad::requestsPerSecond)
            .thenComparingLong(ClientLoad::received)
            .reversed();

    /**
     * The busiest clients of one server.
     *
     * @param total the number of all sessions connected to the server
     */
    public record Listing(long serverId, long total, List<ClientLoad> sessions) {

        /** Returns the fields of the AdminServer's response. */
        public Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("server_id", serverId);
            fields.put("total", total);
            fields.put("sessions", sessions.stream().map(ClientLoad::fields).toList());
            return fields;
        }
    }

    /** Parses the response to {@code sessions}. Throws {@link IllegalArgumentException} if it is malformed or reports an error. */
    public static Listing parse(byte[] response) {
        JsonObject json = JsonObject.parseResponse(response);
        return new Listing(
                json.number("server_id"),
                json.number("total"),
                json.objects("sessions").stream().map(ClientLoad::read).toList());
    }

    private static ClientLoad read(JsonObject json) {
        return new ClientLoad(
                json.session(),
                Client.read(json),
                json.ms("connected_ms"),
                json.real("requests_per_second"),
                json.real("bytes_per_second"),
                json.number("packets_received"),
                json.number("packets_sent"),
                json.number("outstanding_requests"),
                json.number("avg_latency_ms"),
                json.number("max_latency_ms"),
                json.number("watch_count"),
                json.number("ephemeral_count"));
    }

    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("session", SessionId.text(session));
        client.addFields(fields);
        fields.put("connected_ms", connectedMs);
        fields.put("requests_per_second", Math.round(requestsPerSecond * 10) / 10.0);
        fields.put("bytes_per_second", Math.round(bytesPerSecond));
        fields.put("packets_received", received);
        fields.put("packets_sent", sent);
        fields.put("outstanding_requests", outstanding);
        fields.put("avg_latency_ms", latencyMsAvg);
        fields.put("max_latency_ms", latencyMsMax);
        fields.put("watch_count", watches);
        fields.put("ephemeral_count", ephemerals);
        return fields;
    }
}
