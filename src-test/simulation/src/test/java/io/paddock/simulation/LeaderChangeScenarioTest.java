package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.B;
import static io.paddock.simulation.ClientStage.createRequest;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Reconfig;
import io.paddock.common.protocol.Sync;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Connections that stay open through a leader change: their writes (G1), what they see (G2), and their watches (G3). */
class LeaderChangeScenarioTest {

    private Stage stage;
    private ClientStage clients;

    /** The clients are at the new leader, a follower and an observer. */
    @Test
    void survivingWritesAreAnsweredFromTheNewHistory() {
        start(ClientStage.stage(3, 1, Variant.USUAL));
        ClientSession[] kept = watchersAt(1, 2, 4);
        clients.hangDisks(100, 1, 2);
        for (ClientSession client : kept) {
            client.send(set(A));
            client.send(new GetData(A, true));
            client.send(createRequest(A)); // An error transaction.
            client.send(new Sync(Path.ROOT));
            client.send(set(B));
        }
        stage.pass(50);
        clients.replaceLeader(1, 2, 4);
        clients.requireKept(kept);
        clients.finish(RarePath.WRITE_ANSWERED_FROM_HISTORY);
    }

    /** The observer is behind an observer master. */
    @Test
    void lostWritesAndSyncsAreForwardedAgainInOrder() {
        start(ClientStage.stage(3, 1, Variant.OBSERVER_MASTERS));
        assertThat(clients.masterOf(4)).isNotEqualTo(3);
        ClientSession[] kept = watchersAt(1, 2, 4);
        ClientSession syncing = clients.connect(1);
        stage.peer(3).pause(10_000);
        syncing.send(new Sync(Path.ROOT));
        for (ClientSession client : kept) {
            client.send(set(A));
            client.send(set(B));
            client.send(new Sync(Path.ROOT));
        }
        clients.hangDisks(1_500, 1, 2); // The election takes longer.
        stage.await(
                "all have left the leader",
                () -> LongStream.of(1, 2, 4).noneMatch(sid -> stage.peer(sid).serves()));
        stage.pass(20);
        clients.requireConnected(kept);
        for (ClientSession client : kept) {
            client.send(set(A));
            client.send(new GetData(A, false));
        }
        clients.requireKept(kept);
        clients.requireKept(syncing);
        clients.finish(RarePath.WRITE_FORWARDED_AGAIN);
    }

