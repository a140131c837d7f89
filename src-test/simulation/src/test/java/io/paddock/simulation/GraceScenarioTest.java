package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.Reconfig;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.ages.Grace;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The grace period lets short sessions outlast a stall, and no leader expires a session that its client still trusts (decision 0051). A server
 * that keeps no connections stands for ZooKeeper.
 */
class GraceScenarioTest {

    /** The timeout whose grace period adds the most. */
    private static final int TIMEOUT_MS = 5_000;

    private static final int IDLE_TIMEOUT_MS = 6_000;

    private Stage stage;
    private ClientStage clients;

    // The gain.

    @Test
    void idleClientsOfThreeVotersOutlastAStall() {
        start(3, 1, Variant.USUAL);
        requireIdleClientsOutlastAStall(1, 2, 3, 4);
    }

    @Test
    void idleClientsOfFiveVotersOutlastAStall() {
        start(5, 0, Variant.USUAL);
        requireIdleClientsOutlastAStall(1, 2, 3, 4, 5);
    }

    @Test
    void theGracePeriodStaysWhileAVoterIsDown() {
        start(3, 0, Variant.USUAL);
        stage.pass(1_000);
        stage.peer(1).kill("test");
        requireIdleClientsOutlastAStall(2, 3);
    }

    @Test
    void theGracePeriodReturnsAfterAnUpgrade() {
        start(3, 0, Variant.USUAL);
        rollBack(2);
        stage.leaderOf(1, 2, 3);
        upgrade(2);
        stage.leaderOf(1, 2, 3);
        requireIdleClientsOutlastAStall(1, 2, 3);
    }

    @Test
    void aNewConnectionOutlastsAStallBeforeItsFirstPing() {
        start(3, 0, Variant.USUAL);
        stage.pass(1_000);
        ClientSession moved = clients.connect(2, IDLE_TIMEOUT_MS);
        moved.abandon();
        clients.reconnect(moved, 1);
        List<ClientSession> idle = List.of(pingingRarely(moved), pingingRarely(clients.connect(1, IDLE_TIMEOUT_MS)));
        stage.pass(1_000);
        requireConnectedThroughAStall(idle, 1, 2, 3);
    }

    // The price.

    @Test
    void aDeadClientOfAWorkingServerGetsNoGracePeriod() {
        start(3, 0, Variant.USUAL);
        for (long sid = 1; sid <= 3; sid++) {
            ClientSession client = busyClientAt(sid);
            client.disconnect();
            stage.pass(TIMEOUT_MS + 2_900);
            if (!isExpired(client)) {
                throw new Broken("L11", client + " has outlived its timeout and a tick");
            }
        }
    }

    @Test
    void theLeaderWaitsForTheGracePeriodOfAServerThatItCannotHear() {
        start(3, 0, Variant.USUAL);
        ClientSession client = busyClientAt(1);
        clients.network().cut(1, 3);
        requireNoTrustAtExpiry(client);
    }

    /** Expiry is rounded up to a tick, which can hide a missing wait. So the failure comes at three points of a tick. */
    @Test
    void aSuccessorWaitsForTheGracePeriod() {
        for (long delayMs : List.of(0L, 700L, 1_400L)) {
            start(3, 0, Variant.USUAL);
            ClientSession client = busyClientAt(3);
            stage.pass(delayMs);
            stage.isolate(3);
            requireNoTrustAtExpiry(client);
        }
    }

    @Test
    void aLateReportOfAnotherServerDoesNotEndTheGracePeriod() {
        start(3, 0, Variant.USUAL);
        ClientSession client = busyClientAt(1);
        stage.isolate(1);
        stage.pass(50);
        SimPeer other = stage.peer(2);
        other.deliver(() -> other.process().touch(client.id()));
        requireNoTrustAtExpiry(client);
    }

    /** The leader learns of both pings only from the report of earlier activity. The grace period starts at the second ping. */
    @Test
    void theLeaderWaitsForTheGracePeriodOfActivityBeforeARejoin() {
        startWithShortTick(3, 0, 0);
        ClientSession client = clients.connect(1, TIMEOUT_MS);
        stage.pass(1_500);
        clients.cutOff(1);
        client.send(new Ping());
        stage.pass(400);
        long activeMs = pingAndRejoin(client, 1);
        stage.isolate(1);
        requireNoTrustAtExpiry(clients.pinging(client));
        assertThat(client.trust().trustedUntilMs()).isGreaterThan(activeMs + TIMEOUT_MS + Grace.EXTRA_MS_MAX - 300);
    }

