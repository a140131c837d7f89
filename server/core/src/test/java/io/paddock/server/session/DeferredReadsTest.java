package io.paddock.server.session;

import static io.paddock.server.session.Client.delete;
import static io.paddock.server.session.Client.getData;
import static io.paddock.server.session.Client.setData;
import static io.paddock.server.session.Client.watchData;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.Auth;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.GetAllChildrenNumber;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetEphemerals;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiRead;
import io.paddock.common.protocol.MultiResult;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.RemoveWatches;
import io.paddock.common.protocol.ServerReply;
import io.paddock.common.protocol.Sync;
import io.paddock.common.protocol.WatchType;
import io.paddock.common.protocol.WhoAmI;
import io.paddock.server.flow.SharedPool;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.replica.stream.ClientWrite;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.pipeline.DeferredReads;
import io.paddock.server.session.pipeline.ServingMode;
import io.paddock.server.tree.Tree;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Writes that overtake earlier reads. */
class DeferredReadsTest {

    private static final int LONG_BYTES = 100_000;

    private final ShardBench bench =
            new ShardBench(new ShardSettings().mode(ServingMode.ENSEMBLE).multiReadBytesMax(3 * LONG_BYTES));
    private final Client client = bench.connected();
    private final Client bystander = bench.connected();

    @Test
    void alternatingWritesAndReadsNeedOneFsync() {
        client.ok(Client.create("/a"));
        for (int i = 0; i < 100; i++) {
            client.send(setData("/a", "v" + i));
            client.send(getData("/a"));
            client.send(new Ping());
        }
        forceOnce();
        List<Client.Frame> frames = client.takenFrames();
        assertThat(frames).hasSize(300);
        for (int i = 0; i < 100; i++) {
            assertThat(data(frames.get(3 * i + 1))).isEqualTo("v" + i);
        }
    }

    /** Another event loop may keep the batch for seconds, and no limit counts the reads in it. */
    @Test
    void aBatchReleasesItsRequestsAfterTheirResponses() {
        client.ok(Client.create("/a"));
        client.send(setData("/a", "first"));
        client.send(getData("/a"));
        client.send(setData("/a", "second"));
        client.endBurst();
        bench.deliver();
        Applied batch = bench.sync();
        Answer overtaking = batch.answers().get(1);
        assertThat(overtaking.readsBefore()).hasSize(1);

        bench.publish();

        assertThat(client.taken()).hasSize(3);
        assertThat(overtaking.readsBefore()).isEmpty();
        ClientWrite write = (ClientWrite) overtaking.origin();
        assertThat(write.readsBefore()).isEmpty();
        assertThat(((Request) write.request()).body()).isNull();
    }

    @Test
    void readsOfManyZnodesSeeTheTreeAtTheirPositionInThePipeline() {
        client.ok(Client.create("/a"));
        for (int i = 1; i <= 3; i++) {
            client.send(Client.create("/a/" + i, 1));
            client.send(new MultiRead(List.of(new GetChildren(Path.of("/a"), false))));
            client.send(new GetAllChildrenNumber(Path.of("/a")));
        }
        forceOnce();
        List<ServerReply> replies =
                client.takenFrames().stream().map(Client.Frame::body).toList();
        assertThat(replies).hasSize(9);
        for (int i = 1; i <= 3; i++) {
            MultiResult children = ((ServerReply.MultiReadReply) replies.get(3 * i - 2))
                    .results()
                    .get(0);
            assertThat(((ServerReply.ChildrenReply) children.body()).children()).hasSize(i);
            assertThat(replies.get(3 * i - 1)).isEqualTo(new ServerReply.CountReply(i));
        }
    }

    @Test
    void getEphemeralsAndWhoAmISeeTheStateAtTheirPositionInThePipeline() {
        for (int i = 1; i <= 3; i++) {
            client.send(Client.create("/e" + i, 1));
            client.send(new GetEphemerals(Path.of("/e")));
            client.send(new WhoAmI());
        }
        client.send(delete("/e1"));
        forceOnce();
        List<ServerReply> replies =
                client.takenFrames().stream().map(Client.Frame::body).toList();
        assertThat(replies).hasSize(10);
        assertThat(client.connection.requests().creatingBytes()).isZero();
        ServerReply identities = client.ok(new WhoAmI()).body();
        for (int i = 1; i <= 3; i++) {
            assertThat(((ServerReply.EphemeralsReply) replies.get(3 * i - 2)).paths())
                    .hasSize(i);
            assertThat(replies.get(3 * i - 1)).isEqualTo(identities);
        }
    }

