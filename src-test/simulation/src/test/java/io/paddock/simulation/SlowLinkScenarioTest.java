package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.B;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.Sync;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.Revalidation;
import io.paddock.simulation.BusyLinks.Conditions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Links with little bandwidth, with the shipped limits (L14, decision 0052). The voter with the highest id leads. */
class SlowLinkScenarioTest {
    private static final long SLOW = 200_000;
    private static final long FAST = 1_000_000_000;
    /** Takes 100 ms on a slow link. */
    private static final int WRITE_BYTES = 20_000;
    /** So many writes take 4 s on a slow link. */
    private static final int BACKLOG = 40;
    /** A few queues, and far less than the backlog. */
    private static final long SOON_MS = 1_500;

    private Stage stage;
    private ClientStage clients;

    // The queues are short.

    @Test
    void writersAtTheLeaderSlowNobodyElse() {
        start(3, 0);
        saturate(3L, 3L).run();
    }

    @Test
    void writersSlowNobodyElseWhileAFollowerIsDown() {
        start(3, 0);
        stage.peer(1).kill("maintenance");
        saturate(3L, 3L).run();
    }

    @Test
    void writersAtFiveVotersAndAnObserverSlowNobodyElse() {
        start(5, 1);
        saturate(1L, 2L, 5L, 6L).run();
    }

    @Test
    void aSlowLinkToTheLeaderSlowsOnlyTheWritersOfItsFollower() {
        start(3, 0);
        BusyLinks links = saturate(1L, 1L);
        clients.network().removeLimits();
        clients.network().limit(1, 3, SLOW);
        links.run();
    }

    @Test
    void writesThatTakeLongerThanTheLimitSlowNobodyElse() {
        start(3, 0);
        links(new Conditions(SLOW, 0, List.of(3L), 4 * WRITE_BYTES, 12))
                .limitLinks()
                .run();
    }

    @Test
    void aHeartbeatAtTheEndOfALongWriteDoesNotOpenTheWindow() {
        startSlow();
        requireOneByOne(clients.connect(3), 24, 50_000);
    }

    /** The previous write may still wait for its fsync when the next one leaves. */
    private void requireOneByOne(ClientSession writer, int writes, int bytes) {
        for (int i = 0; i < writes; i++) {
            writer.send(new SetData(A, new byte[bytes], -1));
        }
        stage.await("all writes are done", () -> {
            assertThat(stage.peer(3).outstanding()).isLessThanOrEqualTo(2);
            return writer.unanswered() == 0;
        });
    }

    @Test
    void aQueueInTheOtherDirectionIsNotTakenForALongRoundTrip() {
        for (int phaseMs = 0; phaseMs < 200; phaseMs += 40) {
            startSlow();
            stage.peer(2).kill("maintenance");
            ClientSession writer = clients.connect(3);
            ClientSession atFollower = clients.connect(1);
            stage.pass(400 + phaseMs);
            // The responses to the leader's heartbeats wait behind this write. It fails, so its proposal is short.
            atFollower.send(new SetData(Path.of("/missing"), new byte[4 * WRITE_BYTES], -1));
            awaitResponses(atFollower);
            requireOneByOne(writer, 5, 34_000);
        }
    }

    @Test
    void writesThatNeverQueueDoNotOpenTheWindow() {
        for (long sid : List.of(1L, 3L)) {
            requireShortQueuesAfterPacedWrites(sid, SLOW, 4_000, 25);
            requireShortQueuesAfterPacedWrites(sid, 2 * SLOW, 16_000, 42);
        }
    }

    private void requireShortQueuesAfterPacedWrites(long sid, long bytesPerSecond, int writeBytes, long gapMs) {
        start(3, 0);
        clients.network().limitLinksOf(3, bytesPerSecond);
        ClientSession writer = clients.connect(sid);
        SetData write = new SetData(A, new byte[writeBytes], -1);
        for (int i = 0; i < 2 * BACKLOG; i++) {
            writer.send(write);
            stage.pass(i < BACKLOG ? gapMs : 0);
        }
        awaitResponses(writer);
        requireShortQueues(bytesPerSecond, writeBytes);
    }