    /** A master ignores a report with ages, and would confirm activity that the leader does not know of. */
    @Test
    void anObserverBehindAMasterReportsActivityBeforeARejoinWithoutAges() {
        start(3, 1, Variant.OBSERVER_MASTERS);
        int timeoutMs = 3 * TIMEOUT_MS;
        ClientSession client = clients.connect(4, timeoutMs);
        stage.pass(3_000);
        clients.cutOff(4);
        long activeMs = pingAndRejoin(client, 4);
        assertThat(clients.masterOf(4)).isNotEqualTo(3);
        stage.await("the session expires", () -> isExpired(client));
        if (stage.nowMs() < activeMs + timeoutMs) {
            throw new Broken("S12", client + " expires " + (stage.nowMs() - activeMs) + " ms after its last ping");
        }
    }

    /** The leader hears the master, which says nothing about the observer. */
    @Test
    void anObserverBehindAMasterGetsNoGracePeriod() {
        start(3, 1, Variant.OBSERVER_MASTERS);
        ClientSession client = busyClientAt(4);
        stage.isolate(4);
        requireNoTrustAtExpiry(client);
    }

    /** The leader may have had a report without the session, and then does not wait. */
    @Test
    void aClientThatIsSilentForItsGracePeriodIsNotHeld() {
        start(3, 0, Variant.USUAL);
        ClientSession client = clients.connect(1, TIMEOUT_MS);
        stage.pass(1_000);
        client.send(new Ping());
        stage.pass(TIMEOUT_MS - 1_000);
        clients.cutOff(1);
        stage.pass(1_200);
        if (client.isEstablished()) {
            throw new Broken("G4", client + " is held although its timeout has passed in silence");
        }
    }

    /** A successor would wait only for the grace period of the logged timeout. After the pause, the event loop runs before the replica. */
    @Test
    void aClientWithALongerTimeoutThanTheLoggedOneGetsNoGracePeriod() {
        start(3, 0, Variant.USUAL);
        ClientSession first = clients.connect(2, TIMEOUT_MS - 1_000);
        first.disconnect();
        ClientSession client = clients.twinOf(first, TIMEOUT_MS);
        clients.reconnect(client, 1);
        clients.pinging(client);
        stage.pass(2_000);
        long cutOffMs = stage.nowMs();
        stage.peer(1).pause(TIMEOUT_MS / 2);
        stage.isolate(1);
        stage.pass(TIMEOUT_MS);
        if (client.trust().trustedUntilMs() > cutOffMs + TIMEOUT_MS) {
            throw new Broken("G6", client + " got a response after a third of its timeout");
        }
    }

    // Older servers.

    @Test
    void aVoterWaitsBeforeItFollowsARolledBackLeader() {
        start(3, 0, Variant.USUAL);
        ClientSession client = busyClientAt(3);
        stage.isolate(3);
        rollBack(2);
        requireNoTrustAtExpiry(client);
    }

    @Test
    void aRestartedVoterWaitsBeforeItFollowsARolledBackLeader() {
        start(3, 0, Variant.USUAL);
        ClientSession client = busyClientAt(3);
        stage.isolate(3);
        upgrade(1);
        rollBack(2);
        requireNoTrustAtExpiry(client);
    }

    /** An elected server reports that it leads, but with its former epoch. Such a response to a vote can arrive late. */
    @Test
    void aVoterKeepsWaitingForAnOlderLeaderThatIsOnlyElected() {
        start(3, 0, Variant.USUAL);
        ClientSession client = busyClientAt(3);
        stage.isolate(3);
        rollBack(2);
        SimPeer older = stage.peer(2);
        stage.await("server 2 is elected", () -> older.replicaRole() instanceof Establishing);
        stage.pass(200);
        Vote vote = new Vote(2, 0, older.currentEpochOnDisk());
        String members = EnsembleText.write(older.ensemble(), older.ensemble());
        stage.peer(1).hear(2, Notification.of(PeerState.LEADING, vote, 2, members));
        requireNoTrustAtExpiry(client);
    }

    @Test
    void aVoterThatNeverFollowedPreventsTheGracePeriod() {
        stage = Stage.of(Members.majority(3, 0), 0, Variant.USUAL, ServerOptions.SHIPPED.zab());
        clients = new ClientStage(stage);
        rollBack(1);
        stage.leaderOf(1, 2, 3);
        stage.isolate(1);
        upgrade(3);
        stage.leaderOf(2, 3);
        ClientSession client = busyClientAt(3);
        stage.mend();
        stage.isolate(3);
        rollBack(2);
        requireNoTrustAtExpiry(client);
    }

    @Test
    void votersStayBoundUntilTheGracePeriodsAreOver() {
        start(3, 1, Variant.USUAL);
        ClientSession client = busyClientAt(4);
        stage.isolate(4);
        rollBack(2);
        stage.pass(700);
        stage.peer(3).kill("test");
        requireNoTrustAtExpiry(client);
    }

