package io.paddock.server.journal.story;

import static io.paddock.server.session.connection.DisconnectCause.CLIENT_DISCONNECTED;
import static io.paddock.server.session.connection.DisconnectCause.MAINTENANCE;
import static io.paddock.server.session.connection.DisconnectCause.NOT_SERVING;
import static io.paddock.server.session.connection.DisconnectCause.OPERATOR_CLOSED_SESSION;
import static io.paddock.server.session.connection.DisconnectCause.SESSION_CLOSED;
import static io.paddock.server.session.connection.DisconnectCause.SESSION_ENDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.journal.Client;
import io.paddock.server.journal.Ephemerals;
import io.paddock.server.journal.Excerpt;
import io.paddock.server.journal.JournalEvent;
import io.paddock.server.journal.ServerEvent.Dropped;
import io.paddock.server.journal.ServerEvent.LeaderLost;
import io.paddock.server.journal.ServerEvent.Paused;
import io.paddock.server.journal.ServerEvent.Serving;
import io.paddock.server.journal.ServerEvent.Started;
import io.paddock.server.journal.SessionEvent.Connected;
import io.paddock.server.journal.SessionEvent.Disconnected;
import io.paddock.server.journal.SessionEvent.Ended;
import io.paddock.server.journal.SessionEvent.Expired;
import io.paddock.server.journal.SessionEvent.Refused;
import io.paddock.server.journal.SessionEvent.SilenceEnded;
import io.paddock.server.journal.story.Story.State;
import io.paddock.server.journal.story.Verdict.Cause;
import io.paddock.server.session.connection.ConnectRefusal;
import io.paddock.server.session.connection.DisconnectCause;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** In each case the leader, server 1, last heard of the client at 100 s, and expired the session at 131 s. The client uses server 2. */
class StoryTest {

    private static final long ID = 0x200_0000_0000_0001L;
    private static final long NOW_MS = 500_000;
    private static final Client CLIENT = new Client("10.0.0.7:4000", List.of("digest:alice"), 30_000);
    private static final Connected OPENED = new Connected(50_000, ID, CLIENT, false);
    private static final Expired EXPIRED = new Expired(131_000, ID, 30_000);
    private static final Ended ENDED = new Ended(131_002, ID, 9, false, new Ephemerals(1, List.of("/lock")));
    private static final ServerReport LEADER = server(1, EXPIRED, ENDED);
    private static final ServerReport MISSING = ServerReport.missing("server 3", "connection refused");

    private static ServerReport server(int id, JournalEvent... events) {
        return server(id, 0, Map.of(), events);
    }

    private static ServerReport server(int id, long aheadMs, Map<Long, Ephemerals> open, JournalEvent... events) {
        List<JournalEvent> all = Stream.concat(
                        Stream.of(new Started(aheadMs), new Serving(aheadMs + 100, "follower")), Stream.of(events))
                .toList();
        Excerpt.Live live = new Excerpt.Live(id, 2_000, NOW_MS + aheadMs, NOW_MS + aheadMs, true, true, open);
        return ServerReport.of("server " + id, new Excerpt(all, aheadMs, 0, 0, live), NOW_MS - 5, NOW_MS + 5);
    }

    private static Disconnected disconnected(long timeMs, DisconnectCause cause, long lastPacketMs) {
        return new Disconnected(timeMs, ID, CLIENT, cause, lastPacketMs, lastPacketMs);
    }

    private static Story story(ServerReport... reports) {
        return Story.of(ID, List.of(reports));
    }

    private static Verdict verdict(JournalEvent... afterOpening) {
        JournalEvent[] events =
                Stream.concat(Stream.of(OPENED), Stream.of(afterOpening)).toArray(JournalEvent[]::new);
        return story(LEADER, server(2, events)).verdict();
    }

