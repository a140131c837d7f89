package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.B;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Zxid;
import io.paddock.common.protocol.CheckNotExists;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.RemoveRecursive;
import io.paddock.common.protocol.TryRemove;
import io.paddock.server.zab.ages.Grace;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Revalidation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients that move to another server while a write is delayed on the old connection (G5). S10 fails if that write takes effect. */
class FencingScenarioTest {

    private static final long DELAY_MS = 2_500;

    private Stage stage;
    private ClientStage clients;

    @Test
    void aMoveToAFollowerFencesTheOldConnectionUnderTheNextLeader() {
        moveAndChangeTheLeader(2);
    }

    @Test
    void aMoveToTheLeaderFencesTheOldConnectionUnderTheNextLeader() {
        moveAndChangeTheLeader(3);
    }

    private void moveAndChangeTheLeader(long target) {
        start(3, 0);
        ClientSession client = clientWithADelayedWriteAt(1);
        clients.move(client, target);
        clients.replaceLeader(1, 2);
        stage.pass(DELAY_MS);
        clients.finish(RarePath.CONNECTION_FENCED);
    }

    /** Server 1 has not seen the marker, and still forwards the write. */
    @Test
    void theLeaderRefusesAnOldToken() {
        start(3, 0);
        ClientSession client = clients.connect(1);
        clients.network().cut(3, 1);
        client.socket().stall(300);
        client.send(set(A));
        clients.move(client, 2);
        stage.pass(400);
        stage.mend();
        clients.finish(RarePath.CONNECTION_FENCED);
    }

    /** The last leader has not written the marker, so it would accept the old token. */
    @Test
    void aMarkerInTheNewHistoryDropsTheHeldWrites() {
        start(5, 0);
        ClientSession client = clients.connect(1);
        client.socket().stall(50);
        client.send(set(A));
        clients.cutOff(1);
        stage.pass(100);
        clients.move(client, 2);
        clients.replaceLeader(2, 3, 4);
        stage.mend();
        clients.awaitAllServing();
        clients.finish(RarePath.CONNECTION_FENCED);
    }

    /** The leader and server 2 have the marker, and both are lost. */
    @Test
    void aSessionContinuesOnlyAfterItsMarkerIsCommitted() {
        start(5, 0);
        ClientSession client = clientWithADelayedWriteAt(1);
        client.abandon();
        stage.part(List.of(stage.peer(2), stage.peer(5)));
        client.connect(stage.peer(2), 0);
        client.send(new GetData(A, false));
        stage.pass(200);
        stage.peer(2).kill("with the marker");
        clients.replaceLeader(1, 3, 4);
        stage.pass(DELAY_MS);
        clients.settle();
        assertThat(clients.world()
                        .workload()
                        .committed()
                        .znode(A, Long.MAX_VALUE)
                        .version())
                .as("the client was never served again, so its write may take effect")
                .isOne();
    }

    /** A ZooKeeper learner serves the session as soon as it has the answer to REVALIDATE. */
    @Test
    void aZooKeeperLearnerIsAnsweredOnlyAfterTheMarkerIsCommitted() {
        start(5, 0);
        restartWithoutMarkers(2);
        stage.peer(2).kill("ZooKeeper takes its place");
        ClientSession client = clientWithADelayedWriteAt(1);
        client.abandon();
        SimPeer leader = stage.peer(5);
        Stranger learner = stage.stranger(2);
        learner.joins(stage, 5);
        learner.has(leader.logged(), 1);
        learner.send(PacketType.ACK, Zxid.of(1, 0));
        stage.await("UPTODATE", () -> learner.last(PacketType.UP_TO_DATE) != null);
        stage.part(List.of(stage.peer(2), leader));
        learner.send(PacketType.REVALIDATE, -1, new Revalidation.Question(client.id(), 30_000).toBytes());
        stage.pass(200);
        if (learner.last(PacketType.REVALIDATE) != null) {
            clients.world()
                    .witness()
                    .returned(stage.peer(2), client.id(), 1, leader.tree().lastZxid());
        }
        assertThat(leader.replica().outstanding()).as("the marker").isOne();
        stage.withdraw(2);
        clients.replaceLeader(1, 3, 4);
        stage.pass(DELAY_MS);
    }

    /** The client moves under the second leader, which writes no marker. The observer sees only the first and the third. */
    @Test
    void aLeadershipWithoutMarkersInBetweenEndsTheHold() {
        start(3, 1);
        restartWithoutMarkers(2);
        ClientSession client = clientWithADelayedWriteAt(4);
        clients.cutOff(4);
        stage.peer(3).pause(60_000);
        clients.network().breakLinksOf(3);
        stage.await("server 2 leads", stage.peer(2)::leads);
        stage.peer(3).pause(0);
        stage.await("server 3 steps down", () -> !stage.peer(3).leads());
        stage.leaderOf(1, 3);
        clients.move(client, 1);
        clients.replaceLeader(1, 3);
        stage.mend();
        stage.leaderOf(4);
        stage.pass(DELAY_MS);
        clients.finish(RarePath.HOLD_ABANDONED);
    }

