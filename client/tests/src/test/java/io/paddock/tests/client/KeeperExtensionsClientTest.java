package io.paddock.tests.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.AccessList;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.Part;
import io.paddock.client.ReadBatch;
import io.paddock.client.ReadBatchResult;
import io.paddock.client.RefusedException;
import io.paddock.client.SessionState;
import io.paddock.client.Transaction;
import io.paddock.client.recipes.TreeCache;
import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.KeeperFeature;
import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The client uses Keeper's extensions where they are announced, and only there. */
@Timeout(120)
@Tag("long")
class KeeperExtensionsClientTest {

    private static TestServer server;

    private final List<OpCode> requests = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start() {
        server = TestServer.start(new TestSetup().set("keeperExtensions", "true"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private ClientBuilder builder(String connectString) {
        return Client.builder(connectString).requestListener((operation, path) -> {
            requests.add(operation);
            return null;
        });
    }

    private void fill(BlockingClient zk, String parent, int children) throws InterruptedException {
        zk.create(NewNode.persistent(parent).withParents());
        Transaction creates = new Transaction();
        creates.create(NewNode.persistent(parent + "/null").data((byte[]) null));
        for (int i = 1; i < children; i++) {
            creates.create(NewNode.persistent(parent + "/" + i).data("v" + i));
        }
        zk.commit(creates);
        requests.clear();
    }

    @Test
    void eachCallIsOneRequestAlsoBelowAChrootAndInAView() throws Exception {
        try (Client client = builder(server.connectString() + "/one").open()) {
            BlockingClient zk = client.namespace("/view").blocking();
            fill(zk, "/p", 3_000);
            Map<String, NodeData> children = zk.getChildrenData("/p");
            assertThat(requests).containsExactly(OpCode.LIST_WITH_DATA);
            assertThat(children).hasSize(3_000).containsEntry("7", zk.getData("/p/7"));
            assertThat(children.get("null").data()).isNull();

            // The connection now speaks Keeper's dialect of multiRead.
            ReadBatch batch = new ReadBatch();
            Part<NodeData> missing = batch.data("/missing");
            Part<List<String>> missingList = batch.children("/missing");
            Part<NodeData> present = batch.data("/p/7");
            ReadBatchResult result = zk.read(batch);
            assertThat(result.refusalOf(missing)).isInstanceOf(RefusedException.NoNode.class);
            assertThat(result.refusalOf(missingList)).isInstanceOf(RefusedException.NoNode.class);
            assertThat(result.of(present).text()).isEqualTo("v7");

            requests.clear();
            zk.deleteRecursive("/p");
            assertThat(requests).containsExactly(OpCode.REMOVE_RECURSIVE);
            assertThatThrownBy(() -> zk.getChildrenData("/p")).isInstanceOf(RefusedException.NoNode.class);
        }
    }

    @Test
    void aLostAtomicDeleteIsRepeated() throws Exception {
        try (Client client = builder(server.connectString()).open()) {
            fill(client.blocking(), "/lost", 3);
            server.breakBeforeNextWrite();
            client.blocking().deleteRecursive("/lost");
            assertThat(requests).containsExactly(OpCode.REMOVE_RECURSIVE, OpCode.REMOVE_RECURSIVE);
            assertThat(client.blocking().exists("/lost")).isEmpty();
        }
    }

    @Test
    void operationsThatExceedOneRequestOrResponseAreSplit() throws Exception {
        try (Client client =
                builder(server.connectString()).replyBytesMax(64 << 10).open()) {
            BlockingClient zk = client.blocking();
            zk.create(NewNode.persistent("/large"));
            for (int i = 0; i < 10_500; i += 500) {
                Transaction creates = new Transaction();
                for (int child = i; child < i + 500; child++) {
                    creates.create(NewNode.persistent("/large/child-" + child));
                }
                zk.commit(creates);
            }
            assertThat(zk.getChildrenData("/large")).hasSize(10_500);
            try (TreeCache cache = TreeCache.follow(client, "/large").ready().get()) {
                assertThat(cache.snapshot().children("/large")).hasSize(10_500);
            }
            zk.deleteRecursive("/large");
            assertThat(zk.exists("/large")).isEmpty();
        }
    }

    @Test
    void permissionsWorkAsWithoutTheExtensions() throws Exception {
        try (Client client = builder(server.connectString()).open()) {
            BlockingClient zk = client.blocking();
            fill(zk, "/acl", 3);
            zk.setAcl("/acl/1", AccessList.empty().anyone(Acl.ADMIN).toList(), Client.ANY_VERSION);
            assertThatThrownBy(() -> zk.getChildrenData("/acl"))
                    .isInstanceOfSatisfying(
                            RefusedException.NoAuth.class,
                            e -> assertThat(e.path()).isEqualTo("/acl/1"));
            try (TreeCache cache = TreeCache.follow(client, "/acl").ready().get()) {
                assertThat(cache.snapshot().children("/acl")).containsExactly("2", "null");
            }
            zk.setAcl("/acl/1", AccessList.empty().anyone(Acl.READ).toList(), Client.ANY_VERSION);
            zk.deleteRecursive("/acl");
            assertThat(zk.exists("/acl")).isEmpty();
        }
    }

    @Test
    void aClientThatMovesToZooKeeperKeepsItsConnectionThere(@TempDir Path directory) throws Exception {
        List<SessionState> states = new CopyOnWriteArrayList<>();
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                List.of(Installation.apache(), Installation.paddock()),
                0,
                setup -> setup.config("keeperExtensions", "true"))) {
            ensemble.start(Duration.ofSeconds(60));
            try (Client client = builder(ensemble.server(2).connectString())
                    .listener(states::add)
                    .open()) {
                BlockingClient zk = client.blocking();
                fill(zk, "/p", 20);
                Map<String, NodeData> atPaddock = zk.getChildrenData("/p");
                assertThat(requests).containsExactly(OpCode.LIST_WITH_DATA);
                // A copy of Keeper's znodes promises nothing.
                zk.create(NewNode.persistent("/keeper/feature_flags")
                        .data(KeeperFeature.flags(true))
                        .withParents());

                client.updateServers(ensemble.server(1).connectString());
                Eventually.eventually(Duration.ofSeconds(60), () -> {
                    assertThat(states).hasSize(3);
                });
                assertThat(zk.getChildrenData("/p")).isEqualTo(atPaddock);
                zk.deleteRecursive("/p");
                assertThat(zk.exists("/p")).isEmpty();
                assertThat(states)
                        .containsExactly(SessionState.CONNECTED, SessionState.CONNECTING, SessionState.CONNECTED);
            }
        }
    }
}