    @Test
    void anIdleOpenConnectionIsBlamedOnTheClientOrItsNetwork() {
        Verdict verdict = verdict(
                ENDED,
                disconnected(131_003, SESSION_ENDED, 100_000),
                new Refused(140_000, ID, "10.0.0.7:4001", ConnectRefusal.SESSION_ENDED));
        assertThat(verdict.cause()).isEqualTo(Cause.CLIENT_SILENT);
        assertThat(verdict.summary()).contains("for 31.0 s", "cannot tell a paused client from a cut network");
        assertThat(verdict.lastPacket()).isEqualTo(new Verdict.LastPacket("server 2", 100_000));
        assertThat(verdict.evidence())
                .containsExactly(
                        "The client's last packet was read 31.0 s before the expiry, by server 2.",
                        "In the 31.0 s before the expiry, there was no pause, lost leader or election on server 1, server 2.",
                        "The client tried to reconnect 9.0 s after the expiry, so its process had not exited.");
    }

    @Test
    void aShortPauseOfTheServerIsNamedButNotBlamed() {
        Verdict verdict =
                verdict(new Paused(120_000, 3_000, Paused.PROCESS, 0), disconnected(131_003, SESSION_ENDED, 100_000));
        assertThat(verdict.cause()).isEqualTo(Cause.CLIENT_SILENT);
        assertThat(verdict.evidence()).anyMatch(fact -> fact.endsWith("server 2 was paused for 3.0 s."));
    }

    @Test
    void aPacketThatComesJustTooLateDoesNotBlameTheEnsemble() {
        assertThat(verdict(new SilenceEnded(130_500, ID, 30_500), disconnected(131_003, SESSION_ENDED, 130_500))
                        .cause())
                .isEqualTo(Cause.CLIENT_SILENT);
    }

    @Test
    void anEarlierSilenceDoesNotBlameTheClient() {
        Verdict verdict = verdict(new SilenceEnded(99_000, ID, 29_000), disconnected(140_000, NOT_SERVING, 139_000));
        assertThat(verdict.cause()).isEqualTo(Cause.ENSEMBLE);
        assertThat(verdict.summary()).contains("the leader did not learn of them");
    }

    @Test
    void aServerThatLostItsLeaderIsBlamed() {
        Verdict verdict = verdict(new LeaderLost(104_000, "timeout"), disconnected(108_000, NOT_SERVING, 100_000));
        assertThat(verdict.cause()).isEqualTo(Cause.ENSEMBLE);
        assertThat(verdict.summary()).contains("server 2 had no leader for 27.0 s", "connect string");
    }

    @Test
    void anElectionOfAllServersIsNotBlamed() {
        LeaderLost lost = new LeaderLost(105_000, "timeout");
        Story story = story(
                server(1, lost, new Serving(120_000, "leader"), EXPIRED, ENDED),
                server(
                        2,
                        OPENED,
                        disconnected(76_000, CLIENT_DISCONNECTED, 75_000),
                        lost,
                        new Serving(120_000, "follower")));
        assertThat(story.verdict().cause()).isEqualTo(Cause.CLIENT_GONE);
    }

    @Test
    void aStalledEventLoopOfAStandaloneServerIsBlamed() {
        Paused stall = new Paused(140_000, 39_000, "paddock-client-io-1", 0);
        Story story = story(server(2, OPENED, EXPIRED, ENDED, stall, disconnected(140_001, SESSION_ENDED, 100_000)));
        assertThat(story.verdict().summary()).contains("server 2 was paused");
    }

    @Test
    void aPausedServerIsBlamedAndItsThreadsAreNotListed() {
        Story story = story(
                LEADER,
                server(
                        2,
                        OPENED,
                        new Paused(150_000, 48_000, "paddock-replica", 0),
                        new Paused(150_001, 48_500, Paused.PROCESS, 0),
                        new SilenceEnded(150_002, ID, 50_002),
                        disconnected(150_003, CLIENT_DISCONNECTED, 150_002)));
        assertThat(story.verdict().cause()).isEqualTo(Cause.ENSEMBLE);
        assertThat(story.verdict().summary()).contains("server 2 was paused for 29.5 s");
        assertThat(story.events())
                .filteredOn(line -> line.type().equals("paused"))
                .hasSize(1);
    }

    @Test
    void aConnectionThatTheServerDidNotReadIsNotSilent() {
        assertThat(verdict(
                                new LeaderLost(104_000, "timeout"),
                                new Disconnected(125_000, ID, CLIENT, NOT_SERVING, 80_000, 124_500))
                        .cause())
                .isEqualTo(Cause.ENSEMBLE);
    }

