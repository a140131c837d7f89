package io.paddock.server.journal.story;

import io.paddock.server.journal.Durations;
import io.paddock.server.journal.Excerpt;
import io.paddock.server.journal.JournalEvent;
import io.paddock.server.journal.ServerEvent.Dropped;
import io.paddock.server.journal.SessionEvent.Expired;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The session journals of all servers, aligned to one reference clock. The reference is the clock of the server that expired the session.
 * If there is no such server, it is the clock of the first server that responded.
 *
 * @param clockOf the name of the reference server; null if no server responded
 */
record Journals(List<Timeline> servers, List<ServerReport> missing, String clockOf) {

    /** Smaller clock differences are not corrected, because operators compare the times with the servers' logs. */
    static final long CLOCK_TOLERANCE_MS = 100;

    /** An event with the server that recorded it. */
    record RecordedEvent<T extends JournalEvent>(Timeline server, T event) {
        long timeMs() {
            return server.timeOf(event);
        }
    }

    static Journals of(List<ServerReport> reports) {
        List<ServerReport> responded =
                reports.stream().filter(each -> each.excerpt() != null).toList();
        ServerReport reference = responded.stream()
                .filter(each -> each.excerpt().events().stream().anyMatch(Expired.class::isInstance))
                .findFirst()
                .orElse(responded.isEmpty() ? null : responded.get(0));
        return new Journals(
                responded.stream()
                        .map(each -> new Timeline(each, shiftMs(each, reference)))
                        .toList(),
                reports.stream().filter(each -> each.excerpt() == null).toList(),
                reference == null ? null : reference.name());
    }

    /** Returns the correction for a server's times. Only a difference that exceeds the measurement error is corrected. */
    private static long shiftMs(ServerReport server, ServerReport reference) {
        long behindMs = reference.clockAheadMs() - server.clockAheadMs();
        long errorMs = reference.clockErrorMs() + server.clockErrorMs();
        return Math.abs(behindMs) > Math.max(errorMs, CLOCK_TOLERANCE_MS) ? behindMs : 0;
    }

    /** Returns the events of all servers, oldest first. Events of one server with the same time keep their order. */
    <T extends JournalEvent> Stream<RecordedEvent<T>> events(Class<T> type) {
        return servers.stream()
                .flatMap(server -> server.events(type).map(event -> new RecordedEvent<>(server, event)))
                .sorted(Comparator.comparingLong(RecordedEvent::timeMs));
    }

    boolean areComplete(Span during) {
        return missing.isEmpty() && servers.stream().allMatch(server -> server.isComplete(during));
    }

    /** Returns by how much this server's times may differ from the reference clock, judging by the clocks' current difference. */
    long clockErrorMs(Timeline server) {
        ServerReport reference = servers.stream()
                .map(Timeline::report)
                .filter(each -> each.name().equals(clockOf))
                .findFirst()
                .orElseThrow();
        if (server.name().equals(clockOf)) {
            return 0;
        }
        long uncorrectedMs = reference.clockAheadMs() - server.report().clockAheadMs() - server.shiftMs();
        return Math.abs(uncorrectedMs)
                + reference.clockErrorMs()
                + server.report().clockErrorMs();
    }

    /** Returns notes for the reader on gaps in the journals and on clock differences. */
    List<String> notes(Span sessionLifetime) {
        List<String> notes = new ArrayList<>();
        missing.forEach(each -> notes.add("The journal of " + each.name() + " is missing: " + each.problem() + "."));
        for (Timeline server : servers) {
            addGaps(server, sessionLifetime, notes);
            if (server.shiftMs() != 0) {
                notes.add(
                        "The clock of " + server.name() + " is now " + Durations.text(Math.abs(server.shiftMs()))
                                + (server.shiftMs() < 0 ? " ahead of " : " behind ") + clockOf
                                + ". Its times are corrected by that amount, which is wrong if the difference has changed since the events.");
            }
        }
        if (servers.size() > 1) {
            long errorMs = servers.stream().mapToLong(this::clockErrorMs).max().orElseThrow();
            notes.add("Times are by the clock of " + clockOf + ". Those of other servers may be off by "
                    + Durations.text(errorMs) + ", or by more if a clock was set since the events.");
        }
        return notes;
    }

    private static void addGaps(Timeline server, Span sessionLifetime, List<String> notes) {
        Excerpt excerpt = server.excerpt();
        String journal = "The journal of " + server.name();
        if (!excerpt.live().enabled()) {
            notes.add(journal + " is disabled (sessionJournalMaxBytes).");
        } else if (excerpt.beginMs() == Excerpt.NEVER) {
            notes.add(journal + " is empty.");
        } else if (server.shifted(excerpt.beginMs()) > sessionLifetime.fromMs()) {
            notes.add(journal + " goes back only "
                    + Durations.text(Math.max(0, excerpt.live().sentMs() - excerpt.beginMs())) + ".");
        }
        long dropped = server.losses(sessionLifetime).mapToLong(Dropped::count).sum();
        if (dropped > 0) {
            notes.add(journal + " dropped " + dropped + " events. Some may belong to this session.");
        }
        if (excerpt.corruptLines() > 0) {
            notes.add(journal + " has unreadable lines or files: " + excerpt.corruptLines() + ".");
        }
        if (excerpt.omittedEvents() > 0) {
            notes.add(journal + " has " + excerpt.omittedEvents()
                    + " more events of this session, between its first and its latest ones.");
        }
    }
}
