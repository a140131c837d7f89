package io.paddock.cluster.versions;

import static io.paddock.cluster.versions.EveryWrite.multi;
import static io.paddock.cluster.versions.Versions.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.paddock.client.Client;
import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction;
import io.paddock.client.recipes.Queue;
import io.paddock.cluster.Contents;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.MultiResult;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Reply;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.Requests.Part;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One test for each rule of decision 0039. Most need only two of the three servers. */
@Tag("long")
class VersionTrapsTest {

    private static final long FOLLOWER = 1;
    private static final long LEADER = 3;

    private final Installation paddock = Installation.paddock();

    @TempDir
    private Path directory;

    private TestEnsemble ensemble;

    @AfterEach
    void killServers() throws IOException {
        if (ensemble != null) {
            ensemble.close();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    void zooKeeperAppliesAllOfAMultiWithACreate2(Installation zooKeeper) throws Exception {
        startPair(zooKeeper, paddock);
        assertThat(create2InMulti(LEADER, "/a")).isEqualTo(OpCode.CREATE2);
        assertThat(create2InMulti(FOLLOWER, "/b")).isEqualTo(OpCode.CREATE);
        try (Client client = Client.open(ensemble.server(FOLLOWER).connectString())) {
            Transaction transaction = new Transaction();
            io.paddock.client.Part<Created> create = transaction.create(NewNode.persistent("/c"));
            io.paddock.client.Part<Created> ephemeral =
                    transaction.create(NewNode.ephemeral("/e-").sequential().data("abc"));
            var result = client.blocking().commit(transaction);
            for (Created created : List.of(result.of(create), result.of(ephemeral))) {
                assertThat(client.blocking().exists(created.path())).hasValue(created.stat());
            }
            client.blocking().delete(result.of(ephemeral).path(), 0);
        }
        Contents.expectRunningEqual(ensemble, List.of("/a/rest", "/b/rest", "/c"));
    }

    @Test
    void aZooKeeperFollowerRespondsWithTheStatIfTheOperatorAllowsCreate2() throws Exception {
        ensemble = TestEnsemble.of(directory, List.of(Installation.apache(), paddock, paddock), 0, setup -> {
            Versions.configure(setup);
            setup.property("paddock.keepCreate2InMulti", "true");
        });
        startPair();
        assertThat(create2InMulti(FOLLOWER, "/a")).isEqualTo(OpCode.CREATE2);
    }

    @Test
    void aQueueDeliversItemsThroughAZooKeeperFollower() throws Exception {
        startPair(Installation.apache(), paddock);
        try (Client client = Client.open(ensemble.server(FOLLOWER).connectString())) {
            Queue queue = new Queue(client, "/queue");
            queue.put(new byte[] {7}).get();
            Queue.Item item = queue.take().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertThat(item.data()).containsExactly(7);
            item.release().get(); // Only the claim's session can release it.
            queue.take().get(LIMIT.toSeconds(), TimeUnit.SECONDS).done().get();
            assertThat(queue.size().get()).isZero();
        }
    }

    /** Returns the type of the create2's result. */
    private OpCode create2InMulti(long sid, String path) throws IOException {
        try (RawClient client = session(sid)) {
            List<MultiResult> results = multi(
                    client,
                    new Part(Op.CREATE2, Requests.create(path, null, 0)),
                    new Part(Op.CREATE, Requests.create(path + "/rest", null, 0)));
            assertThat(results).extracting(MultiResult::err).containsExactly(0, 0);
            return results.get(0).op();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    void requestsThatOnlyZooKeeperForwardsStopNoServer(Installation zooKeeper) throws Exception {
        startPair(zooKeeper, paddock);
        for (int type : List.of(Op.CHECK, Op.DELETE_CONTAINER)) {
            try (RawClient sender = session(FOLLOWER);
                    RawClient other = session(FOLLOWER)) {
                sender.send(type, Requests.pathAndNumber("/", -1));
                sender.send(Op.PING, Requests.EMPTY);
                sender.receive(); // Depending on the version: an error, only the ping's response, or the end of the
                // connection.
                other.ok(Op.CREATE, Requests.create("/after" + type, null, 0));
            }
        }
        Contents.expectRunningEqual(ensemble, List.of("/after" + Op.CHECK, "/after" + Op.DELETE_CONTAINER));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    void aZooKeeperFollowerAnswersWritesThatFollowASync(Installation zooKeeper) throws Exception {
        // The Paddock follower acknowledges several proposals at once, so the leader commits them together.
        ensemble = TestEnsemble.of(directory, List.of(paddock, zooKeeper, paddock), 0, Versions::configure);
        ensemble.startLedByTheThird(LIMIT);
        int pairs = 200;
        try (RawClient client = session(2)) {
            for (int i = 0; i < pairs; i++) {
                client.send(Op.SET_DATA, Requests.setData("/", null, i));
                client.send(Op.SYNC, Requests.path("/"));
            }
            for (int xid = 1; xid <= 2 * pairs; xid++) {
                assertThat(client.receiveReply())
                        .extracting(Reply::xid, Reply::err)
                        .containsExactly(xid, 0);
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    void aMalformedWriteGetsItsErrorUnderAZooKeeperLeader(Installation zooKeeper) throws Exception {
        startPair(paddock, zooKeeper);
        try (RawClient client = session(FOLLOWER)) {
            for (int type : List.of(Op.RECONFIG, Op.CREATE, Op.MULTI)) {
                assertThat(client.call(type, Requests.EMPTY).err()).isEqualTo(ErrorCode.MARSHALLING_ERROR.code());
            }
            client.ok(Op.CREATE, Requests.create("/after", null, 0));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    void zooKeeperSynchronizesWhileProposalsAreOutstanding(Installation zooKeeper) throws Exception {
        ensemble = TestEnsemble.of(directory, List.of(paddock, zooKeeper, paddock), 0, Versions::configure);
        startPair();
        AtomicBoolean joined = new AtomicBoolean();
        FutureTask<Void> load = new FutureTask<>(() -> writeUntil(joined));
        new Thread(load, "load").start();
        try {
            ensemble.start(LIMIT);
        } finally {
            joined.set(true);
        }
        load.get();
        assertThat(ensemble.server(2).log().lines()).noneMatch(line -> line.contains("NullPointerException"));
        Contents.expectRunningEqual(ensemble, List.of());
    }

    /** Sends the next write before it reads a response, so that the leader nearly always has a proposal outstanding. */
    private Void writeUntil(AtomicBoolean done) throws IOException {
        try (RawClient client = session(LEADER)) {
            int inFlight = 8;
            for (int sent = 1; !done.get(); sent++) {
                client.send(Op.SET_DATA, Requests.setData("/zookeeper/quota", new byte[1], -1));
                if (sent >= inFlight) {
                    assertThat(client.receiveReply().err()).isZero();
                }
            }
            client.send(Op.CLOSE_SESSION, Requests.EMPTY);
            while (client.receive() != null) {} // The trees are compared after the last write.
        }
        return null;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    void treesThatNoDigestHasComparedBecomeEqual(Installation zooKeeper) throws Exception {
        assumeFalse(zooKeeper.hasDigests(), "needs a ZooKeeper version that writes no digests");
        startPair(zooKeeper, zooKeeper);
        try (RawClient client = session(FOLLOWER)) {
            client.ok(Op.CREATE, Requests.create("/differs", null, 0));
        }
        for (long sid : List.of(LEADER, FOLLOWER)) {
            ensemble.server(sid).stop();
            ensemble.replace(sid, paddock);
        }
        DataFiles.of(ensemble, FOLLOWER).shiftTimeOf("/differs");
        startPair();
        try (RawClient client = session(FOLLOWER)) {
            client.ok(Op.CREATE, Requests.create("/after", null, 0));
        }
        assertThat(ensemble.running()).containsExactly(FOLLOWER, LEADER);
        Contents.expectRunningEqual(ensemble, List.of("/differs", "/after"));
    }

    private void startPair(Installation follower, Installation leader) throws IOException {
        ensemble = TestEnsemble.of(directory, List.of(follower, leader, leader), 0, Versions::configure);
        startPair();
    }

    private void startPair() throws IOException {
        ensemble.server(FOLLOWER).begin();
        ensemble.server(LEADER).begin();
        ensemble.awaitServing(LIMIT);
        assertThat(ensemble.mode(LEADER)).isEqualTo("leader");
    }

    private RawClient session(long sid) throws IOException {
        return RawClient.session(ensemble.server(sid).port());
    }
}
