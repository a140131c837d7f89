package io.paddock.server.journal;

import java.util.List;
import java.util.Map;

/**
 * The client of one connection, as recorded in the session journal.
 *
 * @param address such as {@code 10.0.0.7:51234}
 * @param identities such as {@code digest:alice}; they contain no password or hash
 * @param timeoutMs the negotiated session timeout
 */
public record Client(String address, List<String> identities, long timeoutMs) {

    public Client {
        identities = List.copyOf(identities);
    }

    static Client read(JsonObject json) {
        return new Client(json.text("address"), json.texts("identities"), json.ms("timeout_ms"));
    }

    void addFields(Map<String, Object> fields) {
        fields.put("address", address);
        fields.put("identities", identities);
        fields.put("timeout_ms", timeoutMs);
    }
}