    @Test
    void writersInBothDirectionsDoNotOpenTheWindow() {
        for (int writeBytes : List.of(7_000, 13_000, 19_000)) {
            start(5, 0);
            links(new Conditions(330_000, 0, List.of(2L, 3L, 5L, 5L), writeBytes, 30))
                    .limitLinks()
                    .run();
            requireShortQueues(330_000, writeBytes);
        }
    }

    /** The manual promises about 100 ms or 32 KiB, and one write. A tenth more covers the headers and the jitter. */
    private void requireShortQueues(long bytesPerSecond, int writeBytes) {
        long promisedBytes = Math.max(bytesPerSecond / 10, 32 << 10) + writeBytes;
        assertThat(clients.network().longestQueueBytes()).isLessThan(promisedBytes * 11 / 10);
    }

    @Test
    void aWindowFromFasterTimesIsForgotten() {
        start(3, 0);
        sendBacklog(clients.connect(1));
        sendBacklog(clients.connect(1));
        clients.settle();
        stage.pass(11_000);
        BusyLinks links = saturate(1L, 1L);
        clients.network().removeLimits();
        clients.network().limit(1, 3, SLOW);
        links.run();
    }

    @Test
    void aWindowShrinksWithTheBandwidth() {
        start(3, 0);
        BusyLinks links = links(new Conditions(15 * SLOW, 0, List.of(3L), WRITE_BYTES, BACKLOG));
        links.limitLinks().startWriters();
        stage.pass(500);
        clients.network().limitLinksOf(3, SLOW);
        stage.pass(4_000);
        assertThat(msUntil(() -> clients.connect(3))).isLessThan(500);
    }

    // Other writers keep their throughput.

    @Test
    void aLongFatLinkKeepsItsThroughput() {
        for (long sid : List.of(1L, 3L)) {
            assertThat(writesOverDistance(sid, 25, WRITE_BYTES))
                    .isGreaterThan(writesOverDistance(sid, 25, 1) * 95 / 100);
        }
    }

    @Test
    void aVeryLongLinkReachesItsThroughputInAFewRoundTrips() {
        assertThat(writesOverDistance(1, 300, WRITE_BYTES)).isGreaterThan(writesOverDistance(1, 300, 1) * 95 / 100);
    }

    @Test
    void theFirstRoundTripAfterAQuietTimeOpensTheWindow() {
        start(3, 0);
        clients.network().lengthen(100);
        ClientSession writer = clients.connect(1);
        stage.pass(3_000);
        for (int i = 0; i < 7; i++) {
            writer.send(new SetData(A, new byte[WRITE_BYTES], -1));
        }
        // Two writes fill the first window. The others leave after one round trip, and commit in the next.
        assertThat(msUntil(() -> awaitResponses(writer))).isLessThan(2 * 200 + 100);
    }

    /** Tiny writes never fill a window, so they show the throughput without one. */
    private long writesOverDistance(long sid, long delayMs, int writeBytes) {
        start(3, 0);
        BusyLinks links = links(new Conditions(FAST, delayMs, List.of(sid), writeBytes, 16))
                .limitLinks();
        stage.pass(3_000);
        links.startWriters();
        stage.pass(12 * delayMs);
        return writesWithin(links, 100 * delayMs);
    }

    @Test
    void aShortPauseDoesNotSlowTheNextBurst() {
        for (long sid : List.of(1L, 3L)) {
            start(3, 0);
            stage.peer(2).kill("maintenance");
            clients.network().lengthen(25);
            stage.pass(1_000);
            ClientSession writer = clients.connect(sid);
            msForBacklog(writer);
            msForBacklog(writer);
            long beforeMs = msForBacklog(writer);
            stage.peer(sid == 1 ? 3 : 1).pause(400);
            stage.pass(1_000);
            assertThat(msForBacklog(writer)).isLessThan(beforeMs + 25);
        }
    }

    private long msForBacklog(ClientSession writer) {
        sendBacklog(writer);
        return msUntil(() -> awaitResponses(writer));
    }

    @Test
    void recurringPausesAreNotTakenForAQueue() {
        for (long sid : List.of(1L, 3L)) {
            assertThat(writesBetweenPauses(sid, WRITE_BYTES)).isGreaterThan(writesBetweenPauses(sid, 1) * 95 / 100);
        }
    }

