package io.paddock.server.journal.story;

import static io.paddock.server.journal.Durations.text;

import io.paddock.server.journal.ServerEvent.Started;
import io.paddock.server.journal.SessionEvent.Disconnected;
import io.paddock.server.journal.SessionEvent.Expired;
import io.paddock.server.journal.SessionEvent.OfConnection;
import io.paddock.server.journal.SessionEvent.Refused;
import io.paddock.server.journal.SessionEvent.SilenceEnded;
import io.paddock.server.journal.story.Journals.RecordedEvent;
import io.paddock.server.journal.story.Timeline.Trouble;
import io.paddock.server.journal.story.Verdict.Cause;
import io.paddock.server.session.connection.ConnectRefusal;
import io.paddock.server.session.connection.DisconnectCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether the client or the ensemble caused a session to expire, from the servers' session {@link Journals}. The analysis relies on
 * these facts:
 *
 * <ol>
 *   <li>The leader expires a session at least one timeout after the last heartbeat that it knows of, and at most one tick later than that.
 *       The period from that heartbeat to the expiry is the <em>window</em>.
 *   <li>A client pings at least every 1/3 of its timeout. So a gap of more than 2/3 of the timeout between packets is abnormal. A server
 *       outage of less than 1/3 of the timeout cannot cause an expiry.
 *   <li>Time without a working leader does not count against a session. So an outage can cause an expiry only if it affects the server that
 *       the client was connected to.
 * </ol>
 *
 * Immutable.
 */
final class ExpiryAnalysis {

    private static final String PAUSE_OR_NETWORK =
            " The servers cannot tell a paused client from a cut network: check the client's garbage collection log and its host, then the network.";
    private static final String OTHER_SERVERS =
            " The client did not reconnect to another server in time: check that its connect string lists all servers, and that it can reach them.";
    private static final String RESTORE_SECRET =
            " Check sessionSecretFile: it must accept every secret that has issued passwords to live sessions. paddock status compares the servers.";

    private final Journals journals;
    private final long expiredMs;
    private final long timeoutMs;

    /** The last event of the client's last connection; null if no journal has a connection. */
    private final RecordedEvent<OfConnection> last;

    private final Span window;

    ExpiryAnalysis(Journals journals, long expiredMs, long timeoutMs) {
        this.journals = journals;
        this.expiredMs = expiredMs;
        this.timeoutMs = timeoutMs;
        this.last = lastConnection(journals);
        long latestMs = expiredMs - timeoutMs;
        long fromMs = last == null ? latestMs : Math.max(activeMs(last), latestMs - tickMs());
        this.window = new Span(Math.min(fromMs, latestMs), expiredMs);
    }

    /**
     * Returns the last event of the client's last connection. A server may read old packets of an abandoned connection after a pause. So
     * connections are ordered by their first known event, and not by their last packet.
     */
    private static RecordedEvent<OfConnection> lastConnection(Journals journals) {
        List<RecordedEvent<OfConnection>> events =
                journals.events(OfConnection.class).toList();
        RecordedEvent<OfConnection> newest = null;
        for (RecordedEvent<OfConnection> recorded : events) {
            if (!(recorded.event() instanceof Disconnected)
                    || newest == null
                    || isSameConnection(recorded, newest)
                    || (activeMs(recorded) > activeMs(newest) && isOnlyEvent(recorded, events))) {
                newest = recorded;
            }
        }
        return newest;
    }

    private static boolean isOnlyEvent(RecordedEvent<OfConnection> recorded, List<RecordedEvent<OfConnection>> events) {
        return events.stream()
                        .filter(other -> isSameConnection(recorded, other))
                        .count()
                == 1;
    }

    private static boolean isSameConnection(RecordedEvent<OfConnection> one, RecordedEvent<OfConnection> other) {
        return one.server().equals(other.server())
                && one.event().client().address().equals(other.event().client().address());
    }

    private static long activeMs(RecordedEvent<OfConnection> recorded) {
        return recorded.event() instanceof Disconnected end
                ? recorded.server().shifted(end.lastActiveMs())
                : recorded.timeMs();
    }

    private long tickMs() {
        return last.server().excerpt().live().tickMs();
    }

    private long clockErrorMs() {
        return journals.clockErrorMs(last.server()) + Journals.CLOCK_TOLERANCE_MS;
    }