    @Test
    void aCrashedServerIsBlamedOnlyIfItStayedDown() {
        assertThat(verdict(new Started(200_000), new Serving(201_000, "follower"))
                        .summary())
                .startsWith("The ensemble failed the client: server 2 crashed.");
        assertThat(verdict(new Started(103_000), new Serving(104_000, "follower"))
                        .cause())
                .isEqualTo(Cause.CLIENT_GONE);
    }

    @Test
    void aClientThatDisconnectsAndStaysAwayIsGone() {
        assertThat(verdict(disconnected(101_000, CLIENT_DISCONNECTED, 100_000)).cause())
                .isEqualTo(Cause.CLIENT_GONE);
    }

    @Test
    void aClientThatLeftBeforeItsServerFailedLeavesTheCauseOpen() {
        assertThat(verdict(disconnected(101_000, CLIENT_DISCONNECTED, 100_000), new LeaderLost(105_000, "timeout"))
                        .cause())
                .isEqualTo(Cause.UNDECIDED);
    }

    @Test
    void aDrainedServerThatRefusesTheClientIsBlamed() {
        Verdict verdict = verdict(
                disconnected(101_000, MAINTENANCE, 100_000),
                new Refused(129_000, ID, "10.0.0.7:4001", ConnectRefusal.DRAINED));
        assertThat(verdict.cause()).isEqualTo(Cause.ENSEMBLE);
        assertThat(verdict.summary()).contains("the server was drained");
    }

    @Test
    void aWrongSessionSecretIsBlamedHoweverTheLastConnectionEnded() {
        Refused refused = new Refused(104_000, ID, "10.0.0.7:4001", ConnectRefusal.UNKNOWN_SECRET);
        for (JournalEvent end : List.of(
                disconnected(101_000, MAINTENANCE, 100_000),
                disconnected(101_000, DisconnectCause.CLIENT_DISCONNECTED, 100_000),
                new Started(102_000))) {
            Verdict verdict = verdict(end, refused);
            assertThat(verdict.cause()).isEqualTo(Cause.ENSEMBLE);
            assertThat(verdict.summary())
                    .contains("server 2 refused", "sessionSecretFile")
                    .doesNotContain("connect string");
        }
    }

    @Test
    void anUnknownSecretFromAnotherHostBlamesNobody() {
        Verdict verdict = verdict(
                disconnected(101_000, MAINTENANCE, 100_000),
                new Refused(129_000, ID, "10.0.0.77:4001", ConnectRefusal.UNKNOWN_SECRET));
        assertThat(verdict.cause()).isEqualTo(Cause.UNDECIDED);
        assertThat(verdict.summary()).contains("10.0.0.77:4001", "forged");
    }

    @Test
    void anUnknownSecretBeforeTheLastPacketOrAfterTheExpiryDoesNotCount() {
        Verdict verdict = verdict(
                new Refused(99_500, ID, "10.0.0.7:4001", ConnectRefusal.UNKNOWN_SECRET),
                disconnected(131_003, SESSION_ENDED, 100_000),
                new Refused(132_000, ID, "10.0.0.7:4002", ConnectRefusal.UNKNOWN_SECRET));
        assertThat(verdict.cause()).isEqualTo(Cause.CLIENT_SILENT);
    }

    @Test
    void theConnectionAfterAMoveCountsEvenIfTheOldServerNoticesLater() {
        Client moved = new Client("10.0.0.7:4001", List.of(), 30_000);
        Story story = story(
                LEADER,
                server(
                        2,
                        OPENED,
                        new Paused(150_000, 90_000, Paused.PROCESS, 0),
                        disconnected(150_001, NOT_SERVING, 150_000)),
                server(
                        3,
                        new Connected(80_000, ID, moved, true),
                        new Disconnected(131_003, ID, moved, SESSION_ENDED, 100_000, 100_000)));
        assertThat(story.verdict().cause()).isEqualTo(Cause.CLIENT_SILENT);
        assertThat(story.verdict().lastPacket().server()).isEqualTo("server 3");
        assertThat(story.address()).isEqualTo("10.0.0.7:4001");
        assertThat(story.events()).anyMatch(line -> line.text().startsWith("moved from server 2: reconnected"));
    }