    @Test
    void pendingEphemeralsCountTowardTheEstimatedSizeOfGetEphemerals() {
        for (int i = 0; i < 20; i++) {
            client.send(Client.create("/" + "e".repeat(5_000) + i, 1));
        }
        for (int i = 0; i < 20; i++) {
            client.send(new GetEphemerals(Path.ROOT));
            client.send(setData("/", "next"));
        }
        bench.settle();
        assertThat(client.taken()).hasSize(60);
        assertThat(client.closed).isFalse();
    }

    @Test
    void aMultiReadThatHasGrownBeyondItsLimitClosesItsConnection() {
        client.ok(Client.create("/a"));
        bystander.send(setData("/a", "x".repeat(LONG_BYTES)));
        bystander.endBurst();
        client.send(1, setData("/", "before"));
        client.send(2, new MultiRead(Collections.nCopies(10, getData("/a"))));
        client.send(3, setData("/", "behind"));
        bench.settle();
        assertThat(client.taken()).containsExactly("1:OK");
        assertThat(client.closed).isTrue();
        assertThat(bench.shard.flow().outstanding()).isZero();
    }

    @Test
    void clickHouseGetsAnErrorAndKeepsItsConnectionWhenAMultiReadOutgrowsItsLimit() {
        assertThat(client.error(getData("/keeper/feature_flags"))).isEqualTo(ErrorCode.NO_NODE);
        client.ok(Client.create("/a"));
        bystander.send(setData("/a", "x".repeat(LONG_BYTES)));
        bystander.endBurst();
        client.send(1, setData("/", "before"));
        client.send(2, new MultiRead(Collections.nCopies(10, getData("/a"))));
        client.send(3, new WhoAmI());
        client.send(4, watchData("/"));
        client.send(5, setData("/", "behind"));
        bench.settle();

        List<Client.Frame> frames = client.takenFrames();
        assertThat(frames)
                .map(Client.Frame::toString)
                .containsExactly("1:OK", "2:CONNECTION_LOSS", "3:OK", "4:CONNECTION_LOSS", "5:OK");
        assertThat(frames).map(frame -> frame.header().zxid()).isSorted();
        assertThat(client.closed).isFalse();
        assertThat(bench.shard.flow().outstanding()).isZero();
    }

    @Test
    void aMultiReadThatIsAboveItsLimitFromTheStartFailsAlsoBetweenWrites() {
        ShardBench roomy = new ShardBench(new ShardSettings()
                .mode(ServingMode.ENSEMBLE)
                .multiReadBytesMax(3 * LONG_BYTES)
                .spareDeferredBytes(new SharedPool(20 * LONG_BYTES)));
        Client reader = roomy.connected();
        reader.ok(Client.create("/a"));
        reader.ok(setData("/a", "x".repeat(LONG_BYTES)));
        reader.send(1, setData("/", "before"));
        reader.send(2, new MultiRead(Collections.nCopies(10, getData("/a"))));
        reader.send(3, setData("/", "behind"));
        roomy.settle();

        assertThat(reader.taken()).containsExactly("1:OK", "2:MARSHALLING_ERROR", "3:OK");
    }

    @Test
    void aMultiReadGetsOnlyTheMemoryThatEarlierReadsHaveLeft() {
        client.ok(Client.create("/a"));
        bystander.send(setData("/a", "x".repeat(LONG_BYTES)));
        bystander.endBurst();
        client.send(1, setData("/", "before"));
        for (int xid = 2; xid <= 3; xid++) {
            client.send(xid, new MultiRead(Collections.nCopies(2, getData("/a"))));
        }
        client.send(4, setData("/", "behind"));
        bench.settle();
        assertThat(client.taken()).containsExactly("1:OK", "2:OK");
        assertThat(client.closed).isTrue();
    }

    @Test
    void alternatingSyncsAndReadsAreAllSubmittedAtOnce() {
        for (int i = 0; i < 10; i++) {
            client.send(new Sync(Path.ROOT));
            client.send(getData("/"));
        }
        client.endBurst();
        assertThat(bench.submitted).hasSize(10);
        forceOnce();
        assertThat(client.taken()).hasSize(20);
    }

