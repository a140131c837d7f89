package io.paddock.server.journal;

import java.util.LinkedHashMap;
import java.util.Map;

/** One entry of a server's session {@link Journal}. Immutable. Times are ms since 1970, by that server's clock. */
public sealed interface JournalEvent permits SessionEvent, ServerEvent {

    /** Each priority has its own {@link WriteBudget}, so that a storm of connections cannot displace the events that explain an expiry. */
    enum Priority {
        /** Connections, authentications and orderly closes. */
        ROUTINE,
        /** Lost connections and expiries. */
        FAILURE,
        SERVER
    }

    long timeMs();

    /** Returns the session id, or 0 for a {@link ServerEvent}. */
    long session();

    /** Returns the name of the event type in files and responses. */
    String type();

    Priority priority();

    /** Describes the event, without the time and the server. The text may contain strings that a client has chosen. */
    String describe();

    /** Adds the fields that only this type has. */
    void addFields(Map<String, Object> fields);

    /** Returns the total length of the strings that a client can influence. */
    default int textChars() {
        return 0;
    }

    default Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("time_ms", timeMs());
        fields.put("type", type());
        if (session() != 0) {
            fields.put("session", SessionId.text(session()));
        }
        addFields(fields);
        return fields;
    }
}