    Verdict verdict() {
        Optional<Verdict> wrongSecret = wrongSecret();
        if (wrongSecret.isPresent()) {
            return wrongSecret.get();
        } else if (last == null) {
            return undecided("No journal has a connection of this session.");
        }
        String server = last.server().name();
        if (!last.server().hasServerEvents(window)) {
            return undecided("The journal of " + server + " has a gap at the time of the expiry.");
        }
        boolean outlivedLastActivity = expiredMs - activeMs(last) > timeoutMs + 2 * tickMs() + clockErrorMs();
        if (outlivedLastActivity && !journals.areComplete(new Span(activeMs(last), expiredMs))) {
            return undecided(
                    "The session lived on after its last known activity on " + server
                            + ", and a journal is missing or has a gap. The client may have used a connection that is not shown.");
        }
        if (last.event() instanceof Disconnected end) {
            return afterDisconnection(end, server);
        }
        if (last.server().events(Started.class).noneMatch(start -> last.server().timeOf(start) > last.timeMs())) {
            return undecided("The journal of " + server + " does not show the end of the last connection.");
        }
        return serverFailed()
                ? verdict(Cause.ENSEMBLE, "The ensemble failed the client: " + server + " crashed." + OTHER_SERVERS)
                : clientGone("its connection ended when " + server + " crashed");
    }

    /**
     * Returns a verdict if a server refused a reconnect because of an unknown session secret. Session passwords are derived from the
     * secrets in {@code sessionSecretFile}. A server without the right secret cannot check the password, so any client could have caused
     * the refusal. The refusal is therefore attributed to the session's client only if it came from that client's host.
     */
    private Optional<Verdict> wrongSecret() {
        List<RecordedEvent<Refused>> refusals = journals.events(Refused.class)
                .filter(recorded -> recorded.event().reason() == ConnectRefusal.UNKNOWN_SECRET)
                .filter(recorded ->
                        window.contains(recorded.timeMs()) && (last == null || recorded.timeMs() >= activeMs(last)))
                .toList();
        List<RecordedEvent<Refused>> own = refusals.stream()
                .filter(recorded -> last != null
                        && host(recorded.event().address())
                                .equals(host(last.event().client().address())))
                .toList();
        if (!own.isEmpty()) {
            return Optional.of(verdict(
                    Cause.ENSEMBLE,
                    "The ensemble failed the client: " + serversOf(own)
                            + " refused its reconnect, because its password came from an unknown session secret."
                            + RESTORE_SECRET));
        }
        return refusals.stream()
                .findFirst()
                .map(first -> undecided("A reconnect from " + first.event().address() + " was refused by "
                        + first.server().name() + ", because "
                        + first.event().reason().explanation()
                        + ". No journal shows that the client was last on that host."));
    }

    private static String host(String address) {
        return address.substring(0, address.lastIndexOf(':') + 1);
    }

