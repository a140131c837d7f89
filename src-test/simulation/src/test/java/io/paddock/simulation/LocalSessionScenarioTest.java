package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.B;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.SetData;
import io.paddock.server.replica.context.SessionScope;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Ensembles with local sessions. LS1 to LS3 check what their clients see. */
class LocalSessionScenarioTest {
    private static final Create LOCK = new Create(OpCode.CREATE, A.child("lock"), new byte[1], Acl.OPEN, 1, 0);
    private static final int SHORT_TIMEOUT_MS = 1_000;

    private final Stage stage = ClientStage.stage(3, 0, Variant.USUAL);
    private ClientStage clients;

    @Test
    void aLocalSessionWritesButOwnsNoEphemerals() {
        start(SessionScope.LOCAL);
        for (long sid : List.of(1L, 3L)) {
            ClientSession client = clients.connect(sid);
            client.send(set(A));
            client.send(LOCK);
            client.send(new Multi(List.of(set(B), LOCK)));
        }
        clients.finish(RarePath.EPHEMERAL_ON_LOCAL_SESSION);
    }

    @Test
    void aLocalSessionContinuesOnlyAtItsOwnServer() {
        start(SessionScope.LOCAL);
        ClientSession client = clients.connect(1);
        clients.replaceLeader(1, 2);
        clients.move(client, 1);
        client.disconnect();
        client.connect(stage.peer(2), 0);
        clients.finish(RarePath.LOCAL_SESSION_RESUMED, RarePath.LOCAL_SESSION_LOST_BY_MOVE);
    }

    @Test
    void aLocalSessionLastsWhileItsClientPings() {
        start(SessionScope.LOCAL);
        ClientSession client = clients.pinging(clients.connect(1, SHORT_TIMEOUT_MS));
        stage.pass(3 * SHORT_TIMEOUT_MS);
        clients.requireKept(client);
        client.disconnect();
        stage.pass(2 * SHORT_TIMEOUT_MS);
        stage.simulation().requireExpired(List.of(client));
        clients.finish(RarePath.LOCAL_SESSION_EXPIRED);
    }

    /** The client cannot reach its server while that has no quorum. */
    @Test
    void aLocalSessionDoesNotExpireWhileItsServerHasNoQuorum() {
        start(SessionScope.LOCAL);
        ClientSession client = clients.connect(1, SHORT_TIMEOUT_MS);
        clients.cutOff(1);
        stage.pass(5 * SHORT_TIMEOUT_MS);
        stage.mend();
        clients.awaitAllServing();
        stage.pass(SHORT_TIMEOUT_MS / 2);
        client.disconnect();
        client.connect(stage.peer(1), 0);
        clients.finish(RarePath.LOCAL_SESSION_RESUMED);
    }

