package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.Reconfig;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.zab.ages.ActivityTimes;
import io.paddock.server.zab.peer.ObserverOptions;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new leader continues to count a session's silence, and never counts time from before its last confirmed activity (decision 0049). */
class SessionClockScenarioTest {

    private static final ZabOptions OPTIONS = ZabOptions.of(200, 10, 25);
    /** So long that the grace period delays no expiry. */
    private static final int TIMEOUT_MS = 15_000;

    /** A new leader that wrongly takes this age expires the session after half of its timeout. */
    private static final long STALE_AGE_MS = 12_500;

    private Stage stage = new Stage(3, 0, OPTIONS);
    private Probe client;

    // Dead sessions.

    /** Each killed leader returns without ages, and is in the next quorum. */
    @Test
    void aDeadSessionExpiresAlthoughEveryLeaderIsKilled() {
        open(1, 2, 3);
        for (int i = 0; i < 4; i++) {
            stage.pass(4_375);
            assertThat(isOpen()).isTrue();
            SimPeer leader = stage.leaderOf();
            leader.kill("test");
            stage.pass(10);
            stage.leaderOf();
            leader.boot();
        }
        stage.pass(4_375);
        assertThat(isOpen()).isFalse();
    }

    /** On a slow link, the leader hears its quorum only once for each large write. */
    @Test
    void aDeadSessionExpiresInTimeAlthoughTheLeaderRarelyHearsItsQuorum() {
        stage = new Stage(3, 0, ServerOptions.SHIPPED.zab());
        open(1, 2, 3);
        long endMs = stage.nowMs() + TIMEOUT_MS + ServerOptions.SHIPPED.zab().tickMs() + 500;
        while (stage.nowMs() < endMs) {
            stage.peer(1).pause(700);
            stage.peer(2).pause(700);
            stage.pass(750);
        }
        assertThat(isOpen()).isFalse();
        assertThat(stage.simulation().world().witness().establishedCount()).isOne();
    }

    /** The pause is shorter than the leader timeout, and longer than the session's timeout. */
    @Test
    void aShortSessionSurvivesAPauseOfTheFollowers() {
        stage.boot(1, 2, 3);
        stage.leaderOf(1, 2, 3);
        client = Probe.at(stage.peer(1), 2 * (int) OPTIONS.tickMs());
        stage.await("the session is open", client::isOpen);
        stage.peer(1).pause(800);
        stage.peer(2).pause(800);
        stage.pass(850);
        assertThat(isOpen()).isTrue();
    }

    @Test
    void aFormerLeaderDoesNotRenewASessionWithActivityFromBeforeItsPause() {
        open(1, 2, 3);
        stage.await("the client has moved", Probe.resume(client, stage.peer(3), TIMEOUT_MS)::isOpen);
        touchAt(3);
        stage.pass(1);
        stage.peer(3).pause(11_250);
        stage.pass(TIMEOUT_MS + 5_000);
        assertThat(isOpen()).isFalse();
    }

    /** The pause is shorter than a ping interval, so the former leader reports the activity to its successor. */
    @Test
    void aFormerLeaderReportsEarlierActivityWithItsAge() {
        open(1, 2, 3);
        stage.await("the client has moved", Probe.resume(client, stage.peer(3), TIMEOUT_MS)::isOpen);
        touchAt(3);
        stage.pass(1);
        stage.peer(3).pause(4_500);
        stage.await("server 2 leads", stage.peer(2)::leads);
        stage.pass(TIMEOUT_MS + 500);
        assertThat(isOpen()).isFalse();
    }

    @Test
    void aFollowerThatRejoinsReportsEarlierActivityWithItsAge() {
        open(1, 2, 3);
        requireTimeoutFromActivityBeforeRejoining(1);
    }

    @Test
    void anObserverThatRejoinsReportsEarlierActivityWithItsAge() {
        stage = new Stage(3, 1, OPTIONS);
        open(1, 2, 3);
        stage.boot(4);
        stage.leaderOf(4);
        stage.await("the client has moved", Probe.resume(client, stage.peer(4), TIMEOUT_MS)::isOpen);
        requireTimeoutFromActivityBeforeRejoining(4);
    }

    /** The leader's pause stops its session clock, so it would count older activity from then on. */
    @Test
    void aServerThatRejoinsLateDoesNotRenewASessionFromTheLastOutage() {
        open(1, 2, 3);
        touchAt(1);
        stage.pass(1);
        stage.peer(1).pause(11_250);
        network().breakLinksOf(1);
        stage.pass(10_000);
        stage.peer(3).pause(700);
        stage.pass(TIMEOUT_MS - 10_000 + 1_500);
        assertThat(isOpen()).isFalse();
    }