    @Test
    void aLeaderWithoutMarkersEndsTheHold() {
        start(3, 0);
        restartWithoutMarkers(2);
        ClientSession client = clients.connect(1);
        clients.settle();
        assertThat(clients.replaceLeader(1, 2).sid()).isEqualTo(2);
        clients.settle();
        assertThat(client.isEstablished()).isFalse();
        clients.finish(RarePath.HOLD_ABANDONED);
    }

    @Test
    void aReconnectInFlightIsCancelled() {
        start(3, 0);
        ClientSession client = clients.connect(2);
        client.disconnect();
        stage.peer(3).pause(10_000);
        client.connect(stage.peer(1), 0);
        stage.pass(50);
        clients.replaceLeader(1, 2);
        clients.settle();
        clients.reconnect(client, 1);
        clients.finish();
    }

    @Test
    void aServerThatHoldsItsClientsRefusesAReconnect() {
        start(3, 0);
        ClientSession client = clients.connect(2);
        client.disconnect();
        clients.cutOff(1);
        client.connect(stage.peer(1), 0);
        stage.pass(50);
        stage.mend();
        clients.settle();
        assertThat(client.isEstablished()).isFalse();
        clients.finish();
    }

    // Both connections use the same xid.

    @Test
    void theRefusalOfAnOldConnectionDoesNotAnswerTheNewOne() {
        start(3, 2);
        ClientSession old = clients.connect(4);
        clients.network().cut(3, 4);
        old.socket().stall(200);
        old.send(set(A));
        ClientSession current = clients.twinOf(old, 30_000);
        clients.reconnect(current, 5);
        clients.network().cut(5, 3);
        current.send(set(B));
        stage.pass(300);
        stage.mend();
        clients.requireKept(current);
        clients.finish();
    }

    /** The old connection used to get a successful response for its lost write. */
    @Test
    void theWriteOfANewConnectionDoesNotAnswerTheOldOne() {
        start(3, 0);
        ClientSession old = clients.connect(1);
        clients.network().cut(1, 3);
        old.send(set(A));
        stage.pass(20);
        clients.cutOff(1);
        ClientSession current = clients.twinOf(old, 30_000);
        clients.reconnect(current, 2);
        current.send(set(B));
        stage.pass(50);
        stage.mend();
        clients.requireKept(current);
        assertThat(old.isEstablished()).isFalse();
        clients.finish();
    }

    /** The server used to read the new connection's transaction as one of three operations, and stopped. */
    @Test
    void aKeeperMultiIsNotAnsweredFromTheShorterMultiOfANewConnection() {
        start(3, 0);
        overtakeAKeeperMulti();
    }

    /** Only the content of the transaction shows that it belongs to another connection. */
    @Test
    void withoutMarkersAKeeperMultiIsNotAnsweredFromAnotherMulti() {
        stage = ClientStage.stage(3, 0, Variant.USUAL).withoutMarkers();
        clients = new ClientStage(stage);
        overtakeAKeeperMulti();
    }

    private void overtakeAKeeperMulti() {
        ClientSession old = clients.connect(1);
        clients.network().cut(1, 3);
        old.send(new Multi(List.of(new TryRemove(A, 7), new CheckNotExists(A, 7), new RemoveRecursive(A, 10))));
        stage.pass(20);
        overtake(old, new Multi(List.of(set(B))));
    }

    /** Server 1 applies the marker of the third connection while the second one still waits for its session. */
    @Test
    void aMarkerAlsoFencesAConnectionThatIsBeingReplaced() {
        start(3, 0);
        ClientSession old = clients.connect(1);
        clients.network().cut(1, 3);
        old.send(set(A));
        stage.pass(20);
        ClientSession second = clients.twinOf(old, 30_000);
        second.connect(stage.peer(1), 0);
        stage.pass(20);
        second.abandon();
        overtake(old, set(A));
    }

    /** The write of a new connection at server 2 commits while the old connection's write with that xid is on its way to the leader. */
    private void overtake(ClientSession old, ClientRequest write) {
        ClientSession current = clients.twinOf(old, 30_000);
        clients.reconnect(current, 2);
        current.send(write);
        stage.pass(50);
        clients.requireKept(current);
        assertThat(old.isEstablished()).isFalse();
    }

    private void start(int voters, int observers) {
        stage = ClientStage.stage(voters, observers, Variant.USUAL);
        clients = new ClientStage(stage);
    }

    private void restartWithoutMarkers(long sid) {
        stage.peer(sid).kill("to change its options");
        stage.peer(sid).closesConnections(1);
        stage.boot(sid);
        clients.awaitAllServing();
        stage.pass(Grace.EXTRA_MS_MAX + 100); // Until then, the voters would not follow it at once.
    }

    private ClientSession clientWithADelayedWriteAt(long sid) {
        ClientSession client = clients.connect(sid);
        clients.settle();
        client.socket().stall(DELAY_MS);
        client.send(set(A));
        return client;
    }
}