    @Test
    void aLateSyncGetsOneResponseTogetherWithTheNextWrite() {
        client.send(1, new Sync(Path.ROOT));
        client.send(2, watchData("/"));
        client.send(3, setData("/", "new"));
        client.endBurst();
        Submission sync = bench.submitted.remove(0);
        forceOnce();
        assertThat(client.taken()).containsExactly("1:OK", "2:OK", "NODE_DATA_CHANGED /", "3:OK");
        bench.submitted.add(sync);
        bench.settle();
        assertThat(client.taken()).isEmpty();
        assertThat(bench.shard.flow().outstanding()).isZero();
    }

    @Test
    void aLateSyncGetsNoHigherZxidThanTheNextWrite() {
        client.send(1, new Sync(Path.ROOT));
        client.send(2, setData("/", "new"));
        client.endBurst();
        Submission sync = bench.submitted.remove(0);
        forceOnce();
        bench.connected().ok(setData("/", "newer"));
        bench.submitted.add(sync);
        bench.settle();

        assertThat(client.next().header().zxid())
                .isEqualTo(client.next().header().zxid());
        assertThat(bench.shard.flow().outstanding()).isZero();
    }

    @Test
    void persistentWatchesAreAddedAndRemovedInPipelineOrder() {
        client.send(1, Client.create("/a"));
        client.send(2, new AddWatch(Path.of("/a"), AddWatchMode.PERSISTENT));
        client.send(3, setData("/a", "seen"));
        client.send(4, new RemoveWatches(Path.of("/a"), WatchType.ANY));
        client.send(5, setData("/a", "unseen"));
        forceOnce();
        assertThat(client.taken()).containsExactly("1:OK", "2:OK", "NODE_DATA_CHANGED /a", "3:OK", "4:OK", "5:OK");
    }

    @Test
    void largeReadsAreDeferredUpToTheBudgetAndADisconnectReleasesIt() {
        client.ok(Client.create("/a"));
        client.ok(setData("/a", "x".repeat(30_000)));
        for (int round = 0; round < 3; round++) {
            Client reader = bench.connected();
            for (int i = 0; i < 5; i++) {
                reader.send(setData("/", "next"));
                reader.send(getData("/a"));
            }
            reader.endBurst();
            assertThat(bench.submitted).hasSize(3);
            if (round == 0) {
                reader.disconnect();
            }
            bench.settle();
            assertThat(reader.taken()).hasSize(round == 0 ? 0 : 10);
        }
    }

    @Test
    void writesOvertakeAuthPacketsWhoseResponsesStayInOrderWithoutAZxid() {
        for (int i = 0; i < 5; i++) {
            client.send(2 * i + 1, setData("/", "next"));
            client.send(-4, new Auth(0, "digest", "bob:pw".getBytes(StandardCharsets.UTF_8)));
        }
        forceOnce();
        List<Client.Frame> frames = client.takenFrames();
        assertThat(frames).extracting(frame -> frame.header().xid()).containsExactly(1, -4, 3, -4, 5, -4, 7, -4, 9, -4);
        assertThat(frames)
                .allMatch(
                        frame -> (frame.header().xid() == -4) == (frame.header().zxid() == 0));
        assertThat(bench.shard.flow().outstanding()).isZero();
    }

    @Test
    void noWriteOvertakesAFailedAuthentication() {
        client.send(1, Client.create("/a"));
        client.send(-4, new Auth(0, "unknown", new byte[0]));
        client.send(2, Client.create("/b"));
        bench.settle();
        assertThat(client.taken()).containsExactly("1:OK", "-4:AUTH_FAILED");
        assertThat(bench.tree.find(Path.of("/b"))).isEqualTo(Tree.NONE);
    }

    @Test
    void childListsReserveOnlyTheMemoryThatTheirNamesNeed() {
        client.ok(Client.create("/a"));
        for (int i = 0; i < 600; i++) {
            client.ok(Client.create("/a/" + i));
        }
        for (int i = 0; i < 100; i++) {
            client.send(setData("/", "next"));
            client.send(new GetChildren(Path.of("/a"), false));
        }
        forceOnce();
        assertThat(client.taken()).hasSize(200);
    }