    /** Both stalls outlast the deadlines of a global session. At any other server, the client would lose its session. */
    @Test
    void aLocalSessionIsServedWhileItsServerIsCutOffOrHolds() {
        start(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        ClientSession atFollower = clients.pinging(clients.connect(1, SHORT_TIMEOUT_MS));
        ClientSession atLeader = clients.pinging(clients.connect(3, SHORT_TIMEOUT_MS));
        stage.isolate(1);
        stage.isolate(3);
        stage.pass(3 * SHORT_TIMEOUT_MS);
        clients.requireConnected(atFollower, atLeader);
        stage.mend();
        clients.awaitAllServing();
        clients.move(atFollower, 1);
        clients.pinging(atFollower);
        clients.cutOff(1);
        stage.pass(2 * SHORT_TIMEOUT_MS);
        clients.requireKept(atFollower, atLeader);
        assertThat(clients.world().workload().reached()).doesNotContain(RarePath.CONNECTION_MUTED);
        stage.mend();
        clients.awaitAllServing();
        clients.finish();
    }

    /** The leader gets the upgrade and nothing after it, and expires the session. */
    @Test
    void theDeadlineOfALocalSessionBeginsWithItsUpgrade() {
        start(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        ClientSession client = clients.pinging(clients.connect(1, 4 * SHORT_TIMEOUT_MS));
        stage.pass(4 * SHORT_TIMEOUT_MS);
        client.send(LOCK);
        stage.await("the lock is taken", () -> stage.has(stage.peer(1), "/a/lock"));
        clients.cutOff(1);
        stage.pass(2 * SHORT_TIMEOUT_MS);
        clients.requireConnected(client);
        stage.await("the lock is free", () -> !stage.has(stage.peer(3), "/a/lock"));
        stage.mend();
        clients.awaitAllServing();
        clients.finish(RarePath.SESSION_UPGRADED, RarePath.HOLD_DEADLINE);
    }

    /** The close has no transaction, so nothing else keeps its response after that of the write. */
    @Test
    void aLocalSessionClosesAfterItsWrites() {
        start(SessionScope.LOCAL);
        ClientSession client = clients.connect(1);
        client.send(set(A));
        client.send(new CloseSession());
        clients.finish(RarePath.LOCAL_SESSION_CLOSED);
        client.connect(stage.peer(1), 0);
        clients.settle();
        assertThat(client.isExpired()).isTrue();
    }

    /** H40 (d). */
    @Test
    void theFirstEphemeralUpgradesASessionOnce() {
        start(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        ClientSession client = clients.connect(1);
        client.send(set(A));
        clients.settle();
        client.send(new Multi(List.of(set(B), LOCK)));
        clients.settle();
        client.send(LOCK);
        client.send(new CloseSession());
        clients.finish(RarePath.SESSION_UPGRADED);
        assertThat(stage.has(stage.peer(3), LOCK.path().toString())).isFalse();
    }

    @Test
    void anUpgradeSurvivesALeaderChange() {
        start(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        ClientSession client = clients.connect(1);
        clients.network().cut(1, 3);
        client.send(LOCK);
        stage.pass(20);
        clients.replaceLeader(1, 2);
        clients.requireKept(client);
        clients.move(client, 2);
        clients.finish(RarePath.WRITE_FORWARDED_AGAIN, RarePath.UPGRADED_SESSION_MOVED);
        assertThat(stage.has(stage.peer(2), LOCK.path().toString())).isTrue();
    }

    /** The server closes the connection during the upgrade. A stalled event loop submits the next write only after the leader change. */
    @Test
    void aLateWriteDoesNotFollowADroppedUpgrade() {
        stage.simulation().world().workload().useSessionScope(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        stage.boot(1, 2, 3);
        assertThat(stage.leaderOf(1, 2, 3).sid()).isEqualTo(3);
        Probe probe = Probe.at(stage.peer(1), SHORT_TIMEOUT_MS);
        stage.await("the session is open", probe::isOpen);
        stage.peer(3).pause(60_000);
        Probe.Request first = probe.createEphemeral("/first");
        stage.await("the upgrade is dropped", first::answered);
        Probe.Request late = probe.create("/late");
        stage.await("the late write ends", late::answered);
        assertThat(first.outcome()).isNull();
        assertThat(late.outcome()).isNull();
        assertThat(stage.has(stage.peer(1), "/late")).isFalse();
    }

    /** Server 2 becomes the leader. It proposes the first write before the upgrade, when the session is in neither table. */
    @Test
    void aWriteBeforeAnUpgradeSurvivesALeaderChange() {
        start(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        ClientSession client = clients.connect(2);
        clients.network().cut(2, 3);
        CommittedHistory.Write first = client.send(set(A), response -> {});
        client.send(LOCK);
        stage.pass(20);
        assertThat(clients.replaceLeader(1, 2).sid()).isEqualTo(2);
        clients.finish(RarePath.WRITE_FORWARDED_AGAIN, RarePath.SESSION_UPGRADED);
        assertThat(CommittedHistory.errorOf(first.committed().txn())).isZero();
    }

    /** The leader queues both writes, because its disk is behind. */
    @Test
    void aWriteBeforeAnUpgradeSurvivesABusyLeader() {
        stage.simulation().peers().values().forEach(peer -> peer.allowWaiting(4_000));
        start(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        ClientSession client = clients.connect(3);
        ClientSession writer = clients.connect(3);
        clients.hangDisks(500, 3);
        writer.send(new SetData(B, new byte[2_500], -1));
        stage.pass(100);
        CommittedHistory.Write first = client.send(set(A), response -> {});
        client.send(LOCK);
        clients.finish(RarePath.SESSION_UPGRADED);
        assertThat(CommittedHistory.errorOf(first.committed().txn())).isZero();
    }

    /** Server 1 forwards the write when the leader has forgotten the session, and would take it for a local one. */
    @Test
    void theMarkerOfAClosedSessionStillFences() {
        start(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        ClientSession client = clients.connect(1);
        client.send(LOCK);
        clients.settle();
        clients.network().cut(3, 1);
        client.socket().stall(200);
        CommittedHistory.Write late = client.send(set(B), response -> {});
        clients.move(client, 2);
        client.send(new CloseSession());
        stage.pass(400);
        stage.mend();
        clients.finish();
        assertThat(CommittedHistory.errorOf(late.committed().txn())).isEqualTo(ErrorCode.SESSION_MOVED.code());
    }

    /** The leader has removed the session when the write arrives, and another client may hold the lock by then. */
    @Test
    void aLateWriteOfAnExpiredSessionFails() {
        CommittedHistory.Write late = writeJustBeforeExpiry();
        stage.mend();
        stage.pass(400);
        clients.finish();
        assertThat(CommittedHistory.errorOf(late.committed().txn())).isEqualTo(ErrorCode.SESSION_EXPIRED.code());
    }

    /** The new leader has never seen the session, and would take it for a local one. */
    @Test
    void aWriteOfAnExpiredSessionIsNotForwardedAgain() {
        CommittedHistory.Write late = writeJustBeforeExpiry();
        assertThat(clients.replaceLeader(1, 2).sid()).isEqualTo(2);
        stage.pass(400);
        clients.finish();
        assertThat(late.committed()).isNull();
    }

    /** Server 1 applies the expiry before it notices that its packets do not reach the leader. */
    private CommittedHistory.Write writeJustBeforeExpiry() {
        start(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        ClientSession client = clients.connect(1, SHORT_TIMEOUT_MS);
        client.send(LOCK);
        clients.settle();
        stage.pass(SHORT_TIMEOUT_MS - 200);
        clients.network().cut(1, 3);
        CommittedHistory.Write late = client.send(set(B), response -> {});
        stage.await("the lock is free", () -> !stage.has(stage.peer(1), "/a/lock"));
        stage.pass(20);
        return late;
    }

    private void start(SessionScope scope) {
        stage.simulation().world().workload().useSessionScope(scope);
        clients = new ClientStage(stage);
    }
}
