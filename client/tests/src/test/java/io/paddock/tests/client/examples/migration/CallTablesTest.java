package io.paddock.tests.client.examples.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.AccessList;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.Created;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.Part;
import io.paddock.client.ReadBatch;
import io.paddock.client.Reconfiguration;
import io.paddock.client.RefusedException;
import io.paddock.client.RequestListener;
import io.paddock.client.RetryPolicy;
import io.paddock.client.SessionInfo;
import io.paddock.client.SessionListener;
import io.paddock.client.SessionState;
import io.paddock.client.Transaction;
import io.paddock.client.TransactionRefusedException;
import io.paddock.client.TransactionResult;
import io.paddock.client.Watch;
import io.paddock.client.WatchEvent;
import io.paddock.client.Watcher;
import io.paddock.client.recipes.Codec;
import io.paddock.common.Acl;
import io.paddock.common.CreateMode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.WatchType;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.curator.framework.imps.GzipCompressionProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the Paddock column of the migration guide's tables of calls. {@code CuratorGuideTest} compares the tables with this text. */
@PaddockTest
@Timeout(60)
class CallTablesTest {

    private final String path = "/node";
    private final byte[] data = "one".getBytes(UTF_8);
    private final BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    private final Watcher watcher = events::add;

    private Client client;
    private BlockingClient zk;