    @Test
    void aDeadLocalSessionExpiresAlthoughItsServerKeepsRejoining() {
        stage.simulation().world().workload().useSessionScope(SessionScope.LOCAL);
        open(1, 2, 3);
        for (int i = 0; i < 4; i++) {
            stage.pass(4_375);
            assertThat(stage.peer(1).replica().status().localSessions()).isOne();
            network().breakLinksOf(1);
            stage.pass(10);
            stage.leaderOf(1);
        }
        stage.pass(4_375);
        assertThat(stage.peer(1).replica().status().localSessions()).isZero();
    }

    @Test
    void agesThatFillSeveralPacketsAreInherited() {
        open(1, 2, 3);
        for (int i = 0; i < 11; i++) {
            List<Probe> more = Stream.generate(() -> Probe.at(stage.peer(3), TIMEOUT_MS))
                    .limit(500)
                    .toList();
            stage.await("the sessions are open", more.get(499)::isOpen);
        }
        stage.pass(STALE_AGE_MS);
        killLeader();
        stage.pass(10_000);
        assertThat(stage.peer(2).tree().sessions()).isEmpty();
    }

    @Test
    void votersForgetTheAgeOfAClosedSession() {
        openAndAge(1, 2, 3);
        assertThat(stage.peer(1).process().ages().activeMs(client.sessionId())).isNotEqualTo(ActivityTimes.UNKNOWN);
        stage.pass(5_000);
        assertThat(stage.peer(1).process().ages().activeMs(client.sessionId())).isEqualTo(ActivityTimes.UNKNOWN);
    }

    // The reports of the new quorum.

    @Test
    void aNewLeaderTakesTheLowestAgeOfAQuorum() {
        openAndAge(1, 2, 3);
        confirmActivityWithoutServer2();
        killLeader();
        requireWholeTimeout();
    }

    @Test
    void timeWithoutALeaderDoesNotCount() {
        openAndAge(1, 2, 3);
        confirmActivityWithoutServer2();
        stage.peer(1).pause(37_500);
        stage.peer(2).pause(37_500);
        stage.peer(3).kill("test");
        stage.pass(37_500);
        requireWholeTimeout();
    }

    @Test
    void aRestartedVoterResetsTheSessionTimeout() {
        openAndAge(1, 2, 3);
        confirmActivityWithoutServer2();
        stage.peer(1).kill("test");
        stage.boot(1);
        killLeader();
        requireWholeTimeout();
    }

    @Test
    void aVoterThatKeepsNoSessionAgesResetsTheSessionTimeout() {
        stage.peer(1).closesConnections(1);
        openAndAge(1, 2, 3);
        confirmActivityWithoutServer2();
        killLeader();
        requireWholeTimeout();
    }

    @Test
    void aLeaderWithoutReportsDoesNotOverwriteItsFollowersSessionAges() {
        openAndAge(1, 2, 3);
        confirmActivityWithoutServer2();
        killLeader();
        awaitHeartbeatOf(2);
        assertThat(stage.peer(1).process().ages().activeMs(client.sessionId()))
                .isGreaterThan(stage.peer(2).localMs() - 1_000);
    }

    @Test
    void votersForgetTheirAgesUnderALeaderThatSendsNone() {
        // The voters wait for the grace periods first, which needs a longer initLimit.
        stage = new Stage(3, 0, ZabOptions.of(200, 25, 25));
        openAndAge(1, 2, 3);
        stage.peer(3).kill("downgrade");
        stage.peer(3).closesConnections(1);
        stage.boot(3);
        stage.pass(10);
        assertThat(stage.leaderOf(1, 2, 3).sid()).isEqualTo(3);
        touchAt(3);
        stage.pass(200);
        killLeader();
        requireWholeTimeout();
    }

    /** Server 2 becomes a quorum by itself before server 1 has reported. */
    @Test
    void aLeaderInheritsNoSessionAgesFromBeforeAReconfig() {
        stage = Stage.of(Members.majority(3, 0), 1, Variant.USUAL, OPTIONS);
        openAndAge(1, 2, 3);
        Probe operator = stage.session(stage.peer(2));
        confirmActivityWithoutServer2();
        killLeader();
        stage.done(
                operator.send(OpCode.RECONFIG, new Reconfig(null, "1,3", null, -1), List.of(new AuthId("super", ""))));
        requireWholeTimeout();
    }

    /** Server 1 cannot know whether the oracle has approved server 2 in between. */
    @Test
    void aLeaderThatOnlyTheOracleApprovesResetsTheSessionTimeout() {
        stage = Stage.of(Members.majority(2, 0), 0, new Variant(ObserverOptions.DEFAULTS, 1), OPTIONS);
        openAndAge(1, 2);
        stage.peer(2).kill("test");
        requireWholeTimeout();
    }

    // The ways to confirm activity.