    @Test
    void longWritesDoNotCountAgainstReadsOfOtherZnodes() {
        client.ok(Client.create("/long"));
        for (int i = 0; i < 5; i++) {
            client.send(setData("/long", "x".repeat(LONG_BYTES)));
            client.send(getData("/"));
        }
        forceOnce();
        assertThat(client.taken()).hasSize(10);
    }

    @Test
    void largeResponsesStayIntactBetweenEventsAndSmallResponses() {
        String first = "x".repeat(17_000);
        String second = "x".repeat(16_999) + "y";
        client.ok(Client.create("/a"));
        client.send(setData("/a", first));
        client.send(getData("/a"));
        client.send(watchData("/a"));
        client.send(setData("/a", second));
        client.send(getData("/a"));
        client.send(delete("/a"));
        forceOnce();
        List<Client.Frame> frames = client.takenFrames();
        assertThat(frames).hasSize(7);
        assertThat(List.of(frames.get(1), frames.get(2), frames.get(5)))
                .extracting(DeferredReadsTest::data)
                .containsExactly(first, first, second);
        assertThat(frames.get(3).header().xid()).as("the event").isEqualTo(-1);
    }

    @Test
    void aReadDoesNotWaitForTheFsyncOfTheWriteThatOvertookIt() {
        client.send(1, Client.create("/a"));
        client.endBurst();
        bench.deliver();
        client.send(2, getData("/a"));
        client.send(3, delete("/a"));
        client.endBurst();
        assertThat(bench.submitted).hasSize(1);
        bench.sync();
        bench.publish();
        assertThat(client.taken()).containsExactly("1:OK", "2:OK");
        bench.settle();
        assertThat(client.taken()).containsExactly("3:OK");
    }

    @Test
    void theWatchOfADeferredReadFiresOnlyForLaterWrites() {
        client.send(1, Client.create("/a"));
        client.send(2, setData("/a", "unwatched"));
        client.send(3, watchData("/a"));
        client.send(4, delete("/a"));
        forceOnce();
        assertThat(client.taken()).containsExactly("1:OK", "2:OK", "3:OK", "NODE_DELETED /a", "4:OK");
    }

    @Test
    void theWatchOfADeferredReadWakesTheShardForLaterBatches() {
        Client other = bench.client(bench.addShard()).connect();
        client.send(1, Client.create("/a"));
        client.send(2, watchData("/a"));
        client.send(3, Client.create("/b"));
        forceOnce();
        other.send(delete("/a"));
        other.endBurst();
        bench.deliver();
        assertThat(bench.shard.wakeFilter().matches(bench.sync())).isTrue();
    }

    @Test
    void writesDoNotOvertakeOversizedReadsAndCloseSessionOvertakesNoRead() {
        client.ok(Client.create("/long"));
        client.ok(setData("/long", "x".repeat(LONG_BYTES)));
        assertOnlyTheFirstIsSubmitted(Client.create("/a"), getData("/long"), Client.create("/b"));
        assertOnlyTheFirstIsSubmitted(setData("/a", "x".repeat(LONG_BYTES)), getData("/a"), Client.create("/c"));
        client.ok(new Multi(Collections.nCopies(1_001, Client.create("/e-", 3))));
        assertOnlyTheFirstIsSubmitted(Client.create("/d"), new GetEphemerals(Path.of("/none")), Client.create("/e"));
        MultiRead many = new MultiRead(Collections.nCopies(1_001, getData("/none")));
        assertOnlyTheFirstIsSubmitted(Client.create("/j"), many, Client.create("/k"));
        assertOnlyTheFirstIsSubmitted(Client.create("/g"), getData("/g"), new CloseSession());
    }

    private void assertOnlyTheFirstIsSubmitted(ClientRequest... requests) {
        List.of(requests).forEach(client::send);
        client.endBurst();
        assertThat(bench.submitted).hasSize(1);
        bench.settle();
        assertThat(client.taken()).hasSize(requests.length).allMatch(reply -> reply.endsWith(":OK"));
    }

