package io.paddock.server.journal.story;

import io.paddock.server.journal.Excerpt;
import io.paddock.server.journal.JournalEvent;
import io.paddock.server.journal.ServerEvent.Dropped;
import io.paddock.server.journal.ServerEvent.LeaderLost;
import io.paddock.server.journal.ServerEvent.Paused;
import io.paddock.server.journal.ServerEvent.Serving;
import io.paddock.server.journal.ServerEvent.Started;
import io.paddock.server.journal.ServerEvent.Stopped;
import io.paddock.server.journal.SessionEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One server's session journal, with its times converted to the reference clock of {@link Journals}. It also finds the outages, which are
 * the periods in which the server could not keep a session alive. Immutable.
 */
final class Timeline {

    enum Trouble {
        PAUSE,
        NO_LEADER,
        DOWN
    }

    /** A period of one kind of outage. After a crash, the span begins at the server's last known event. */
    record Outage(Trouble trouble, Span span) {}

    private final ServerReport report;
    private final long shiftMs;
    private final List<Outage> outages = new ArrayList<>();
    private final List<Span> processPauses = new ArrayList<>();
    /**
     * The periods in which the server did not count time toward session timeouts. Pauses of a client event loop are not included, because
     * the server keeps counting during them.
     */
    private final List<Span> clockStops = new ArrayList<>();

    /** @param shiftMs the offset that converts this server's times to the reference clock */
    Timeline(ServerReport report, long shiftMs) {
        this.report = report;
        this.shiftMs = shiftMs;
        findOutages();
    }

    private void findOutages() {
        Trouble current = null;
        long sinceMs = 0;
        long previousMs = Excerpt.NEVER;
        for (JournalEvent event : excerpt().events()) {
            long nowMs = timeOf(event);
            switch (event) {
                case Paused pause -> addPause(pause);
                case Started _ -> {
                    if (current == null) {
                        current = Trouble.DOWN;
                        sinceMs = Math.min(previousMs, nowMs);
                    }
                }
                case Stopped _, LeaderLost _ -> {
                    if (current != Trouble.DOWN) {
                        addOutage(current, sinceMs, nowMs);
                        current = event instanceof Stopped ? Trouble.DOWN : Trouble.NO_LEADER;
                        sinceMs = nowMs;
                    }
                }
                case Serving _ -> {
                    addOutage(current, sinceMs, nowMs);
                    current = null;
                }
                case Dropped _, SessionEvent _ -> {}
            }
            previousMs = nowMs;
        }
        addOutage(current, sinceMs, shifted(excerpt().live().sentMs()));
    }

    private void addPause(Paused pause) {
        outages.add(new Outage(Trouble.PAUSE, spanOf(pause)));
        if (pause.isOfProcess()) {
            processPauses.add(spanOf(pause));
        }
        if (pause.isOfProcess() || pause.thread().equals(Paused.REPLICA)) {
            clockStops.add(spanOf(pause));
        }
    }

    private void addOutage(Trouble trouble, long fromMs, long toMs) {
        if (trouble != null) {
            outages.add(new Outage(trouble, new Span(fromMs, toMs)));
            clockStops.add(new Span(fromMs, toMs));
        }
    }

    String name() {
        return report.name();
    }

    ServerReport report() {
        return report;
    }

    Excerpt excerpt() {
        return report.excerpt();
    }

    long shiftMs() {
        return shiftMs;
    }

    long shifted(long serverMs) {
        return serverMs + shiftMs;
    }

    long timeOf(JournalEvent event) {
        return shifted(event.timeMs());
    }

    Span spanOf(Paused pause) {
        return new Span(timeOf(pause) - pause.durationMs(), timeOf(pause));
    }

    <T> Stream<T> events(Class<T> type) {
        return excerpt().events().stream().filter(type::isInstance).map(type::cast);
    }

    /** Returns how long the server had any of these kinds of outage during the span. */
    long lostMs(Span during, Trouble... troubles) {
        return during.coveredMs(outages.stream()
                .filter(outage -> List.of(troubles).contains(outage.trouble))
                .map(Outage::span)
                .toList());
    }

    /** Returns the parts of the span in which the server ran and had a leader. */
    List<Span> withLeader(Span during) {
        return during.without(clockStops);
    }

    long processPausedMs(Span during) {
        return during.coveredMs(processPauses);
    }

    /** Whether the journal would show every pause and leader change during the span. */
    boolean hasServerEvents(Span during) {
        return excerpt().live().enabled()
                && excerpt().beginMs() != Excerpt.NEVER
                && shifted(excerpt().beginMs()) <= during.fromMs()
                && losses(during).noneMatch(Dropped::serverEvents);
    }

    /** Whether the journal would also show every connection during the span. */
    boolean isComplete(Span during) {
        return hasServerEvents(during)
                && excerpt().corruptLines() == 0
                && losses(during).findAny().isEmpty();
    }

    Stream<Dropped> losses(Span during) {
        return events(Dropped.class).filter(loss -> new Span(shifted(loss.sinceMs()), timeOf(loss)).touches(during));
    }
}