    /** The servers pause in turn, as on a busy machine. */
    private long writesBetweenPauses(long sid, int writeBytes) {
        start(3, 0);
        stage.peer(2).kill("maintenance");
        BusyLinks links =
                links(new Conditions(FAST, 25, List.of(sid), writeBytes, 16)).limitLinks();
        stage.pass(1_000);
        links.startWriters();
        stage.pass(500);
        long writes = 0;
        for (int pause = 0; pause < 10; pause++) {
            stage.peer(pause % 2 == 0 ? 1 : 3).pause(300);
            writes += writesWithin(links, 530);
        }
        return writes;
    }

    @Test
    void aRoundTripThatGrowsIsNotTakenForAQueue() {
        start(3, 0);
        stage.peer(1).kill("maintenance");
        BusyLinks links = links(new Conditions(FAST, 25, List.of(3L), WRITE_BYTES, 16));
        links.limitLinks().startWriters();
        stage.pass(300);
        clients.network().lengthen(200);
        stage.pass(5_000);
        assertThat(writesWithin(links, 4_200)).isGreaterThanOrEqualTo(16 * 10);
    }

    @Test
    void aSlowDiskIsNotTakenForAQueue() {
        start(3, 0);
        stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(1_000));
        ClientSession writer = clients.connect(1);
        sendBacklog(writer);
        stage.pass(200);
        assertThat(stage.peer(3).outstanding()).isEqualTo(BACKLOG);
    }

    @Test
    void aSlowOrHungMinorityDoesNotSlowTheQuorum() {
        start(5, 0);
        ClientSession writer = clients.connect(5);
        clients.network().limitLinksOf(1, SLOW);
        stage.peer(2).pause(5_000);
        sendBacklog(writer);
        assertThat(msUntil(() -> awaitResponses(writer))).isLessThan(200);
    }

    @Test
    void aFollowerThatHangsUnderLoadDoesNotStopAHealthyQuorum() {
        start(3, 0);
        BusyLinks links =
                links(new Conditions(FAST, 10, List.of(3L), WRITE_BYTES, 2)).limitLinks();
        stage.pass(500);
        links.startWriters();
        long before = writesWithin(links, 1_500);
        stage.peer(1).pause(5_000);
        assertThat(writesWithin(links, 1_500)).isGreaterThan(before * 8 / 10);
    }

    @Test
    void aSlightlySlowerFollowerDoesNotFallBehindASaturatedQuorum() {
        for (int writeBytes : List.of(WRITE_BYTES / 4, 4 * WRITE_BYTES)) {
            start(3, 0);
            BusyLinks links = links(new Conditions(2 * SLOW, 0, List.of(3L), writeBytes, 2_000_000 / writeBytes));
            links.limitLinks();
            clients.network().limit(3, 1, 2 * SLOW * 3 / 4);
            links.run();
        }
    }

    @Test
    void aMuchSlowerFollowerDoesNotSlowASaturatedQuorum() {
        start(3, 0);
        BusyLinks links = links(new Conditions(10 * SLOW, 0, List.of(3L), 5 * WRITE_BYTES, 10))
                .limitLinks();
        clients.network().limit(3, 1, SLOW);
        links.startWriters();
        stage.pass(1_000);
        assertThat(writesWithin(links, 1_000)).isGreaterThanOrEqualTo(18);
    }

    @Test
    void aHungFollowerStopsASaturatedQuorumOnlyBriefly() {
        startSlow();
        ClientSession writer = clients.connect(3);
        stage.peer(1).pause(9_000);
        sendBacklog(writer);
        assertThat(msUntil(() -> awaitResponses(writer))).isLessThan(4_000 + 2_000);
    }

    @Test
    void aClientOfAFollowerThatFallsBehindKeepsItsSession() {
        start(3, 0);
        ClientSession idle = clients.pinging(clients.connect(1, 4_000));
        clients.network().limitLinksOf(1, SLOW / 4);
        sendBacklog(clients.connect(3));
        stage.await("the follower sends its client away", () -> !idle.isEstablished());
        clients.reconnect(idle, 2);
    }

    // The order of waiting requests.

    @Test
    void aSmallWriteDoesNotWaitForTheBacklogOfAnotherSession() {
        for (long sid : List.of(1L, 3L)) {
            startSlow();
            ClientSession polite = clients.connect(sid);
            sendBacklog(clients.connect(sid));
            stage.pass(300);
            assertThat(msUntilResponse(polite, set(B))).isLessThan(SOON_MS);
        }
    }

    @Test
    void aSmallWriteDoesNotWaitForTheBacklogOfAnotherServer() {
        start(3, 1);
        ClientSession polite = clients.connect(3);
        clients.network().limitLinksOf(1, SLOW);
        clients.network().limitLinksOf(2, SLOW);
        sendBacklog(clients.connect(4));
        stage.pass(300);
        assertThat(msUntilResponse(polite, set(B))).isLessThan(SOON_MS);
    }

    @Test
    void newSessionsAndReconnectsDoNotWaitForHeldWrites() {
        startWithBacklogFromZooKeeper();
        for (long sid : List.of(2L, 3L)) {
            ClientSession writer = clients.newClient(30_000, ClientSession.ANYBODY);
            assertThat(msUntil(() -> clients.reconnect(writer, sid))).isLessThan(600);
            writer.send(set(B));
            stage.pass(20);
            ClientSession client = clients.newClient(30_000, ClientSession.ANYBODY);
            assertThat(msUntil(() -> clients.reconnect(client, sid))).isLessThan(600);
            assertThat(msUntil(() -> clients.move(client, sid))).isLessThan(600);
        }
        clients.settle();
    }

    @Test
    void aReconnectDoesNotWaitForTheHeldReconnectOfAnotherSession() {
        for (long writerSid : List.of(2L, 3L)) {
            for (long readerSid : List.of(2L, 3L)) {
                startWithBacklogFromZooKeeper();
                ClientSession reader = clients.connect(2);
                ClientSession writer = abandonWithHeldWrite(writerSid);
                writer.connect(stage.peer(writerSid), 0);
                stage.pass(20);
                assertThat(msUntil(() -> clients.move(reader, readerSid))).isLessThan(600);
                assertThat(writer.isEstablished()).isFalse();
                stage.await("the writer has its session", writer::isEstablished);
            }
        }
    }

    @Test
    void reconnectsAtAnOlderLearnerStayInOrder() {
        Stranger learner = startWithOlderLearner();
        ClientSession reader = clients.connect(3);
        reader.abandon();
        revalidate(learner, abandonWithHeldWrite(3));
        revalidate(learner, reader);
        stage.pass(SOON_MS);
        assertThat(learner.last(PacketType.REVALIDATE)).isNull();
        stage.await("the last response is for the reader", () -> wasLastRevalidated(learner, reader));
    }

    @Test
    void aReconnectDoesNotWaitForAHeldReconnectAtAnotherServer() {
        Stranger learner = startWithOlderLearner();
        ClientSession reader = clients.connect(3);
        reader.abandon();
        abandonWithHeldWrite(3).connect(stage.peer(1), 0);
        stage.pass(20);
        revalidate(learner, reader);
        stage.pass(600);
        assertThat(wasLastRevalidated(learner, reader)).isTrue();
    }

    private ClientSession abandonWithHeldWrite(long sid) {
        ClientSession writer = clients.connect(sid);
        writer.send(set(B));
        stage.pass(20);
        writer.abandon();
        return writer;
    }

    private Stranger startWithOlderLearner() {
        startWithZooKeeper();
        stage.peer(2).kill("an older release takes its place");
        Stranger learner = stage.stranger(2);
        learner.joins(stage, 3);
        learner.has(stage.peer(3).logged(), 1);
        learner.send(PacketType.ACK, Zxid.of(1, 0));
        stage.await("UPTODATE", () -> learner.last(PacketType.UP_TO_DATE) != null);
        sendBacklogFromZooKeeper();
        return learner;
    }

    private static void revalidate(Stranger learner, ClientSession client) {
        byte[] question = new Revalidation.Question(client.id(), 30_000).toBytes();
        learner.send(PacketType.REVALIDATE, Revalidation.ACCEPTS_EARLY_ANSWER, question);
    }

    private static boolean wasLastRevalidated(Stranger learner, ClientSession client) {
        QuorumPacket response = learner.last(PacketType.REVALIDATE);
        return response != null && Revalidation.Answer.read(response.data()).sessionId() == client.id();
    }

    @Test
    void aReconnectStaysBehindTheHeldWritesOfItsSession() {
        start(stageOf(3, 0).withoutMarkers());
        ClientSession client = clients.connect(3);
        clients.network().limitLinksOf(3, SLOW);
        sendBacklog(client);
        stage.pass(300);
        ClientSession twin = clients.twinOf(client, 30_000);
        client.abandon();
        clients.reconnect(twin, 3);
        long zxid = stage.peer(3).tree().lastZxid();
        stage.pass(SOON_MS);
        assertThat(stage.peer(3).tree().lastZxid()).isEqualTo(zxid);
    }

    @Test
    void theWaitingWritesOfAnOlderConnectionAreDropped() {
        start(stageOf(3, 0).withoutMarkers());
        ClientSession client = clients.connect(1);
        clients.network().limitLinksOf(3, SLOW);
        sendBacklog(client);
        stage.pass(300);
        clients.move(client, 1);
        stage.pass(SOON_MS);
        clients.settle();
    }

    @Test
    void aSyncStaysBehindTheWaitingWritesOfItsSession() {
        startSlow();
        ClientSession client = clients.connect(1);
        sendBacklog(client);
        client.send(new Sync(A));
        awaitResponses(client);
        clients.requireKept(client);
    }

    @Test
    void theUpgradeOfALocalSessionStaysBehindItsEarlierWrites() {
        Stage withLocalSessions = stageOf(3, 0);
        withLocalSessions.simulation().world().workload().useSessionScope(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        start(withLocalSessions);
        clients.network().limit(3, 1, SLOW);
        clients.network().limit(3, 2, SLOW);
        sendBacklog(clients.connect(3));
        stage.pass(300);
        ClientSession client = clients.connect(1);
        client.send(set(B));
        client.send(new Create(OpCode.CREATE, Path.of("/lock"), new byte[1], Acl.OPEN, 1, 0));
        awaitResponses(client);
        clients.requireKept(client);
    }

    @Test
    void waitingWritesSurviveALeaderChange() {
        startSlow();
        ClientSession client = clients.connect(1);
        sendBacklog(client);
        stage.pass(500);
        clients.replaceLeader(1, 2);
        clients.requireKept(client);
    }

    private static Stage stageOf(int voters, int observers) {
        return Stage.of(Members.majority(voters, observers), 0, Variant.USUAL, ServerOptions.SHIPPED.zab());
    }

    private void start(int voters, int observers) {
        start(stageOf(voters, observers));
    }

    private void start(Stage newStage) {
        stage = newStage;
        clients = new ClientStage(stage);
    }

    private void startSlow() {
        start(3, 0);
        clients.network().limitLinksOf(3, SLOW);
    }

    private void startWithBacklogFromZooKeeper() {
        startWithZooKeeper();
        sendBacklogFromZooKeeper();
    }

    private void startWithZooKeeper() {
        Stage mixed = stageOf(3, 0);
        mixed.peer(1).space().imitateZooKeeper();
        start(mixed);
    }

    /** Server 1 forwards its writes without a limit, so the leader holds them. */
    private void sendBacklogFromZooKeeper() {
        clients.network().limit(3, 1, SLOW);
        clients.network().limit(3, 2, SLOW);
        sendBacklog(clients.connect(1));
        stage.pass(100);
    }

    private BusyLinks links(Conditions conditions) {
        return new BusyLinks(stage.simulation(), conditions, new Luck(1));
    }

    private BusyLinks saturate(Long... writersAt) {
        return links(new Conditions(SLOW, 0, List.of(writersAt), WRITE_BYTES, BACKLOG))
                .limitLinks();
    }

    private static void sendBacklog(ClientSession writer) {
        for (int i = 0; i < BACKLOG; i++) {
            writer.send(new SetData(A, new byte[WRITE_BYTES], -1));
        }
    }

    private long writesWithin(BusyLinks links, long ms) {
        long before = links.writes();
        stage.pass(ms);
        return links.writes() - before;
    }

    private void awaitResponses(ClientSession client) {
        stage.await(client + " has all responses", () -> client.unanswered() == 0);
    }

    private long msUntilResponse(ClientSession client, ClientRequest request) {
        client.send(request);
        return msUntil(() -> awaitResponses(client));
    }

    private long msUntil(Runnable wait) {
        long startMs = stage.nowMs();
        wait.run();
        return stage.nowMs() - startMs;
    }
}
