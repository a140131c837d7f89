package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.B;
import static io.paddock.simulation.ClientStage.createRequest;
import static io.paddock.simulation.ClientStage.set;
import static io.paddock.simulation.TrackedWrites.Fate.RECOVERED;
import static io.paddock.simulation.TrackedWrites.Fate.SENT_AGAIN;
import static io.paddock.simulation.TrackedWrites.Fate.SKIPPED;
import static io.paddock.simulation.TrackedWrites.Fate.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.GetWriteResult;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.RemoveRecursive;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.Sync;
import io.paddock.common.protocol.TrackedXid;
import io.paddock.common.protocol.WriteStatus;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.simulation.TrackedWrites.Fate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients that track their writes and lose the responses. C12 fails if a report is untrue, or if a repeated write breaks the order. */
class TrackedWriteScenarioTest {

    private static final long DELAY_MS = 2_500;

    /** A session's share then holds 3 results of setData. */
    private static final long SMALL_RECORD_BYTES = 6_400;

    private Stage stage;
    private ClientStage clients;

    @Test
    void executedWritesGetTheirResultsFromAnotherServer() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        Create sequential = new Create(OpCode.CREATE, A.child("s"), new byte[1], Acl.OPEN, 2, 0);
        loseResponses(
                client,
                set(A),
                sequential,
                new SetData(A, new byte[1], 7),
                new Multi(List.of(set(B), sequential)),
                new Multi(List.of(set(B), createRequest(A))));
        clients.replaceLeader(1, 2);
        recoverAt(2, client, RECOVERED, RECOVERED, RECOVERED, RECOVERED, RECOVERED);
    }

    /** The model checks the type of each result only in its own subtree. */
    @Test
    void aRecoveredMultiHasTheStatOfEachCreate() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        loseResponses(
                client,
                new Multi(List.of(new Create(OpCode.CREATE, ExtensionRequests.SUBTREE, new byte[1], Acl.OPEN, 0, 0))));
        recoverAt(2, client, RECOVERED);
    }

    @Test
    void writesThatWereNotExecutedAreSentAgain() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        client.socket().stopReading(DELAY_MS);
        client.send(set(A));
        loseRequests(client, set(A), set(A));
        recoverAt(2, client, RECOVERED, SENT_AGAIN, SENT_AGAIN);
        stage.pass(DELAY_MS);
        assertThat(versionOf(A)).isEqualTo(3);
    }

    /** Server 1 has not seen the marker, and forwards the old write before the client asks about it. */
    @Test
    void theRefusalOfAFencedWriteIsNotReportedAsItsResult() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        clients.network().cut(3, 1);
        client.socket().stall(200);
        client.send(set(A));
        client.abandon();
        client.connect(stage.peer(2), 0);
        client.socket().stopReading(400);
        stage.pass(500);
        stage.mend();
        clients.finish(RarePath.CONNECTION_FENCED);
        assertThat(client.fatesOfLostWrites()).containsExactly(SENT_AGAIN);
    }

    @Test
    void aWriteIsNotSentAgainAfterALaterOneWasExecuted() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        stage.simulation().peers().values().forEach(peer -> peer.space().setDisk(DiskLevel.DELETES_ONLY));
        stage.pass(500);
        loseResponses(client, createRequest(Path.of("/refused")), new Delete(B, -1));
        recoverAt(2, client, SKIPPED, RECOVERED);
    }

    /** A standalone server writes no markers. It drops the late write of the old connection by itself. */
    @Test
    void aStandaloneServerAlsoReportsWriteResults() {
        Stage alone = ClientStage.stage(1, 0, Variant.USUAL);
        alone.peer(1).runStandalone();
        start(alone);
        ClientSession client = trackingClientAt(1);
        client.socket().stopReading(DELAY_MS);
        client.send(set(A));
        loseRequests(client, set(A));
        recoverAt(1, client, RECOVERED, SENT_AGAIN);
        stage.pass(DELAY_MS);
        assertThat(versionOf(A)).isEqualTo(2);
    }

    @Test
    void aRestartedServerFindsTheResultsInItsLog() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        client.socket().stopReading(DELAY_MS);
        client.send(set(A));
        loseRequests(client, set(A));
        stage.simulation().peers().values().forEach(peer -> peer.kill("to restart the ensemble"));
        stage.boot(1, 2, 3);
        clients.awaitAllServing();
        recoverAt(2, client, RECOVERED, SENT_AGAIN);
    }

    @Test
    void resultsFromBeforeAServersSnapshotAreUnknown() {
        start(withShortHistoryInMemory());
        ClientSession client = trackingClientAt(1);
        clients.cutOff(2);
        loseResponses(client, set(A));
        catchUpBySnapshot();
        recoverAt(2, client, UNKNOWN);
    }

    /** The client is idle, so it has seen no zxid since before the snapshot. */
    @Test
    void aStoppingServerReportsThatItDiscardedTheRemainingWrites() {
        start(withShortHistoryInMemory());
        ClientSession client = trackingClientAt(1);
        clients.cutOff(2);
        catchUpBySnapshot();
        client.socket().stall(DELAY_MS);
        client.send(set(A));
        stage.peer(1).process().clientPort().loop(0).closeGradually();
        stage.await("the connection is closed", () -> client.socket() == null);
        recoverAt(2, client, SENT_AGAIN);
    }

    /** The write cannot commit before the server gives up waiting for it. */
    @Test
    void aStoppingServerReportsNoDiscardWhileAWriteIsInFlight() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        clients.hangDisks(1_500, 1, 2, 3);
        client.send(set(A));
        stage.pass(50);
        stage.peer(1).process().clientPort().loop(0).closeGradually();
        stage.await("the connection is closed", () -> client.socket() == null);
        recoverAt(2, client, RECOVERED);
    }

    @Test
    void aSessionAboveItsMemoryLimitLosesItsOldestResults() {
        start(withSmallRecords());
        ClientSession client = trackingClientAt(1);
        loseResponses(client, set(A), set(A), set(A), set(A));
        recoverAt(2, client, UNKNOWN, RECOVERED, RECOVERED, RECOVERED);
    }

    @Test
    void otherSessionsEvictTheOldestResults() {
        start(withSmallRecords());
        ClientSession client = trackingClientAt(1);
        loseResponses(client, set(A));
        for (int i = 0; i < 20; i++) {
            trackingClientAt(3).send(set(B));
        }
        clients.settle();
        recoverAt(2, client, UNKNOWN);
    }

    @Test
    void busySessionsKeepOnlyTheResultsThatTheyMayStillRequest() {
        start(withSmallRecords());
        ClientSession client = trackingClientAt(1);
        loseResponses(client, set(A));
        for (int i = 0; i < 10; i++) {
            ClientSession busy = trackingClientAt(3);
            for (int j = 0; j < 3; j++) {
                busy.send(set(B));
                clients.settle();
            }
        }
        recoverAt(2, client, RECOVERED);
    }

    /** The twin's first write has the xid of the session's first write, as a write has after 2^24 others. */
    @Test
    void anOldResultWithTheSameXidIsIgnored() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession first = trackingClientAt(1);
        first.send(set(B));
        clients.settle();
        first.disconnect();
        ClientSession client = clients.twinOf(first, 30_000);
        client.trackWrites().actAsCreator();
        clients.reconnect(client, 1);
        loseRequests(client, set(A));
        recoverAt(2, client, SENT_AGAIN);
    }

    /** The leader answers the sync after the commit of the write, so the sync has the write's zxid. */
    @Test
    void theZxidOfASyncDoesNotRuleOutThatALaterWriteWasExecuted() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(3);
        clients.hangDisks(100, 1, 2, 3);
        client.send(set(B));
        long[] syncZxid = {0};
        client.send(new Sync(Path.ROOT), response -> {
            syncZxid[0] = response.zxid();
            client.abandon();
        });
        CommittedHistory.Write write = client.send(set(A), response -> {});
        stage.pass(500);
        assertThat(write.committed().zxid()).isEqualTo(syncZxid[0]);
        recoverAt(2, client, RECOVERED);
    }

    /** The question waits in the socket until the session has expired and its results are dropped. */
    @Test
    void anEndedSessionGetsNoReport() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = clients.newClient(1_000, ClientSession.ANYBODY);
        client.trackWrites();
        clients.reconnect(client, 1);
        loseResponses(client, set(A));
        clients.reconnect(client, 2);
        SimEventLoop loop = stage.peer(2).process().clientPort().loop(0);
        loop.hold(true);
        stage.await(
                "the session has expired",
                () -> !stage.peer(2).tree().sessions().containsKey(client.id()));
        loop.hold(false);
        stage.await("the connection is closed", () -> client.socket() == null);
        assertThat(client.fatesOfLostWrites()).containsExactly(UNKNOWN);
        assertThat(stage.peer(2).replica().tail().results().bytes()).isZero();
    }

    @Test
    void aLeaderWithoutMarkersLeavesTheOutcomeUnknown() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        stage.peer(2).kill("to change its options");
        stage.peer(2).closesConnections(1);
        stage.boot(2);
        clients.awaitAllServing();
        ClientSession client = trackingClientAt(1);
        loseRequests(client, set(A));
        assertThat(clients.replaceLeader(1, 2).sid()).isEqualTo(2);
        recoverAt(1, client, UNKNOWN);
    }

    /** Sent again, the create would give the new user access to its znode. */
    @Test
    void aWriteIsNotSentAgainWithAddedCredentials() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        client.addCredentials("ann:1");
        clients.settle();
        client.socket().stall(DELAY_MS);
        List<Acl> creator = List.of(new Acl(Acl.ALL, new AuthId("auth", "")));
        client.send(new Create(OpCode.CREATE, A.child("private"), new byte[1], creator, 0, 0));
        client.addCredentials("bob:2");
        loseRequests(client, set(A));
        recoverAt(2, client, SKIPPED, SENT_AGAIN);
    }

    /** Even for a session that has become global. */
    @Test
    void localSessionsTurnTrackingOff() {
        Stage local = ClientStage.stage(3, 0, Variant.USUAL);
        local.simulation().world().workload().useSessionScope(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        start(local);
        ClientSession client = trackingClientAt(1);
        client.send(new Create(OpCode.CREATE, A.child("lock"), new byte[1], Acl.OPEN, 1, 0));
        loseRequests(client, set(A));
        recoverAt(2, client);
    }

    @Test
    void aServerThatKeepsNoConnectionsOffersNoTracking() {
        Stage alone = ClientStage.stage(1, 0, Variant.USUAL).withoutMarkers();
        alone.peer(1).runStandalone();
        start(alone);
        ClientSession client = trackingClientAt(1);
        loseResponses(client, set(A));
        recoverAt(1, client);
    }

    /** If the second client tracked its writes, its first write would have the xid of the lost one. */
    @Test
    void aSecondClientOfASessionDoesNotTrackItsWrites() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        loseRequests(client, set(A));
        ClientSession second = clients.twinOf(client, 30_000);
        second.trackWrites();
        clients.reconnect(second, 3);
        second.send(set(B));
        clients.settle();
        second.disconnect();
        recoverAt(2, client, SENT_AGAIN);
    }

    @Test
    void aClientWithoutTrackingGetsNoOfferNoReportAndNoLastFrame() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = clients.connect(1);
        List<Response> responses = new ArrayList<>();
        client.send(
                new GetWriteResult(
                        TrackedXid.of(0, 0),
                        OpCode.SET_DATA,
                        stage.peer(1).tree().lastZxid()),
                responses::add);
        clients.settle();
        assertThat(((ServerReply.WriteResultReply) responses.get(0).body()).status())
                .isEqualTo(WriteStatus.UNKNOWN);
        stop(1, client);
    }

    /** The transaction has one part for each deleted znode, and the response one result for each operation. */
    @Test
    void aMultiWithKeepersOperationsIsNotTracked() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        client.send(createRequest(ExtensionRequests.SUBTREE));
        client.send(createRequest(ExtensionRequests.SUBTREE.child("a")));
        clients.settle();
        loseResponses(client, new Multi(List.of(new RemoveRecursive(ExtensionRequests.SUBTREE, -1))));
        recoverAt(2, client);
    }

    @Test
    void aResultAboveTheSessionsMemoryLimitIsNotKept() {
        start(withSmallRecords());
        ClientSession client = trackingClientAt(1);
        loseResponses(client, new Multi(Collections.nCopies(10, set(A))));
        recoverAt(2, client, UNKNOWN);
    }

    /** Both clients have seen a zxid after the snapshot: one in the response to a ping, the other in its offer. */
    @Test
    void aClientQueriesResultsWithTheNewestZxidOfItsConnection() {
        start(withShortHistoryInMemory());
        ClientSession pinging = trackingClientAt(1);
        clients.cutOff(2);
        catchUpBySnapshot();
        pinging.send(new Ping());
        loseRequests(pinging, set(A));
        clients.reconnect(pinging, 2);
        ClientSession recent = trackingClientAt(1);
        loseRequests(recent, set(B));
        recoverAt(2, recent, SENT_AGAIN);
        assertThat(pinging.fatesOfLostWrites()).containsExactly(SENT_AGAIN);
    }

    @Test
    void aLastFrameConcernsOnlyItsOwnConnection() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        stop(1, client);
        clients.reconnect(client, 2);
        loseResponses(client, set(A));
        recoverAt(3, client, RECOVERED);
    }

    /** On a snapshot that already has the child, the setData would return a stat that counts the child. */
    @Test
    void resultsThatWereReplayedOnAFuzzySnapshotAreUnknown() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        long label = settledZxid();
        loseResponses(client, set(A), createRequest(A.child("later")));
        stage.peer(2).kill("to get a fuzzy snapshot");
        stage.peer(2).storage().find(fuzzyTreeOfServer1(label));
        stage.boot(1, 2);
        clients.awaitAllServing();
        recoverAt(2, client, UNKNOWN, UNKNOWN);
    }

    /** The log of server 2 ends at the label of its snapshot, so the writes come from the leader. */
    @Test
    void resultsAreUnknownUntilTheLogHasPassedAFuzzySnapshot() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        long label = settledZxid();
        stage.peer(2).kill("to get a fuzzy snapshot");
        loseResponses(client, set(A), createRequest(A.child("later")));
        stage.peer(2).storage().find(fuzzyTreeOfServer1(label));
        clients.world().witness().node(label).digest = null; // The snapshot is not the tree of its label.
        stage.boot(1, 2);
        clients.awaitAllServing();
        recoverAt(2, client, UNKNOWN, UNKNOWN);
    }

    /** A ZooKeeper leader sends a snapshot that already shows the transactions which follow it. */
    @Test
    void resultsAreUnknownAfterAFuzzySnapshotFromTheLeader() throws IOException {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = trackingClientAt(1);
        long label = settledZxid();
        stage.peer(2).kill("to miss the writes");
        client.socket().stopReading(DELAY_MS);
        List<CommittedHistory.Write> writes = List.of(
                client.send(set(A), response -> {}), client.send(createRequest(A.child("later")), response -> {}));
        stage.pass(200);
        client.abandon();
        clients.settle();
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        try (TreeCapture capture = fuzzyTreeOfServer1(label).capture()) {
            SnapshotWriter.streamToLearner(capture, snapshot);
        }
        stage.peer(3).kill("to be replaced by ZooKeeper");

        Stranger leader = leadAsStranger();
        leader.sendSnapshot(
                label,
                new SimSnapshot(
                        snapshot.toByteArray(), clients.world().witness().node(label)));
        for (CommittedHistory.Write write : writes) {
            leader.send(
                    PacketType.PROPOSAL,
                    write.committed().zxid(),
                    write.committed().encode());
            leader.send(PacketType.COMMIT, write.committed().zxid());
        }
        leader.send(PacketType.NEW_LEADER, Zxid.of(2, 0), new byte[0]);
        stage.await("ACK", () -> leader.last(PacketType.ACK) != null);
        leader.send(PacketType.UP_TO_DATE, -1);
        stage.await("server 2 serves", stage.peer(2)::serves);

        stage.withdraw(1);
        stage.withdraw(3);
        stage.boot(1, 3);
        stage.await("server 2 has left its leader", () -> !stage.peer(2).serves());
        clients.awaitAllServing();
        recoverAt(2, client, UNKNOWN, UNKNOWN);
    }

    /** All servers are down. Strangers replace 1 and 3, and server 2 starts and accepts epoch 2 from the one that is returned. */
    private Stranger leadAsStranger() {
        GhostNode history = clients.world().witness().committed();
        Stranger leader = stage.stranger(3);
        for (Stranger stranger : List.of(leader, stage.stranger(1))) {
            stranger.has(history, 1);
            stranger.follows(3, history.zxid, 2);
        }
        stage.boot(2);
        stage.await("FOLLOWERINFO", () -> leader.last(PacketType.FOLLOWER_INFO) != null);
        leader.asksFor(2);
        stage.await("ACKEPOCH", () -> leader.last(PacketType.ACK_EPOCH) != null);
        return leader;
    }

    private long settledZxid() {
        clients.settle();
        return stage.peer(3).tree().lastZxid();
    }

    /** Kills server 1, and returns its tree under an older zxid. */
    private Tree fuzzyTreeOfServer1(long label) {
        Tree tree = stage.peer(1).tree();
        stage.peer(1).kill("to give up its tree");
        tree.lastZxid(label);
        return tree;
    }

    private void stop(long sid, ClientSession client) {
        stage.peer(sid).process().clientPort().loop(0).closeGradually();
        stage.await("the connection is closed", () -> client.socket() == null);
    }

    private void start(Stage newStage) {
        stage = newStage;
        clients = new ClientStage(newStage);
    }

    private static Stage withShortHistoryInMemory() {
        return new Stage(3, 0, new ZabOptions(200, 2_000, 5_000, 2, ZabOptions.COUNTER_MAX, false));
    }

    private static Stage withSmallRecords() {
        Stage small = ClientStage.stage(3, 0, Variant.USUAL);
        small.simulation().peers().values().forEach(peer -> peer.storage().limitWriteResults(SMALL_RECORD_BYTES));
        return small;
    }

    private ClientSession trackingClientAt(long sid) {
        ClientSession client = clients.newClient(30_000, ClientSession.ANYBODY);
        client.trackWrites();
        clients.reconnect(client, sid);
        return client;
    }

    /** Server 2 is cut off. It misses more than a DIFF may take. */
    private void catchUpBySnapshot() {
        stage.peer(3).storage().limitLogParts(Long.MAX_VALUE); // All of it is one part, which is left to the DIFF.
        ClientSession writer = clients.connect(3);
        Collections.nCopies(8, new SetData(B, new byte[15_000], -1)).forEach(writer::send);
        clients.settle();
        stage.mend();
        clients.awaitAllServing();
    }

    private void loseResponses(ClientSession client, ClientRequest... writes) {
        client.socket().stopReading(DELAY_MS);
        List.of(writes).forEach(client::send);
        stage.pass(200);
        client.abandon();
    }

    /** The writes stay on a half-open connection, and reach the server late. */
    private void loseRequests(ClientSession client, ClientRequest... writes) {
        stage.pass(200);
        client.socket().stall(DELAY_MS);
        List.of(writes).forEach(client::send);
        client.abandon();
    }

    private void recoverAt(long sid, ClientSession client, Fate... expected) {
        clients.reconnect(client, sid);
        clients.finish();
        assertThat(client.fatesOfLostWrites()).containsExactly(expected);
    }

    private int versionOf(Path path) {
        CommittedHistory history = clients.world().workload().committed();
        history.catchUp();
        return history.znode(path, Long.MAX_VALUE).version();
    }
}