    @Test
    void aFailoverToAnOlderServerDoesNotWaitInAMixedEnsemble() {
        start(3, 0, Variant.USUAL);
        stage.pass(1_000);
        rollBack(2);
        stage.leaderOf(1, 2, 3);
        stage.pass(1_000);
        stage.peer(3).kill("test");
        stage.pass(1_500);
        if (!stage.peer(2).leads()) {
            throw new Broken("L1", "server 1 waits although no grace period is left");
        }
    }

    /** The partition stands for the backoff of a leader that got no quorum, and for the next election. */
    @Test
    void aVoterWaitsOnlyOnceForAnOlderLeaderWithAShortInitLimit() {
        stage = Stage.of(Members.majority(3, 0), 0, Variant.USUAL, ZabOptions.of(200, 10, 5));
        stage.boot(1, 2, 3);
        stage.leaderOf(1, 2, 3);
        stage.peer(3).kill("test");
        rollBack(2);
        SimPeer older = stage.peer(2);
        stage.await("server 2 is elected", () -> older.replicaRole() instanceof Establishing);
        stage.await("server 2 gives up", () -> !(older.replicaRole() instanceof Establishing));
        assertThat(older.leads()).isFalse();
        stage.isolate(2);
        stage.pass(3 * Grace.EXTRA_MS_MAX);
        stage.mend();
        stage.await("server 2 is elected again", () -> older.replicaRole() instanceof Establishing);
        stage.await("the attempt ends", () -> !(older.replicaRole() instanceof Establishing));
        if (!older.leads()) {
            throw new Broken("L1", "server 1 waits again, for longer than the initLimit of its leader");
        }
    }

    @Test
    void aVoterWaitsAgainAfterItHasFollowedAnUpgradedLeader() {
        start(3, 0, Variant.USUAL);
        stage.peer(3).kill("test");
        rollBack(2);
        stage.leaderOf(1, 2);
        upgrade(2);
        upgrade(3);
        long leader = stage.leaderOf(1, 2, 3).sid();
        assertThat(leader).isNotEqualTo(1);
        stage.pass(2 * Grace.EXTRA_MS_MAX);
        ClientSession client = busyClientAt(leader);
        stage.isolate(leader);
        rollBack(leader == 2 ? 3 : 2);
        requireNoTrustAtExpiry(client);
    }

    /** Server 1 is released because of the joining server 4, and is cut off before that server leaves. */
    @Test
    void aReleasedVoterMustBeBoundAgainBeforeTheNextGrant() {
        startWithShortTick(3, 0, 1);
        stage.pass(1_000);
        rollBack(4);
        stage.pass(5_000);
        stage.isolate(1);
        stage.peer(4).kill("test");
        ClientSession client = busyClientAt(3);
        clients.network().breakLinksOf(1);
        stage.mend();
        stage.isolate(3);
        rollBack(2);
        requireNoTrustAtExpiry(client);
    }

    @Test
    void aRollingRollbackOutlastsTheGracePeriods() {
        start(3, 1, Variant.USUAL);
        ClientSession client = busyClientAt(4);
        stage.isolate(4);
        rollBack(2);
        stage.await("server 2 serves", stage.peer(2)::serves);
        rollBack(3);
        requireNoTrustAtExpiry(client);
    }

    /** The new leader has granted nothing itself, so the older server serves at once. */
    @Test
    void aReconfigurationWaitsBeforeOlderServersBecomeAQuorum() {
        startWithShortTick(3, 1, 1);
        ClientSession client = busyClientAt(4);
        ClientSession operator = clients.newClient(30_000, ClientSession.SUPER);
        clients.reconnect(operator, 2);
        stage.isolate(4);
        clients.replaceLeader(1, 2);
        rollBack(3);
        stage.leaderOf(1, 2, 3);
        for (int attempt = 0; attempt < 25 && operator.isEstablished(); attempt++) {
            operator.send(new Reconfig(null, "1,2", null, -1));
            stage.pass(200);
        }
        assertThat(stage.leaderOf(3).sid()).isEqualTo(3);
        requireNoTrustAtExpiry(client);
    }

    /** An older follower acknowledges nothing before it serves, so this reconfiguration would stop all writes until then. */
    @Test
    void aReconfigurationDoesNotCountOnAnOlderFollowerThatMustWait() {
        startWithShortTick(2, 0, 1);
        ClientSession operator = clients.newClient(30_000, ClientSession.SUPER);
        clients.reconnect(operator, 2);
        stage.pass(Grace.EXTRA_MS_MAX);
        rollBack(3);
        stage.pass(Grace.EXTRA_MS_MAX / 2);
        Reconfig replaceFollower = new Reconfig(Members.line(3, true), "1", null, -1);
        assertThat(resultOf(operator, replaceFollower)).isEqualTo(ErrorCode.NEW_CONFIG_NO_QUORUM.code());

        stage.await("that the older server serves", stage.peer(3)::serves);
        assertThat(resultOf(operator, replaceFollower)).isZero();
    }