    @BeforeEach
    void connect(TestServer server) {
        String servers = server.connectString();
        client = Client.open(servers);
        zk = client.blocking();
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @Test
    void builder(TestServer server) throws Exception {
        String servers = server.connectString();
        Duration timeout = Duration.ofSeconds(20);
        Duration deadline = Duration.ofMinutes(1);
        Duration first = Duration.ofMillis(10);
        Duration longest = Duration.ofSeconds(1);
        Executor executor = Runnable::run;
        List<Acl> acl = AccessList.empty().creator(Acl.ALL).toList();
        BlockingQueue<OpCode> requests = new LinkedBlockingQueue<>();
        RequestListener tracer = (operation, at) -> failure -> requests.add(operation);
        RetryPolicy policy = RetryPolicy.within(deadline).backoff(first, longest);

        ClientBuilder builder = Client.builder(servers);
        builder.sessionTimeout(timeout);
        builder.connectionWait(timeout);
        builder.retry(policy);
        builder.renewSession();
        builder.auth("digest", "user:password");
        builder.defaultAcl(acl);
        builder.followMembers();
        builder.allowReadOnly();
        builder.callbackExecutor(executor);
        builder.requestListener(tracer);
        builder.requestBytesMax(1_000_000);
        builder.replyBytesMax(1_000_000);
        builder.shortLived();
        try (Client client = builder.open()) {
            assertThat(client.blocking().awaitConnected(timeout)).isTrue();
            client.updateServers(servers);
            assertThat(client.session().orElseThrow().timeout()).isEqualTo(timeout);
            client.namespace("/app").blocking().create(NewNode.persistent(path));
            assertThat(requests.take()).isNotNull();
        }
        assertThatThrownBy(() -> zk.getData("/app/node")).isInstanceOf(RefusedException.NoAuth.class);
        zk.addAuth("digest", "user:password");
        assertThat(zk.getData("/app/node").data()).isEmpty();
        assertThat(zk.whoAmI()).anyMatch(identity -> identity.scheme().equals("digest"));
    }

    @Test
    void states(TestServer server) throws Exception {
        BlockingQueue<SessionState> states = new LinkedBlockingQueue<>();
        SessionListener listener = states::add;
        ClientBuilder builder = Client.builder(server.connectString()).renewSession();
        builder.listener(listener);
        try (Client client = builder.open()) {
            assertThat(states.take()).isEqualTo(SessionState.CONNECTED);
            server.breakConnections();
            assertThat(List.of(states.take(), states.take()))
                    .containsExactly(SessionState.CONNECTING, SessionState.CONNECTED);
            assertThat(client.state().isConnected()).isTrue();
            server.expire(client.session().orElseThrow().id());
            assertThat(List.of(states.take(), states.take(), states.take(), states.take()))
                    .containsExactly(
                            SessionState.CONNECTING,
                            SessionState.EXPIRED,
                            SessionState.CONNECTING,
                            SessionState.CONNECTED);
            assertThat(client.isEnded()).isFalse();
            assertThat(states).doesNotContain(SessionState.CONNECTED_READ_ONLY, SessionState.AUTH_FAILED);
            client.removeListener(listener);
            client.addListener(listener);
        }
        assertThat(states.take()).isEqualTo(SessionState.CLOSED);
    }

    @Test
    void resumeASession(TestServer server) throws Exception {
        client.connected().get();
        SessionInfo session = client.session().orElseThrow();
        zk.create(NewNode.ephemeral(path));
        client.abandon().get();
        ClientBuilder builder = Client.builder(server.connectString());
        try (Client next = builder.resume(session).open()) {
            BlockingClient zk = next.blocking();
            assertThat(zk.getEphemerals("/")).containsExactly(path);
        }
    }

    @Test
    void create() throws Exception {
        CreateMode mode = CreateMode.EPHEMERAL;
        Duration ttl = Duration.ofHours(1);
        List<Acl> acl = Acl.OPEN;
        for (NewNode node : List.of(
                NewNode.of(path, mode), NewNode.ephemeral(path), NewNode.container(path), NewNode.ttl(path, ttl))) {
            assertThat(zk.create(node).stat().version()).isZero();
            assertThat(zk.create(node.acl(acl).at("/other")).path()).isEqualTo("/other");
            zk.delete(path, Client.ANY_VERSION);
            zk.delete("/other", Client.ANY_VERSION);
        }
        assertThat(zk.create(NewNode.persistent(path).data(data)).path()).isEqualTo(path);
        assertThat(zk.createOrSet(NewNode.container(path).withContainerParents())
                        .version())
                .isEqualTo(1);

        NewNode node = NewNode.persistent("/a/b/job-");
        zk.create(node.withParents());
        zk.deleteRecursive("/a");
        zk.create(node.withContainerParents());
        assertThat(zk.create(node.sequential()).name()).matches("job-\\d{10}");
        assertThat(zk.create(node.protectedSequential()).name()).matches("_c_.*-job-\\d{10}");
        assertThat(zk.createOrSet(node).version()).isEqualTo(1);
    }

    @Test
    void createAPathUnlessItExists() throws Exception {
        String path = "/a/b";
        for (int round = 0; round < 2; round++) {
            try {
                zk.create(NewNode.persistent(path).withParents());
            } catch (RefusedException.NodeExists e) {
                System.out.println(e.path() + " exists already");
            }
        }
        assertThat(zk.exists(path).orElseThrow().version()).isZero();
    }

    @Test
    void readWriteAndDelete() throws Exception {
        zk.create(NewNode.persistent(path + "/child").withParents());
        int version = zk.setData(path, data, Client.ANY_VERSION).version();
        version = zk.setData(path, data, version).version();
        zk.sync(path);
        assertThat(zk.getData(path).data()).isEqualTo(data);
        assertThat(zk.getData(path).text()).isEqualTo("one");
        assertThat(zk.getData(path).stat().version()).isEqualTo(version);
        assertThat(zk.update(path, old -> data).version()).isEqualTo(version + 1);
        assertThat(client.getData(path)
                        .thenAccept(result -> assertThat(result.data()).isEqualTo(data))
                        .get())
                .isNull();
        assertThat(zk.getChildren(path).names()).containsExactly("child");
        assertThat(zk.getChildren(path).names().stream().sorted().toList()).containsExactly("child");
        assertThat(zk.getChildren(path).stat().numChildren()).isEqualTo(1);
        assertThat(zk.getChildrenData(path)).containsOnlyKeys("child");
        assertThat(zk.getAllChildrenNumber(path)).isEqualTo(1);
        List<Acl> acl = zk.getAcl(path).acl();
        int aclVersion = 0;
        assertThat(zk.setAcl(path, acl, aclVersion).aversion()).isEqualTo(1);

        zk.deleteRecursive(path);
        version = zk.create(NewNode.persistent(path)).stat().version();
        zk.delete(path, version);
        zk.create(NewNode.persistent(path));
        zk.deleteGuaranteed(path, version);
        assertThat(zk.exists(path)).isEmpty();
    }

    @Test
    void transactions() throws Exception {
        NewNode node = NewNode.persistent(path);
        int version = 0;
        Transaction transaction = new Transaction();
        Part<Created> part = transaction.create(node);
        transaction.check(path, version);
        transaction.setData(path, data, version);
        version++;
        transaction.delete(path, version);
        TransactionResult result = zk.commit(transaction);
        assertThat(result.of(part).path()).isEqualTo(path);

        ReadBatch batch = new ReadBatch();
        Part<NodeData> missing = batch.data(path);
        assertThat(zk.read(batch).refusalOf(missing)).isInstanceOf(RefusedException.NoNode.class);
        zk.create(node);
        assertThatThrownBy(() -> zk.commit(transaction)).isInstanceOf(TransactionRefusedException.class);
    }

    @Test
    void watches() throws Exception {
        zk.exists(path, watcher);
        zk.create(NewNode.persistent(path));
        assertThat(events.take().kind()).isEqualTo(WatchEvent.Kind.CREATED);

        WatchType type = WatchType.ANY;
        zk.getData(path, watcher);
        zk.removeWatches(path, type);
        assertThat(events.take().kind()).isEqualTo(WatchEvent.Kind.WATCH_ENDED);
        zk.getChildren(path, watcher);
        zk.forgetWatches(path, type);
        assertThat(events.take().kind()).isEqualTo(WatchEvent.Kind.WATCH_ENDED);
        zk.getChildren(path, watcher);
        client.forgetWatcher(path, watcher);

        AddWatchMode mode = AddWatchMode.PERSISTENT_RECURSIVE;
        Watch watch = zk.addWatch(path, mode, watcher);
        zk.create(NewNode.persistent(path + "/child"));
        assertThat(events.take().kind()).isEqualTo(WatchEvent.Kind.CREATED);
        watch.remove().get();
        assertThat(events.take().kind()).isEqualTo(WatchEvent.Kind.WATCH_ENDED);
    }

    @Test
    void aStandaloneServerHasNoMembersAndRefusesToChangeThem() throws Exception {
        assertThat(zk.getConfig().text()).isEmpty();
        assertThat(zk.getConfig(watcher).text()).isEmpty();
        List<String> joining = List.of();
        List<String> leaving = List.of("3");
        List<String> members = List.of("server.1=127.0.0.1:1:2");
        long version = 1;
        for (Reconfiguration change :
                List.of(Reconfiguration.incremental(joining, leaving), Reconfiguration.replacing(members))) {
            assertThatThrownBy(() -> zk.reconfig(change)).isInstanceOf(RefusedException.class);
            assertThatThrownBy(() -> zk.reconfig(change.ifVersion(version))).isInstanceOf(RefusedException.class);
        }
    }

    @Test
    void exceptions(TestServer server) throws Exception {
        zk.create(NewNode.persistent(path + "/child").withParents());
        assertThatThrownBy(() -> zk.delete(path, 0)).isInstanceOf(RefusedException.NotEmpty.class);
        assertThatThrownBy(() -> zk.setData(path, data, 7)).isInstanceOf(RefusedException.BadVersion.class);
        server.breakBeforeNextAnswer();
        assertThatThrownBy(() -> zk.setData(path, data, 0))
                .isInstanceOfSatisfying(
                        MayHaveHappenedException.class,
                        e -> assertThat(e.error()).hasToString("CONNECTION_LOSS"));
        client.close();
        assertThatThrownBy(() -> zk.getData(path)).isInstanceOf(DidNotHappenException.class);
    }

    @Test
    void paths() {
        String parent = "/jobs";
        String name = "job-0000000007";
        String path = Path.of(parent).child(name).toString();
        assertThat(path).isEqualTo("/jobs/job-0000000007");
        assertThat(Path.of(path).isValid()).isTrue();
        assertThat(Path.of(path).parent().toString()).isEqualTo(parent);
        assertThat(path.substring(path.lastIndexOf('/') + 1)).isEqualTo(name);
        assertThat(path.substring(1).split("/", -1)).containsExactly("jobs", name);
        assertThat(path.substring(path.length() - 10)).isEqualTo("0000000007");
    }

    @Test
    void theGzipCodecReadsAndWritesCuratorsCompression() throws Exception {
        Codec<byte[]> gzip = Codec.of(
                plain -> {
                    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
                    try (OutputStream out = new GZIPOutputStream(compressed)) {
                        out.write(plain);
                    }
                    return compressed.toByteArray();
                },
                compressed -> {
                    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
                        return in.readAllBytes();
                    }
                });
        GzipCompressionProvider curator = new GzipCompressionProvider();
        assertThat(gzip.decode(curator.compress(path, data))).isEqualTo(data);
        assertThat(curator.decompress(path, gzip.encode(data))).isEqualTo(data);
    }
}