    private static String serversOf(List<RecordedEvent<Refused>> refusals) {
        return refusals.stream()
                .map(recorded -> recorded.server().name())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private Verdict afterDisconnection(Disconnected end, String server) {
        long packetGapMs = longestPacketGapMs();
        if (packetGapMs >= timeoutMs || (packetGapMs > 2 * timeoutMs / 3 && !serverFailed())) {
            return verdict(
                    Cause.CLIENT_SILENT,
                    "The client went silent. Its connection was open and " + server
                            + " was running, but no packet arrived for " + text(packetGapMs) + "." + PAUSE_OR_NETWORK);
        }
        boolean activeInWindow = activeMs(last) > expiredMs - timeoutMs + clockErrorMs();
        if (serverFailed()) {
            boolean leftFirst = end.cause() == DisconnectCause.CLIENT_DISCONNECTED
                    && !activeInWindow
                    && last.server().lostMs(window.until(last.timeMs()), Trouble.values()) == 0;
            return leftFirst
                    ? undecided(
                            "The client disconnected first, and then " + server + " " + describeOutages(last.server())
                                    + ". The client may have exited, or it may have failed to reconnect.")
                    : verdict(
                            Cause.ENSEMBLE,
                            "The ensemble failed the client: " + server + " " + describeOutages(last.server())
                                    + ", so it could not keep the session alive." + OTHER_SERVERS);
        }
        Optional<RecordedEvent<Refused>> refusal = lateRefusal();
        if (refusal.isPresent()) {
            return verdict(
                    Cause.ENSEMBLE,
                    "The ensemble failed the client: " + refusal.get().server().name()
                            + " refused its reconnect, because "
                            + refusal.get().event().reason().explanation() + "." + OTHER_SERVERS);
        } else if (activeInWindow) {
            return verdict(
                    Cause.ENSEMBLE,
                    "The ensemble failed the client: " + server
                            + " received its packets within the timeout, but the leader did not learn of them. Check the network between the two servers.");
        }
        return clientGone(
                "its connection to " + server + " ended because " + end.cause().explanation());
    }

    private Verdict clientGone(String how) {
        return verdict(
                Cause.CLIENT_GONE,
                "The client went away: " + how
                        + ". It did not reconnect in time, although that server was available. The client exited without closing the session, was"
                        + " paused, could not reach a server, or hit a connection limit; the servers cannot tell which.");
    }

    private boolean serverFailed() {
        return last.server().lostMs(window, Trouble.values()) - leaderlessMs() >= timeoutMs / 3;
    }

    /**
     * Returns how long no running server had a leader. Returns 0 without the leader's journal, because a leader may then have been running,
     * with the other servers merely cut off from it.
     */
    private long leaderlessMs() {
        if (journals.events(Expired.class).findAny().isEmpty()) {
            return 0;
        }
        List<Span> served = journals.servers().stream()
                .filter(server -> server.excerpt().live().enabled())
                .flatMap(server -> server.withLeader(window).stream())
                .toList();
        return window.lengthMs() - window.coveredMs(served);
    }

    /**
     * Returns the longest time without a packet while the connection was open and the server was not paused. A gap counts only if it ends
     * more than 1/3 of the timeout after the start of the window.
     */
    private long longestPacketGapMs() {
        Timeline server = last.server();
        Stream<Span> ended = server.events(SilenceEnded.class)
                .map(end -> new Span(server.timeOf(end) - end.silentMs(), server.timeOf(end)));
        return Stream.concat(ended, Stream.of(new Span(activeMs(last), last.timeMs())))
                .filter(gap -> gap.toMs() > window.fromMs() + timeoutMs / 3)
                .map(gap -> gap.until(expiredMs))
                .mapToLong(gap -> gap.lengthMs() - server.lostMs(gap, Trouble.PAUSE))
                .max()
                .orElse(0);
    }

    /**
     * Returns the last refused reconnect in the second half of the window. Such a refusal shows that the client was still trying to
     * reconnect. Refusals because of an ended session or an unknown session secret are ignored.
     */
    private Optional<RecordedEvent<Refused>> lateRefusal() {
        Span secondHalf = new Span(expiredMs - timeoutMs / 2, expiredMs);
        return journals.events(Refused.class)
                .filter(recorded -> recorded.event().reason() != ConnectRefusal.SESSION_ENDED)
                .filter(recorded -> recorded.event().reason() != ConnectRefusal.UNKNOWN_SECRET)
                .filter(recorded -> secondHalf.contains(recorded.timeMs()))
                .reduce((earlier, later) -> later);
    }

    /** Describes the server's outages during the window; empty if it had none. */
    private String describeOutages(Timeline server) {
        List<String> parts = new ArrayList<>();
        for (Trouble trouble : Trouble.values()) {
            long lostMs = server.lostMs(window, trouble);
            String verb = switch (trouble) {
                case PAUSE -> "was paused";
                case NO_LEADER -> "had no leader";
                case DOWN -> "was down or starting";
            };
            if (lostMs > 0) {
                parts.add(verb + " for " + text(lostMs));
            }
        }
        return String.join(" and ", parts);
    }

    private Verdict undecided(String reason) {
        return verdict(
                Cause.UNDECIDED, "The journals cannot tell whether the client or the ensemble failed. " + reason);
    }

    private Verdict verdict(Cause cause, String summary) {
        List<String> evidence = new ArrayList<>();
        Verdict.LastPacket packet = null;
        if (last != null && last.event() instanceof Disconnected end) {
            packet = new Verdict.LastPacket(last.server().name(), last.server().shifted(end.lastPacketMs()));
            evidence.add(
                    "The client's last packet was read " + relative(packet.timeMs()) + ", by " + packet.server() + ".");
            if (end.lastActiveMs() > end.lastPacketMs()) {
                evidence.add("Backpressure or unsent responses made the server count the client as active until "
                        + relative(activeMs(last)) + ".");
            }
        }
        addOutages(evidence);
        journals.events(Refused.class)
                .filter(recorded -> recorded.event().reason() == ConnectRefusal.SESSION_ENDED)
                .findFirst()
                .ifPresent(recorded -> evidence.add("The client tried to reconnect " + relative(recorded.timeMs())
                        + ", so its process had not exited."));
        return new Verdict(cause, summary, packet, evidence);
    }

    private void addOutages(List<String> evidence) {
        if (timeoutMs == 0) {
            return; // Without the timeout, the window is unknown.
        }
        String during = "In the " + text(window.lengthMs()) + " before the expiry, ";
        List<String> healthyServers = new ArrayList<>();
        for (Timeline server : journals.servers()) {
            String outages = describeOutages(server);
            if (!outages.isEmpty()) {
                evidence.add(during + server.name() + " " + outages + ".");
            } else if (server.hasServerEvents(window)) {
                healthyServers.add(server.name());
            }
        }
        if (!healthyServers.isEmpty()) {
            evidence.add(during + "there was no pause, lost leader or election on " + String.join(", ", healthyServers)
                    + ".");
        }
    }

    private String relative(long ms) {
        return text(Math.abs(expiredMs - ms)) + (ms <= expiredMs ? " before" : " after") + " the expiry";
    }
}
