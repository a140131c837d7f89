package io.paddock.tests.client;

import static io.paddock.testsupport.Eventually.eventually;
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
import io.paddock.client.Part;
import io.paddock.client.RefusedException;
import io.paddock.client.SessionInfo;
import io.paddock.client.Transaction;
import io.paddock.client.TransactionRefusedException;
import io.paddock.client.TransactionResult;
import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.Stat;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.network.FaultyProxy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes whose requests or responses are lost with the connection to a server process. */
@Timeout(120)
@Tag("long")
class LostWritesTest {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final byte[] DATA = {1};
    private static final List<Acl> CREATOR = AccessList.empty().creator(Acl.ALL).toList();

    @TempDir
    private static Path directory;

    private static ServerProcess server;

    private final Events events = new Events();
    private final List<Client> clients = new ArrayList<>();
    private FaultyProxy proxy;
    private BlockingClient observer;
    private String base;

    @BeforeAll
    static void startServer() throws IOException {
        server = ServerSetup.of(Installation.paddock(), directory.resolve("paddock"))
                .config("keeperExtensions", "true")
                .start();
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    @BeforeEach
    void startProxy() throws Exception {
        proxy = new FaultyProxy(server.port());
        observer = open(Client.builder(server.connectString())).blocking();
        base = observer.create(NewNode.persistent("/lost").sequential()).path();
    }

    @AfterEach
    void closeAll() throws IOException {
        proxy.heal();
        clients.forEach(Client::close);
        proxy.close();
    }

    /** With a session timeout so long that no ping is among the first requests. */
    private ClientBuilder throughProxy() {
        return Client.builder(proxy.connectString()).sessionTimeout(Duration.ofSeconds(40));
    }

    private Client open(ClientBuilder builder) throws InterruptedException {
        Client client = builder.open();
        clients.add(client);
        assertThat(client.blocking().awaitConnected(SOON)).isTrue();
        return client;
    }

    private void loseNext(boolean executed) {
        if (executed) {
            proxy.cutAfterRequest(1);
        } else {
            proxy.cutBeforeRequest(1);
        }
    }

    /** The proxy has taken that many more requests when this returns, and passes none of them on. */
    private void swallowRequests(int count, Runnable send) {
        int expected = proxy.requests() + count;
        proxy.swallowPresent();
        send.run();
        eventually(SOON, () -> assertThat(proxy.requests()).isGreaterThanOrEqualTo(expected));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyKindOfWriteHappensOnceAndGetsItsRealResult(boolean executed) throws Exception {
        BlockingClient zk = open(throughProxy()).blocking();

        loseNext(executed);
        Created created = zk.create(NewNode.ephemeral(base + "/n-").sequential());
        assertThat(observer.getChildren(base).names()).containsExactly(created.name());
        assertThat(observer.exists(created.path())).contains(created.stat());

        loseNext(executed);
        Stat written = zk.setData(base, DATA, 0);
        assertThat(observer.exists(base)).contains(written);

        loseNext(executed);
        assertThat(zk.setAcl(base, Acl.OPEN, 0).aversion()).isOne();

        loseNext(executed);
        assertThatThrownBy(() -> zk.setData(base, DATA, 0)).isInstanceOf(RefusedException.BadVersion.class);

        Transaction swap = new Transaction();
        swap.delete(created.path(), 0);
        Part<Created> next = swap.create(NewNode.persistent(base + "/next"));
        loseNext(executed);
        TransactionResult swapped = zk.commit(swap);
        assertThat(observer.exists(base + "/next")).contains(swapped.of(next).stat());
        assertThat(swapped.zxid()).isEqualTo(swapped.of(next).stat().czxid());

        loseNext(executed);
        assertThatThrownBy(() -> zk.commit(swap)).isInstanceOf(TransactionRefusedException.class);

        loseNext(executed);
        zk.delete(base + "/next", 0);
        assertThat(proxy.accepted()).isEqualTo(8);
    }

    @Test
    void aResultAboveTheReplyLimitFailsOnlyItsWriteAndKeepsTheNewConnection() throws Exception {
        BlockingClient zk = open(throughProxy().replyBytesMax(1_000)).blocking();

        loseNext(true);
        assertThatThrownBy(() -> zk.create(NewNode.persistent(base + "/" + "n".repeat(1_000))))
                .isInstanceOf(MayHaveHappenedException.class);

        assertThat(zk.exists(base).orElseThrow().numChildren()).isOne();
        assertThat(proxy.accepted()).isEqualTo(2);
    }

    @Test
    void aRecursiveDeleteGetsItsResultWithoutAnotherRequest() throws Exception {
        BlockingClient zk = open(throughProxy()).blocking();
        zk.create(NewNode.persistent(base + "/a/b").withParents());
        zk.getChildrenData(base); // The client now knows the server's features.
        int before = proxy.requests();

        loseNext(true);
        zk.deleteRecursive(base);

        assertThat(observer.exists(base)).isEmpty();
        assertThat(proxy.requests() - before)
                .as("the delete, the connect request and the question")
                .isEqualTo(3);
    }

    @Test
    void lostWritesPrecedeNewWritesEvenIfTheOutcomeQueriesAreLost() throws Exception {
        Client client = open(throughProxy().listener(events));
        events.await("CONNECTED");
        List<CompletableFuture<Stat>> writes = new ArrayList<>();
        Runnable fiveWrites = () -> {
            for (int i = 0; i < 5; i++) {
                writes.add(client.setData(base, DATA, writes.size()));
            }
        };
        proxy.swallowReplies();
        fiveWrites.run();
        eventually(SOON, () -> assertThat(observer.getData(base).version()).isEqualTo(5));
        swallowRequests(5, fiveWrites);
        proxy.refuse(true);
        proxy.cut();
        events.await("CONNECTING");
        fiveWrites.run();

        proxy.heal();
        proxy.cutAfterRequest(8);

        for (int i = 0; i < 15; i++) {
            assertThat(writes.get(i).get().version()).isEqualTo(i + 1);
        }
        assertThat(proxy.hasActed()).isTrue();
    }

    @Test
    void theEventOfALostWriteArrivesBeforeItsResult() throws Exception {
        Client client = open(throughProxy());
        client.getData(base, events).get();
        proxy.refuse(true);
        loseNext(true);
        CompletableFuture<Void> noted = client.setData(base, DATA, 0).thenRun(() -> events.note("result"));
        proxy.refuse(false);
        noted.get();
        assertThat(events.next(2).get(1)).isEqualTo("result");
    }

    /** With the later credentials, the first create would succeed and belong to them. */
    @Test
    void aWriteIsNotSentAgainWithLaterCredentials() throws Exception {
        Client client = open(throughProxy());
        List<CompletableFuture<?>> calls = new ArrayList<>();
        swallowRequests(3, () -> {
            calls.add(client.create(NewNode.persistent(base + "/before").acl(CREATOR)));
            calls.add(client.addAuth("digest", "ann:secret".getBytes(StandardCharsets.UTF_8)));
            calls.add(client.create(NewNode.persistent(base + "/after").acl(CREATOR)));
        });
        proxy.cut();

        assertThatThrownBy(calls.get(0)::get).hasCauseInstanceOf(DidNotHappenException.class);
        calls.get(2).get();
        assertThat(observer.getChildren(base).names()).containsExactly("after");
    }

    @Test
    void aWriteThatClosesEveryConnectionIsSentThreeTimes() throws Exception {
        BlockingClient zk = open(throughProxy().requestBytesMax(4 << 20)).blocking();
        assertThatThrownBy(() -> zk.setData(base, new byte[2 << 20], 0))
                .isInstanceOf(DidNotHappenException.class)
                .hasMessageContaining("jute.maxbuffer");
        assertThat(zk.setData(base, DATA, 0).version()).isOne();
        assertThat(proxy.accepted()).isEqualTo(4);
    }

    @Test
    void aCancelledWriteIsNotSentAgain() throws Exception {
        Client client = open(throughProxy());
        List<CompletableFuture<?>> calls = new ArrayList<>();
        swallowRequests(1, () -> calls.add(client.setData(base, DATA, 0)));
        calls.get(0).cancel(false);
        proxy.cut();

        assertThat(client.setData(base, DATA, 0).get().version()).isOne();
    }

    @Test
    void theOutcomeIsUnknownIfNoConnectionComesUpInTime() throws Exception {
        Client client = open(throughProxy().connectionWait(Duration.ofMillis(300)));
        proxy.refuse(true);
        loseNext(true);
        assertThatThrownBy(() -> client.blocking().setData(base, DATA, 0))
                .isInstanceOf(MayHaveHappenedException.class)
                .hasMessageContaining("no connection came up within 300 ms");
    }

    @Test
    void theOutcomeIsUnknownIfTheSessionEndsAndNothingIsSentInTheNextOne() throws Exception {
        Client client = open(throughProxy().renewSession().listener(events));
        SessionInfo session = client.session().orElseThrow();
        events.await("CONNECTED");
        proxy.refuse(true);
        loseNext(false);
        CompletableFuture<Stat> write = client.setData(base, DATA, 0);
        events.await("CONNECTING");
        open(Client.builder(server.connectString()).resume(session)).close();
        proxy.refuse(false);

        assertThatThrownBy(() -> client.blocking().await(write))
                .isInstanceOfSatisfying(
                        MayHaveHappenedException.class,
                        e -> assertThat(e.error()).isEqualTo(ErrorCode.SESSION_EXPIRED));
        events.await("CONNECTED");
        loseNext(true);
        assertThat(client.setData(base, DATA, 0).get().version()).isOne();
    }

    @Test
    void aKilledServerFindsTheResultInItsLog() throws Exception {
        Client client = open(throughProxy());
        proxy.refuse(true);
        loseNext(true);
        CompletableFuture<Stat> write = client.setData(base, DATA, 0);
        Stat written = eventually(SOON, () -> {
            Stat stat = observer.getData(base).stat();
            assertThat(stat.version()).isOne();
            return stat;
        });
        server.kill();
        server.start();
        proxy.refuse(false);

        assertThat(write.get()).isEqualTo(written);
    }

    @Test
    void aClientThatHasTakenOverASessionDoesNotTrackItsWrites() throws Exception {
        Client creator = open(throughProxy());
        SessionInfo session = creator.session().orElseThrow();
        creator.abandon().get();
        requireUnknownAtOnce(throughProxy().resume(session));
    }

    @Test
    void aClientCanTurnTrackingOff() throws Exception {
        requireUnknownAtOnce(throughProxy().trackWrites(false));
    }

    @Test
    void aServerCanTurnTrackingOff() throws Exception {
        requireUnknownAtOnce(ServerSetup.of(Installation.paddock(), directory.resolve("off"))
                .property("paddock.keepConnections", "false"));
    }

    @Test
    void nothingChangesWithZooKeeper() throws Exception {
        requireUnknownAtOnce(ServerSetup.of(Installation.apache(), directory.resolve("apache")));
    }

    private void requireUnknownAtOnce(ServerSetup setup) throws Exception {
        try (ServerProcess other = setup.start()) {
            proxy.close();
            proxy = new FaultyProxy(other.port());
            requireUnknownAtOnce(throughProxy());
        }
    }

    /** The write fails before any reconnect. The session then continues without a further request. */
    private void requireUnknownAtOnce(ClientBuilder builder) throws Exception {
        try (Client client = open(builder)) {
            long session = client.session().orElseThrow().id();
            int before = proxy.requests();
            proxy.refuse(true);
            loseNext(true);
            assertThatThrownBy(() -> client.blocking().create(NewNode.ephemeral("/unknown")))
                    .isInstanceOfSatisfying(
                            MayHaveHappenedException.class,
                            e -> assertThat(e.error()).isEqualTo(ErrorCode.CONNECTION_LOSS))
                    .hasMessageNotContaining("no connection came up");
            proxy.refuse(false);
            assertThat(client.blocking().getData("/unknown").stat().ephemeralOwner())
                    .isEqualTo(session);
            assertThat(proxy.requests() - before)
                    .as("the create, the connect request and the read")
                    .isEqualTo(3);
        }
    }
}