    /** Servers 2, 3 and 4 confirm the activity. Only server 3 is in the next quorum, and it joined after the activity. */
    @Test
    void aLateFollowerGetsTheActivityThatItHelpsToConfirm() {
        stage = new Stage(5, 0, OPTIONS);
        openAndAge(1, 2, 3, 4, 5);
        stage.peer(3).pause(60_000);
        stage.peer(5).pause(60_000);
        network().breakLinksOf(5);
        stage.await("server 4 leads", stage.peer(4)::leads);
        stage.await("server 1 follows", stage.peer(1)::serves);
        network().cut(4, 1);
        stage.pass(50);
        long activeMs = stage.peer(4).localMs();
        touchAt(4);
        stage.pass(100);
        stage.peer(3).pause(0);
        stage.await("the activity is confirmed", () -> confirmedBeforeMs(4) > activeMs);
        stage.peer(4).kill("test");
        stage.peer(2).kill("test");
        stage.peer(5).pause(0);
        stage.mend();
        stage.await("server 5 steps down", () -> !stage.peer(5).leads());
        requireWholeTimeout();
    }

    @Test
    void aReconnectCountsWhenItsMarkerCommitsBeforeTheNextHeartbeat() {
        openAndAge(1, 2, 3);
        awaitHeartbeatOf(3);
        stage.await("the client has reconnected", Probe.resume(client, stage.peer(3), TIMEOUT_MS)::isOpen);
        killLeader();
        requireWholeTimeout();
    }

    /** That heartbeat left without the reconnect's activity. */
    @Test
    void aHeartbeatOfTheSameMillisecondConfirmsNoReconnect() {
        open(1, 2, 3);
        stage.pass(500);
        stage.simulation().peers().values().forEach(peer -> peer.storage().hangUntil(stage.nowMs() + 1_000));
        awaitHeartbeatOf(3);
        long askedMs = stage.peer(3).localMs();
        stage.await("the early response", Probe.resume(client, stage.peer(3), TIMEOUT_MS)::isOpen);
        assertThat(confirmedBeforeMs(3)).isGreaterThan(askedMs);
    }

    @Test
    void aStoppingLeaderPassesOnTheActivityThatItConfirms() {
        openAndAge(1, 2, 3);
        stage.peer(3).deliver(stage.peer(3).replica()::onStopping);
        touchAt(1);
        stage.pass(200);
        killLeader();
        requireWholeTimeout();
    }

    /** The leader fails before it has collected the client's ping of 450 ms ago. */
    @Test
    void anIdleClientWhoseLastPingWasNotReportedHasItsWholeTimeout() {
        stage = new Stage(3, 0, ServerOptions.SHIPPED.zab());
        open(1, 2, 3);
        stage.pass(1_000);
        awaitHeartbeatOf(3);
        touchAt(3);
        stage.pass(TIMEOUT_MS / 3 + 450);
        killLeader();
        requireWholeTimeout();
    }

    /** The client's ping interval is longer than the timeout in the log. */
    @Test
    void anIdleClientThatReconnectedWithALongerTimeoutCanReturn() {
        open(1, 2, 3);
        stage.await("the client has reconnected", Probe.resume(client, stage.peer(3), 75_000)::isOpen);
        stage.pass(25_000);
        killLeader();
        requireWholeTimeout();
    }

    private void open(long... voters) {
        stage.boot(voters);
        assertThat(stage.leaderOf(voters).sid()).isEqualTo(voters.length);
        client = Probe.at(stage.peer(1), TIMEOUT_MS);
        stage.await("the session is open", client::isOpen);
    }

    private void openAndAge(long... voters) {
        open(voters);
        stage.pass(STALE_AGE_MS);
    }

    private void confirmActivityWithoutServer2() {
        network().cut(3, 2);
        touchAt(3);
        stage.pass(200);
        network().breakLinksOf(2);
    }

    private void touchAt(long sid) {
        SimPeer server = stage.peer(sid);
        server.deliver(() -> server.process().touch(client.sessionId()));
    }

    private long confirmedBeforeMs(long leader) {
        return stage.peer(leader).replicaRole().confirmation().beforeMs();
    }

    /** Returns right after a heartbeat that follows a quorum's response to an earlier one. */
    private void awaitHeartbeatOf(long leader) {
        long beforeMs = confirmedBeforeMs(leader);
        stage.await("a heartbeat", () -> confirmedBeforeMs(leader) > beforeMs);
    }

    private void killLeader() {
        stage.peer(3).kill("test");
        stage.await("server 2 leads", stage.peer(2)::leads);
    }

    private void requireWholeTimeout() {
        stage.leaderOf();
        stage.pass(TIMEOUT_MS - 100);
        assertThat(isOpen()).isTrue();
        stage.pass(500);
        assertThat(isOpen()).isFalse();
    }

    private void requireTimeoutFromActivityBeforeRejoining(long sid) {
        stage.pass(3_000);
        touchAt(sid);
        stage.pass(1);
        stage.peer(sid).pause(4_000);
        network().breakLinksOf(sid);
        stage.pass(TIMEOUT_MS - 100);
        assertThat(isOpen()).isTrue();
        stage.pass(600);
        assertThat(isOpen()).isFalse();
    }

    private boolean isOpen() {
        return stage.leaderOf().tree().sessions().containsKey(client.sessionId());
    }

    private SimNetwork network() {
        return stage.simulation().world().network();
    }
}