    @Test
    void withoutTheClientsServerThereIsNoVerdict() {
        Story story = story(LEADER, ServerReport.missing("server 2", "connection refused"));
        assertThat(story.state()).isEqualTo(State.EXPIRED);
        assertThat(story.verdict().cause()).isEqualTo(Cause.UNDECIDED);
        assertThat(story.ephemerals().paths()).containsExactly("/lock");
        assertThat(story.notes())
                .contains(
                        "No journal has the start of this session. Its id says that server 2 opened it.",
                        "The journal of server 2 is missing: connection refused.");
    }

    @Test
    void anotherMissingJournalMattersOnlyIfTheSessionLivedOn() {
        assertThat(story(LEADER, server(2, OPENED, disconnected(131_003, SESSION_ENDED, 100_000)), MISSING)
                        .verdict()
                        .cause())
                .isEqualTo(Cause.CLIENT_SILENT);
        assertThat(story(LEADER, server(2, OPENED, disconnected(131_003, SESSION_ENDED, 70_000)), MISSING)
                        .verdict()
                        .cause())
                .isEqualTo(Cause.UNDECIDED);
    }

    @Test
    void aJournalThatMayHaveLostAPauseBlamesNobody() {
        assertThat(verdict(new Dropped(120_000, 110_000, 5, true), disconnected(131_003, SESSION_ENDED, 100_000))
                        .cause())
                .isEqualTo(Cause.UNDECIDED);
    }

    @Test
    void aServersClockIsCorrectedAndTheStorySaysSo() {
        ServerReport ahead = server(
                2,
                60_000,
                Map.of(),
                new Connected(110_000, ID, CLIENT, false),
                disconnected(191_003, SESSION_ENDED, 160_000));
        Story story = story(ahead, LEADER);
        assertThat(story.verdict().cause()).isEqualTo(Cause.CLIENT_SILENT);
        assertThat(story.verdict().lastPacket().timeMs()).isEqualTo(100_000);
        assertThat(story.events())
                .extracting(Story.Line::type)
                .containsExactly("connected", "expired", "ended", "disconnected");
        assertThat(story.notes())
                .anyMatch(note -> note.startsWith("The clock of server 2 is now 60.0 s ahead of server 1."));
    }

    @Test
    void anExpiryThatWasNeverCommittedDoesNotEndTheSession() {
        ServerReport formerLeader = server(1, EXPIRED, new LeaderLost(131_500, "no quorum"));
        assertThat(story(formerLeader, server(2, 0, Map.of(ID, Ephemerals.NONE), OPENED))
                        .state())
                .isEqualTo(State.OPEN);
        assertThat(story(formerLeader, server(2, OPENED, new Ended(200_000, ID, 9, true, Ephemerals.NONE)))
                        .state())
                .isEqualTo(State.CLOSED);
    }

    @Test
    void aCloseThatDidNotReachTheLeaderIsAnExpiry() {
        assertThat(story(LEADER, server(2, OPENED, disconnected(108_000, SESSION_CLOSED, 107_000)))
                        .state())
                .isEqualTo(State.EXPIRED);
    }

    @Test
    void anOperatorsCloseIsNoExpiry() {
        Story story = story(server(2, OPENED, ENDED, disconnected(131_003, OPERATOR_CLOSED_SESSION, 130_000)));
        assertThat(story.state()).isEqualTo(State.CLOSED_BY_OPERATOR);
        assertThat(story.verdict()).isNull();
    }

    @Test
    void aLeaderWithoutAJournalStillAllowsAVerdict() {
        Story story = story(server(2, OPENED, ENDED, disconnected(131_003, SESSION_ENDED, 100_000)), MISSING);
        assertThat(story.verdict().cause()).isEqualTo(Cause.CLIENT_SILENT);
        assertThat(story.notes()).anyMatch(note -> note.startsWith("No journal has the leader's decision."));
    }
}
