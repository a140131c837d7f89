package io.paddock.server.admin.history;

import io.paddock.server.journal.SessionId;
import io.paddock.server.journal.SessionSummary;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Adds the clients' addresses and identities to the {@linkplain HistoryFields fields} of a page of history results.
 *
 * <p>The transaction log has only session ids. The details are in the session journals, in which each server records the connections of its
 * own clients. A client may have been connected to any server, so the program that shows the page collects the journals of all servers.
 */
public final class HistoryClients {

    private HistoryClients() {}

    public static Set<Long> sessionsOf(Map<String, Object> page) {
        Set<Long> sessions = new LinkedHashSet<>();
        for (Map<String, Object> change : changesOf(page)) {
            if (change.get("session") instanceof String id) {
                sessions.add(SessionId.parse(id));
            }
        }
        return sessions;
    }

    /** Changes the page in place. */
    public static void addTo(Map<String, Object> page, Map<Long, SessionSummary> sessions) {
        for (Map<String, Object> change : changesOf(page)) {
            SessionSummary known =
                    change.get("session") instanceof String id ? sessions.get(SessionId.parse(id)) : null;
            if (known == null) {
                continue;
            }
            String address = known.addressAt(((Number) change.get("time")).longValue());
            if (address != null || !known.identities().isEmpty()) {
                Map<String, Object> client = new LinkedHashMap<>();
                client.put("address", address);
                client.put("identities", known.identities());
                change.put("client", client);
            }
            if (HistoryFields.SESSION_ENDED.equals(change.get("cause"))) {
                change.put("cause", cause(known.ending()));
            }
        }
    }

    @SuppressWarnings("unchecked") // HistoryFields has built the page, or a JSON parser has read it.
    public static List<Map<String, Object>> changesOf(Map<String, Object> page) {
        return (List<Map<String, Object>>) page.get("changes");
    }

    private static String cause(SessionSummary.Ending ending) {
        return switch (ending) {
            case NONE -> HistoryFields.SESSION_ENDED;
            case CLOSED, CLOSED_BY_OPERATOR -> "session_closed";
            case EXPIRED -> "session_expired";
        };
    }
}