    @Test
    void responsesThatHaveGrownLargeAreBoundedAndReleaseTheirMemory() {
        client.ok(Client.create("/a"));
        client.ok(Client.create("/steady"));
        client.ok(setData("/steady", "x".repeat(20_000)));
        for (int round = 0; round < 3; round++) {
            Client reader = readWhileItGrows(3, LONG_BYTES);
            assertThat(reader.taken()).hasSize(7);
            assertThat(reader.closed).isFalse();

            Client greedy = readWhileItGrows(50, LONG_BYTES);
            assertThat(bystander.taken()).hasSize(6).allMatch(reply -> reply.endsWith(":OK"));
            assertThat(greedy.takenFrames().stream().filter(frame -> frame.body() instanceof ServerReply.DataReply))
                    .hasSizeBetween(3, 4)
                    .allSatisfy(frame -> assertThat(data(frame)).hasSize(LONG_BYTES));
            assertThat(greedy.closed).isTrue();
            assertThat(bench.shard.flow().outstanding()).isZero();
        }
    }

    @Test
    void manyResponsesThatHaveGrownALittleAreBounded() {
        client.ok(Client.create("/a"));
        Client greedy = readWhileItGrows(200, 10_000);
        assertThat(greedy.taken()).hasSizeBetween(2 * 30, 2 * 34);
        assertThat(greedy.closed).isTrue();
    }

    @Test
    void aClientsPendingWritesCountTowardTheEstimatedSizeOfItsReads() {
        client.ok(Client.create("/a"));
        client.send(setData("/a", "x".repeat(10_000)));
        for (int i = 0; i < 500; i++) {
            client.send(getData("/a"));
        }
        client.send(Client.create("/b"));
        bench.settle();
        assertThat(client.taken()).hasSize(502);
    }

    private Client readWhileItGrows(int reads, int bytes) {
        client.ok(setData("/a", "short"));
        Client reader = bench.connected();
        client.send(setData("/a", "x".repeat(bytes)));
        client.endBurst();
        reader.send(setData("/", "first"));
        for (int i = 0; i < reads; i++) {
            reader.send(getData("/a"));
            reader.send(setData("/", "next"));
        }
        reader.endBurst();
        bystander.send(setData("/", "before"));
        bystander.send(getData("/steady"));
        bystander.send(setData("/", "behind"));
        bench.settle();
        return reader;
    }

    @Test
    void aClientThatStopsReadingIsSentABoundedNumberOfResponses() {
        client.ok(Client.create("/a"));
        client.ok(setData("/a", "x".repeat(16_000)));
        for (int i = 0; i < 100; i++) {
            client.send(setData("/", "next"));
            client.send(getData("/a"));
        }
        client.endBurst();
        client.writable = false;
        bench.settle();
        int sent = client.taken().size();
        assertThat(sent).isBetween(2, 2 * (DeferredReads.CONNECTION_BYTES_MAX / 16_000 + 2));
        client.writable = true;
        bench.shard.onWritable(client.connection);
        bench.settle();
        assertThat(client.taken()).hasSize(200 - sent);
    }

    @Test
    void aDisconnectDropsDeferredReadsAndLeavesNoWatch() {
        client.send(Client.create("/a"));
        client.send(watchData("/a"));
        client.send(Client.create("/b"));
        client.endBurst();
        client.disconnect();
        bench.settle();
        assertThat(bench.shard.flow().outstanding()).isZero();
        assertThat(bench.shard.watches().watchCount()).isZero();
    }

    @Test
    void aReadGetsNoResponseAfterAWriteOfASessionThatHasMoved() {
        client.send(1, Client.create("/a"));
        client.send(2, getData("/"));
        client.send(3, Client.create("/b"));
        client.endBurst();
        List<Submission> late = List.copyOf(bench.submitted);
        bench.submitted.clear();
        Client next = bench.client(bench.addShard());
        next.knock(0, 5000, client.session, client.password).endBurst();
        bench.submitted.addAll(late);
        bench.settle();
        assertThat(client.taken()).isEmpty();
        assertThat(client.closed).isTrue();
        assertThat(bench.shard.flow().outstanding()).isZero();
    }

    private void forceOnce() {
        client.endBurst();
        bench.deliver();
        bench.sync();
        bench.publish();
    }

    private static String data(Client.Frame frame) {
        return new String(((ServerReply.DataReply) frame.body()).data(), StandardCharsets.UTF_8);
    }
}
