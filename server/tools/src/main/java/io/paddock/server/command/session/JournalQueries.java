package io.paddock.server.command.session;

import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.journal.ClientLoad;
import io.paddock.server.journal.Excerpt;
import io.paddock.server.journal.SessionId;
import io.paddock.server.journal.SessionSummary;
import io.paddock.server.journal.story.ServerReport;
import io.paddock.server.remote.AdminClient;
import io.paddock.server.remote.Member;
import io.paddock.server.remote.Members;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Queries servers for their current clients and for their session journals, in which they record the events of each session. */
public final class JournalQueries {

    private static final int RESPONSE_BYTES_MAX = 64 << 20;

    private record TimedExcerpt(Excerpt excerpt, long sentMs, long receivedMs) {}

    private JournalQueries() {}

    static List<ServerReport> reports(Members members, long session) throws InterruptedException {
        List<ServerReport> reports = members
                .askAll(admin -> {
                    // Warm up: the first request loads classes and connects, and that delay would distort the estimate
                    // of the server's clock offset.
                    read(admin.open("ruok", Map.of()), body -> body);
                    return search(admin, List.of(session));
                })
                .stream()
                .map(JournalQueries::report)
                .toList();
        // A server whose ID was unknown until it responded may appear twice: once with its response, and once as a
        // member without an address. Keep the entry with the response.
        Map<String, ServerReport> byName = new LinkedHashMap<>();
        for (ServerReport report : reports) {
            byName.merge(report.name(), report, (first, second) -> first.excerpt() != null ? first : second);
        }
        return List.copyOf(byName.values());
    }

    private static ServerReport report(Members.Result<TimedExcerpt> result) {
        TimedExcerpt timed = result.value();
        if (timed == null) {
            return ServerReport.missing(result.member().name(), reason(result.failure()));
        }
        long id = timed.excerpt.live().serverId();
        String name = result.member().id() == Member.UNKNOWN_ID && id != 0
                ? "server " + id
                : result.member().name();
        return ServerReport.of(name, timed.excerpt, timed.sentMs, timed.receivedMs);
    }

    /** Returns the message without its trailing period. */
    static String reason(IOException failure) {
        return String.valueOf(failure.getMessage()).replaceFirst("\\.$", "");
    }

    private static TimedExcerpt search(AdminClient admin, List<Long> sessions) throws IOException {
        Map<String, String> parameters = Map.of("ids", ids(sessions));
        long sentMs = System.currentTimeMillis();
        InputStream body = admin.open("session_journal", parameters);
        long receivedMs = System.currentTimeMillis();
        return new TimedExcerpt(read(body, Excerpt::parse), sentMs, receivedMs);
    }

    /** Returns what the reachable journals say about up to {@link Excerpt#SESSIONS_MAX} sessions. */
    static Map<Long, SessionSummary> summaries(Members members, List<Long> sessions) throws InterruptedException {
        return SessionSummary.of(members.askAll(admin -> search(admin, sessions).excerpt).stream()
                .map(Members.Result::value)
                .filter(Objects::nonNull)
                .toList());
    }

    static ClientLoad.Listing clients(AdminClient admin, ClientLoad.Query query) throws IOException {
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("limit", query.limit() == ClientLoad.Query.ALL ? "all" : Integer.toString(query.limit()));
        parameters.put("by", query.ranking().text());
        if (!query.sessions().isEmpty()) {
            parameters.put("ids", ids(query.sessions()));
        }
        return read(admin.open("sessions", parameters), ClientLoad::parse);
    }

    private static String ids(Collection<Long> sessions) {
        return sessions.stream().map(SessionId::text).collect(Collectors.joining(","));
    }

    private static <T> T read(InputStream response, Function<byte[], T> parser) throws IOException {
        try (response) {
            byte[] body = response.readNBytes(RESPONSE_BYTES_MAX + 1);
            if (body.length > RESPONSE_BYTES_MAX) {
                throw new IOException("The response has more than " + RESPONSE_BYTES_MAX + " bytes.");
            }
            return parser.apply(body);
        } catch (IllegalArgumentException refused) {
            boolean isUnknown = StatusParser.lacksCommand(refused.getMessage());
            throw new IOException(isUnknown ? "The server runs ZooKeeper." : refused.getMessage(), refused);
        }
    }
}