    @Test
    void aLeaderStepsDownIfItsQuorumNeedsAnOlderFollowerThatMustWait() {
        startWithShortTick(3, 0, 0);
        stage.pass(Grace.EXTRA_MS_MAX);
        rollBack(1);
        stage.pass(Grace.EXTRA_MS_MAX / 4);
        assertThat(stage.peer(1).serves()).isFalse();

        stage.peer(2).kill("test");
        stage.pass(Grace.EXTRA_MS_MAX / 2);
        assertThat(stage.peer(1).serves()).isTrue();
    }

    @Test
    void aVoterThatCanLeadAloneGrantsNoGracePeriod() {
        startWithShortTick(1, 1, 0);
        ClientSession client = busyClientAt(2);
        stage.isolate(2);
        rollBack(1);
        requireNoTrustAtExpiry(client);
    }

    private void start(int voters, int observers, Variant variant) {
        stage = Stage.of(Members.majority(voters, observers), 0, variant, ServerOptions.SHIPPED.zab());
        clients = new ClientStage(stage);
    }

    /** The tick then adds little to an expiry. */
    private void startWithShortTick(int voters, int observers, int joiners) {
        stage = Stage.of(Members.majority(voters, observers), joiners, Variant.USUAL, ZabOptions.of(200, 50, 50));
        clients = new ClientStage(stage);
    }

    private int resultOf(ClientSession operator, Reconfig request) {
        List<Integer> results = new ArrayList<>();
        operator.send(request, response -> results.add(response.err()));
        stage.await("a response", () -> !results.isEmpty());
        return results.get(0);
    }

    private void rollBack(long sid) {
        restart(sid, 1);
    }

    private void upgrade(long sid) {
        restart(sid, 0);
    }

    private void restart(long sid, double chanceOfOlder) {
        stage.peer(sid).kill("another release");
        stage.peer(sid).closesConnections(chanceOfOlder);
        stage.boot(sid);
    }

    private ClientSession busyClientAt(long sid) {
        ClientSession client = clients.pinging(clients.connect(sid, TIMEOUT_MS));
        stage.pass(2_000);
        return client;
    }

    /** Returns the time of the ping, once the server has collected it, rejoined and had it confirmed. */
    private long pingAndRejoin(ClientSession client, long sid) {
        long activeMs = stage.nowMs();
        client.send(new Ping());
        stage.pass(stage.peer(sid).process().clientPort().loop(0).touchIntervalMs() + 50);
        stage.mend();
        stage.await("server " + sid + " serves", stage.peer(sid)::serves);
        stage.pass(500);
        clients.requireConnected(client);
        return activeMs;
    }

    /** A network drop of 2 s stalls TCP for about this long. It begins at a different point between two pings of each client. */
    private void requireIdleClientsOutlastAStall(long... sids) {
        List<ClientSession> idle = new ArrayList<>();
        for (int round = 0; round < 20; round++) {
            for (long sid : sids) {
                idle.add(pingingRarely(clients.connect(sid, IDLE_TIMEOUT_MS)));
            }
            stage.pass(100);
        }
        stage.pass(IDLE_TIMEOUT_MS);
        requireConnectedThroughAStall(idle, sids);
    }

    private void requireConnectedThroughAStall(List<ClientSession> idle, long... sids) {
        for (long sid : sids) {
            stage.isolate(sid);
        }
        for (int ms = 0; ms < 2 * IDLE_TIMEOUT_MS; ms += 20) {
            if (ms == 3_700) {
                stage.mend();
            }
            stage.pass(20);
            for (ClientSession client : idle) {
                if (!client.isEstablished() || client.trust().trustedUntilMs() <= stage.nowMs()) {
                    throw new Broken("C11", client + " loses its connection " + ms + " ms after the stall began");
                }
            }
        }
    }

    private ClientSession pingingRarely(ClientSession client) {
        clients.world().agenda().after(IDLE_TIMEOUT_MS / 3, () -> {
            if (client.isEstablished()) {
                client.send(new Ping());
                pingingRarely(client);
            }
        });
        return client;
    }

    private boolean isExpired(ClientSession client) {
        return stage.simulation().peers().values().stream()
                .anyMatch(peer -> peer.leads() && !peer.tree().sessions().containsKey(client.id()));
    }

    private void requireNoTrustAtExpiry(ClientSession client) {
        stage.await("the session expires", () -> isExpired(client));
        long excessMs = client.trust().trustedUntilMs() - stage.nowMs();
        if (excessMs > 0) {
            throw new Broken("G6", client + " trusts its expired session for " + excessMs + " ms");
        }
    }
}
