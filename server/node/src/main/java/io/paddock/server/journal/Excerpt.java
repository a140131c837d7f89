package io.paddock.server.journal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The events of some sessions in one server's session journal (see {@link Journal}).
 *
 * @param events in the order in which they were recorded
 * @param beginMs the time at which the journal begins; {@link #NEVER} if it is empty
 * @param corruptLines the number of lines and files that could not be read; they may belong to any session
 * @param omittedEvents the number of events left out; if a session has too many events, only its first and its latest events are included
 * @param live null unless the excerpt came from a running server
 */
public record Excerpt(List<JournalEvent> events, long beginMs, long corruptLines, long omittedEvents, Live live) {

    /** The maximum number of sessions per request. Their ids must fit into the AdminServer's request line. */
    public static final int SESSIONS_MAX = 200;

    public static final long NEVER = Long.MAX_VALUE;
    public static final Excerpt EMPTY = new Excerpt(List.of(), NEVER, 0, 0, null);

    /**
     * The state that only a running server can report.
     *
     * @param receivedMs the server's clock when it began the search
     * @param sentMs the server's clock when it finished the search
     * @param enabled true if the server writes a journal
     * @param hasLeader if false, the server may report sessions as open that have already ended
     * @param open the requested sessions that are open, with their ephemeral znodes
     */
    public record Live(
            long serverId,
            long tickMs,
            long receivedMs,
            long sentMs,
            boolean enabled,
            boolean hasLeader,
            Map<Long, Ephemerals> open) {}

    public Excerpt {
        events = List.copyOf(events);
    }

    public Excerpt with(Live server) {
        return new Excerpt(events, beginMs, corruptLines, omittedEvents, server);
    }

    Excerpt plus(JournalEvent event) {
        List<JournalEvent> more = new ArrayList<>(events);
        more.add(event);
        return new Excerpt(more, beginMs, corruptLines, omittedEvents, live);
    }

    /** Returns the fields of the AdminServer's response. {@link #live} must not be null. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("server_id", live.serverId);
        fields.put("tick_ms", live.tickMs);
        fields.put("received_ms", live.receivedMs);
        fields.put("sent_ms", live.sentMs);
        fields.put("enabled", live.enabled);
        fields.put("has_leader", live.hasLeader);
        fields.put("begin_ms", beginMs == NEVER ? null : beginMs);
        fields.put("corrupt_lines", corruptLines);
        fields.put("omitted_events", omittedEvents);
        fields.put("open", live.open.entrySet().stream().map(Excerpt::fields).toList());
        fields.put("events", events.stream().map(JournalEvent::fields).toList());
        return fields;
    }

    private static Map<String, Object> fields(Map.Entry<Long, Ephemerals> open) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("session", SessionId.text(open.getKey()));
        open.getValue().addFields(fields);
        return fields;
    }

    /** Parses the response to {@code session_journal}. Throws {@link IllegalArgumentException} if it is malformed or reports an error. */
    public static Excerpt parse(byte[] response) {
        JsonObject json = JsonObject.parseResponse(response);
        Map<Long, Ephemerals> open = new LinkedHashMap<>();
        json.objects("open").forEach(session -> open.put(session.session(), Ephemerals.read(session)));
        return new Excerpt(
                json.objects("events").stream()
                        .map(EventFormat::read)
                        .filter(Objects::nonNull)
                        .toList(),
                json.has("begin_ms") ? json.ms("begin_ms") : NEVER,
                json.number("corrupt_lines"),
                json.number("omitted_events"),
                new Live(
                        json.number("server_id"),
                        json.ms("tick_ms"),
                        json.ms("received_ms"),
                        json.ms("sent_ms"),
                        json.flag("enabled"),
                        json.flag("has_leader"),
                        open));
    }
}