    @Test
    void aHeldClientReadsAndItsWritesWait() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = clients.connect(1);
        clients.cutOff(1);
        client.send(new GetData(A, true));
        clients.requireKept(client);
        client.send(set(A));
        client.send(new Sync(Path.ROOT));
        stage.pass(300);
        assertThat(client.unanswered()).isEqualTo(2);
        stage.mend();
        clients.requireKept(client);
        clients.finish();
    }

    @Test
    void aSessionCreationIsAnsweredOrForwardedAgain() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession surviving = clients.newClient(30_000, ClientSession.ANYBODY);
        ClientSession lost = clients.newClient(30_000, ClientSession.ANYBODY);
        clients.hangDisks(150, 1, 2);
        surviving.connect(stage.peer(1), 0);
        stage.pass(50);
        stage.peer(3).pause(10_000);
        lost.connect(stage.peer(1), 0);
        stage.pass(50);
        clients.replaceLeader(1, 2);
        clients.requireKept(surviving, lost);
        clients.finish(RarePath.WRITE_ANSWERED_FROM_HISTORY, RarePath.WRITE_FORWARDED_AGAIN);
    }

    @Test
    void aPausedLeaderKeepsItsClientsAsAFollower() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession[] kept = watchersAt(3, 1);
        stage.peer(3).pause(2_000);
        for (ClientSession client : kept) {
            client.send(set(A));
            client.send(new GetData(A, false));
        }
        stage.pass(2_100);
        clients.requireKept(kept);
        assertThat(stage.leaderOf(1, 2, 3).sid()).isNotEqualTo(3);
        clients.finish(RarePath.WRITE_FORWARDED_AGAIN);
    }

    /** Server 1 misses a whole leadership. Server 2 forwards its writes to three leaders. */
    @Test
    void connectionsAreKeptThroughBackToBackElections() {
        start(ClientStage.stage(7, 0, Variant.USUAL));
        ClientSession[] kept = watchersAt(1, 2);
        stage.peer(7).pause(10_000);
        for (ClientSession client : kept) {
            client.send(set(A));
            client.send(set(B));
        }
        stage.pass(20);
        clients.cutOff(1);
        SimPeer second = clients.replaceLeader(2);
        second.kill("before it commits the writes");
        stage.pass(10);
        stage.leaderOf(2, 3, 4, 5);
        stage.mend();
        clients.requireKept(kept);
        clients.finish(RarePath.WRITE_FORWARDED_AGAIN);
    }

    @Test
    void connectionsAreKeptWhenAReconfigRemovesTheLeader() {
        start(Stage.ofChangingMembers(3, 1));
        ClientSession[] kept = watchersAt(1, 2, 3);
        ClientSession admin = clients.newClient(30_000, List.of(new AuthId("super", "")));
        clients.reconnect(admin, 1);
        admin.send(new Reconfig(null, "3", null, -1));
        for (int i = 0; i < 30; i++) {
            for (ClientSession client : kept) {
                if (client.maySend()) {
                    client.send(set(A));
                }
            }
            stage.pass(2);
        }
        clients.requireKept(kept);
        clients.requireKept(admin);
        assertThat(stage.leaderOf(1, 2).sid()).isNotEqualTo(3);
        clients.finish(RarePath.WRITE_FORWARDED_AGAIN);
    }

    // The same leader may still commit a write that is not in its history yet.

    @Test
    void rejoiningTheSameLeaderRepeatsOnlyTheLostWrites() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession writer = clients.connect(1);
        ClientSession reader = watchersAt(1)[0];
        clients.hangDisks(800, 2, 3);
        clients.network().cut(3, 1);
        writer.send(set(A));
        stage.pass(20);
        clients.network().cut(1, 3);
        writer.send(set(B));
        stage.pass(20);
        clients.network().breakLinksOf(1);
        stage.mend();
        stage.pass(1_000);
        clients.requireKept(reader, writer);
        clients.finish(RarePath.WRITE_ANSWERED_FROM_HISTORY, RarePath.WRITE_FORWARDED_AGAIN);
    }

    /** The leader is cut off from the voters and does not know it yet. */
    @Test
    void anObserverThatRejoinsAReplacedLeaderKeepsItsConnections() {
        start(ClientStage.stage(3, 1, Variant.USUAL));
        ClientSession writer = clients.connect(4);
        for (long voter = 1; voter <= 2; voter++) {
            clients.network().cut(voter, 3);
            clients.network().cut(3, voter);
        }
        writer.send(set(A));
        stage.pass(20);
        clients.network().breakLinksOf(4);
        clients.awaitHold(4);
        stage.await("the observer rejoins the old leader", stage.peer(4)::serves);
        stage.await("a new leader", () -> stage.peer(1).leads() || stage.peer(2).leads());
        stage.peer(3).kill("to end its role");
        clients.requireKept(writer);
        clients.finish(RarePath.WRITE_FORWARDED_AGAIN);
    }

    @Test
    void anObserverThatChangesItsMasterRepeatsNoWrite() {
        start(ClientStage.stage(3, 1, Variant.OBSERVER_MASTERS));
        ClientSession writer = clients.connect(4);
        long former = clients.masterOf(4);
        long next = former == 1 ? 2 : 1;
        clients.network().cut(former, 3);
        writer.send(set(A));
        stage.pass(20);
        SimPeer observer = stage.peer(4);
        observer.deliver(() -> observer.replica().participation().tryObserveThrough(next));
        stage.pass(300);
        assertThat(clients.masterOf(4)).isEqualTo(next);
        stage.mend();
        stage.pass(100);
        clients.finish(RarePath.REJOINED_WITH_WRITES);
    }

    /** The observer sends its write in epoch 1. It rejoins in epoch 2, where the write is proposed and not committed. */
    @Test
    void aZxidRolloverIsNotTreatedAsALeaderChange() {
        start(new Stage(3, 1, new ZabOptions(200, 2_000, 5_000, 500, 20, false)));
        SimPeer leader = stage.peer(3);
        ClientSession writer = clients.connect(4);
        ClientSession other = clients.connect(3);
        clients.network().cut(3, 4);
        for (int i = 0; i < 20; i++) {
            other.send(set(B));
        }
        stage.await("the rollover begins", () -> leader.acceptedEpochOnDisk() == 2);
        writer.send(set(A));
        stage.await("epoch 2 begins", () -> ((Leading) leader.replicaRole()).epoch() == 2);
        clients.network().breakLinksOf(4);
        stage.mend();
        clients.network().cut(1, 3);
        clients.network().cut(2, 3);
        stage.pass(500);
        assertThat(stage.peer(4).serves()).isTrue();
        stage.mend();
        stage.pass(100);
        clients.requireKept(writer);
        clients.finish(RarePath.WRITE_ANSWERED_FROM_HISTORY);
    }

    // A new leader commits its whole log before a quorum has it.

    @Test
    void aNewLeaderSendsNoResponseBeforeItIsEstablished() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = electServer1WithAnUncommittedWrite();
        clients.hangDisks(500, 2);
        stage.pass(300);
        assertThat(client.unanswered()).isOne();
        clients.requireKept(client);
        clients.finish(RarePath.WRITE_ANSWERED_FROM_HISTORY);
    }

    @Test
    void aLeaderThatIsNeverEstablishedClosesItsConnections() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = electServer1WithAnUncommittedWrite();
        stage.peer(2).kill("before it has the new history");
        stage.await("server 1 gives up", () -> !(stage.peer(1).replicaRole() instanceof Establishing));
        stage.pass(50);
        assertThat(client.isEstablished()).isFalse();
        clients.finish(RarePath.HOLD_ABANDONED);
    }

    @Test
    void aNewLeaderClosesItsConnectionsToSendASnapshot() {
        start(withShortHistoryInMemory());
        ClientSession writer = clients.connect(3);
        clients.network().cut(3, 2);
        for (int i = 0; i < 6; i++) { // A new session and its write follow.
            writer.send(set(B));
        }
        clients.settle();
        electServer1WithAnUncommittedWrite();
        stage.leaderOf(1, 2);
        clients.finish(RarePath.HOLD_ABANDONED);
    }

    /** Returns the writer, a client of server 1, when that server has finished discovery. */
    private ClientSession electServer1WithAnUncommittedWrite() {
        ClientSession client = watchersAt(1)[0];
        clients.network().cut(3, 2);
        clients.hangDisks(100, 1, 3);
        client.send(set(A));
        stage.pass(50);
        stage.peer(3).kill("before it commits the write");
        stage.await(
                "server 1 has finished discovery",
                () -> stage.peer(1).replicaRole() instanceof Establishing role && role.hasQuorumOfPromises());
        return client;
    }

    /** A snapshot does not say which watches have fired. */
    @Test
    void aServerClosesItsConnectionsBeforeItLoadsASnapshot() {
        start(withShortHistoryInMemory());
        ClientSession writer = clients.connect(3);
        ClientSession watcher = watchersAt(1)[0];
        clients.cutOff(1);
        for (int i = 0; i < 8; i++) {
            writer.send(set(A));
        }
        clients.requireKept(watcher);
        stage.mend();
        clients.awaitAllServing();
        clients.finish(RarePath.HOLD_ABANDONED);
    }

    @Test
    void watchesFireForTheHistoryThatAServerHasMissed() {
        start(ClientStage.stage(5, 0, Variant.USUAL));
        ClientSession writer = clients.connect(2);
        ClientSession watcher = watchersAt(1)[0];
        clients.cutOff(1);
        writer.send(set(A));
        writer.send(createRequest(A.child("c")));
        clients.settle();
        clients.replaceLeader(2, 3, 4);
        writer.send(set(B));
        writer.send(set(B));
        clients.settle();
        stage.mend();
        clients.awaitAllServing();
        clients.requireKept(watcher, writer);
        clients.finish();
    }

    /** A learner that lacks 8 transactions gets a snapshot: see {@link SimProcess#sendLackOrSnapshot}. */
    private static Stage withShortHistoryInMemory() {
        return new Stage(3, 0, new ZabOptions(200, 2_000, 5_000, 2, ZabOptions.COUNTER_MAX, false));
    }

    private void start(Stage newStage) {
        stage = newStage;
        clients = new ClientStage(newStage);
    }

    /** Connects a client to each server, with a persistent watch on /a and a one-time watch on /b. */
    private ClientSession[] watchersAt(long... sids) {
        ClientSession[] watchers =
                LongStream.of(sids).mapToObj(clients::connect).toArray(ClientSession[]::new);
        for (ClientSession watcher : watchers) {
            watcher.send(new AddWatch(A, AddWatchMode.PERSISTENT_RECURSIVE));
            watcher.send(new GetData(B, true));
        }
        clients.settle();
        return watchers;
    }
}
