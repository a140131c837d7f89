package io.paddock.tests.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.AccessList;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.Created;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.Part;
import io.paddock.client.ReadBatch;
import io.paddock.client.ReadBatchResult;
import io.paddock.client.RefusedException;
import io.paddock.client.RetryPolicy;
import io.paddock.client.Transaction;
import io.paddock.client.TransactionRefusedException;
import io.paddock.client.WatchEvent;
import io.paddock.client.Watcher;
import io.paddock.client.recipes.Counter;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.TreeCache;
import io.paddock.common.Acl;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.testsupport.network.FaultyProxy;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The calls that take several requests, and namespaces, with both servers. */
@Tag("long")
class EverydayCallsTest extends ClientSuite {

    private final String base = "/" + UUID.randomUUID();
    private BlockingClient zk;

    @BeforeEach
    void connect() {
        zk = client();
    }

    @Test
    void parentsGetTheDefaultAclAndIncludeTheChroot() throws Exception {
        List<Acl> acl = AccessList.empty().anyone(Acl.ALL & ~Acl.ADMIN).toList();
        BlockingClient rooted = opened(
                        Client.builder(server.connectString() + base).defaultAcl(acl))
                .blocking();
        assertThat(rooted.create(NewNode.persistent("/a/b/c").acl(Acl.OPEN).withParents())
                        .path())
                .isEqualTo("/a/b/c");
        assertThat(zk.getAcl(base + "/a/b").acl()).isEqualTo(acl);
        assertThat(zk.getAcl(base + "/a/b/c").acl()).isEqualTo(Acl.OPEN);
        assertThatThrownBy(() -> rooted.create(NewNode.persistent("/a/b/c").withParents()))
                .isInstanceOf(RefusedException.NodeExists.class);

        BlockingClient unreachable =
                opened(Client.builder(server.connectString() + base + "/x/y")).blocking();
        assertThatThrownBy(() -> unreachable.create(NewNode.persistent("/a").withParents()))
                .isInstanceOf(RefusedException.NoNode.class);
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> new Transaction().create(NewNode.persistent("/a").withParents()));
    }

    @Test
    void concurrentWritersLoseNoUpdate() throws Exception {
        NewNode node = NewNode.persistent(base + "/n").data("").withParents();
        var first = zk.async().createOrSet(node);
        var second = zk.async().createOrSet(node);
        CompletableFuture.allOf(first, second).get();
        assertThat(zk.getData(node.path()).version()).isEqualTo(1);
        List<CompletableFuture<NodeData>> updates = IntStream.range(0, 5)
                .mapToObj(i -> zk.async().update(node.path(), old -> bytes(old.text() + "é")))
                .toList();
        assertThat(updates.stream().map(update -> update.join().text()))
                .containsExactlyInAnyOrder("é", "éé", "ééé", "éééé", "ééééé");
        assertThatThrownBy(() -> zk.update(node.path(), old -> bytes("" + Integer.parseInt(old.text()))))
                .isInstanceOf(NumberFormatException.class);
        assertThatThrownBy(() -> zk.deleteGuaranteed(node.path(), 0)).isInstanceOf(RefusedException.BadVersion.class);
    }

    @Test
    void aSmallSubtreeIsDeletedWholeOrNotAtAll() throws Exception {
        zk.create(NewNode.persistent(base + "/a/leaf").withParents());
        zk.create(NewNode.persistent(base + "/b/leaf").withParents());
        zk.setAcl(base + "/b", AccessList.empty().anyone(Acl.ALL & ~Acl.DELETE).toList(), Client.ANY_VERSION);
        assertThatThrownBy(() -> zk.deleteRecursive(base)).isInstanceOf(RefusedException.class);
        assertThat(zk.getAllChildrenNumber(base)).isEqualTo(4);

        zk.setAcl(base + "/b", Acl.OPEN, Client.ANY_VERSION);
        zk.deleteRecursive(base);
        assertThat(zk.exists(base)).isEmpty();
        zk.deleteRecursive(base);
        for (String permanent : List.of("/", "/zookeeper", "/zookeeper/quota")) {
            assertThatThrownBy(() -> zk.deleteRecursive(permanent)).isInstanceOf(DidNotHappenException.class);
            assertThatThrownBy(() -> zk.async().namespace(permanent).blocking().deleteRecursive("/"))
                    .isInstanceOf(DidNotHappenException.class);
        }
        BlockingClient rooted =
                opened(Client.builder(server.connectString() + "/zookeeper")).blocking();
        assertThatThrownBy(() -> rooted.deleteRecursive("/")).isInstanceOf(DidNotHappenException.class);
    }

    @Test
    void aPartlyDeletedSubtreeIsReportedAsSuch() throws Exception {
        zk.create(NewNode.persistent(base + "/big/tree").withParents());
        Transaction fill = new Transaction();
        IntStream.range(0, 2_500).forEach(i -> fill.create(NewNode.persistent(base + "/big/tree/" + i)));
        zk.commit(fill);
        zk.setAcl(base, AccessList.empty().anyone(Acl.ALL & ~Acl.DELETE).toList(), Client.ANY_VERSION);
        assertThatThrownBy(() -> zk.deleteRecursive(base + "/big"))
                .isInstanceOf(MayHaveHappenedException.class)
                .hasCauseInstanceOf(RefusedException.class);
        zk.setAcl(base, Acl.OPEN, Client.ANY_VERSION);
        zk.deleteRecursive(base);
        assertThat(zk.exists(base)).isEmpty();
    }

    @Test
    void callsThatRetrySurviveACutAtEveryRequest() throws Exception {
        try (FaultyProxy proxy = new FaultyProxy(server.port())) {
            for (int step = 1; proxy.hasActed(); step++) {
                try (Client client = Client.builder(proxy.connectString())
                        .retry(RetryPolicy.within(SOON))
                        .open()) {
                    BlockingClient failing = client.blocking();
                    failing.sync("/");
                    proxy.cutAfterRequest(step);
                    Created created = failing.create(NewNode.persistent(base + "/n-")
                            .protectedSequential()
                            .withParents());
                    assertThat(failing.getChildren(base).names()).containsExactly(created.name());
                    failing.deleteGuaranteed(created.path(), 0);
                    assertThat(zk.exists(created.path())).isEmpty();
                    failing.deleteRecursive(base);
                    assertThat(zk.exists(base)).isEmpty();
                }
            }
        }
    }

    @Test
    void aViewTranslatesPathsInResultsAndExceptions() throws Exception {
        Client view = zk.async().namespace(base).namespace("/app");
        Transaction transaction = new Transaction();
        Part<Created> first = transaction.create(NewNode.ephemeral("/").sequential());
        transaction.create(NewNode.persistent("/a"));
        transaction.setText("/a", "text", 0);
        assertThat(view.blocking().commit(transaction).of(first).path()).isEqualTo("/0000000000");
        zk.create(NewNode.ephemeral(base + "/apple"));
        assertThat(view.blocking().getEphemerals("/")).containsExactly("/0000000000");
        assertThat(view.blocking().iterateChildren("/")).toIterable().containsOnly("a", "0000000000");
        assertThat(view.chroot()).isEqualTo(base + "/app");

        ReadBatch batch = new ReadBatch();
        Part<NodeData> present = batch.data("/a");
        Part<NodeData> missing = batch.data("/b");
        ReadBatchResult result = view.blocking().read(batch);
        assertThat(result.of(present).text()).isEqualTo("text");
        assertThat(result.refusalOf(missing).path()).isEqualTo("/b");
        assertThatThrownBy(() -> view.blocking().commit(transaction))
                .isInstanceOfSatisfying(
                        TransactionRefusedException.class,
                        e -> assertThat(e.path()).isEqualTo("/a"));
        assertThat(view.getData("/b").handle((data, failure) -> failure).get())
                .isInstanceOfSatisfying(
                        RefusedException.NoNode.class, e -> assertThat(e.path()).isEqualTo("/b"));
        assertThatIllegalArgumentException().isThrownBy(() -> view.blocking().getData("le"));
        assertThatIllegalArgumentException().isThrownBy(() -> view.namespace("app/"));
        assertThatIllegalArgumentException().isThrownBy(() -> view.namespace(""));

        view.close();
        assertThat(zk.async().namespace("/").blocking().getData(base + "/app/a").text())
                .isEqualTo("text");
    }

    @Test
    void aViewTranslatesEventsAndRunsRecipes() throws Exception {
        Client view = zk.async().namespace(base + "/app");
        List<String> events = new CopyOnWriteArrayList<>();
        Watcher once = event -> events.add("once " + event.path());
        Watcher forgotten = event -> events.add("forgotten");
        view.blocking().exists("/a", once);
        view.blocking().exists("/a", once);
        view.blocking().exists("/a", forgotten);
        view.forgetWatcher("/a", forgotten);
        view.events("/a", AddWatchMode.PERSISTENT).subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(1);
            }

            @Override
            public void onNext(WatchEvent event) {
                events.add("stream " + event.path());
            }

            @Override
            public void onError(Throwable failure) {
                events.add(failure.toString());
            }

            @Override
            public void onComplete() {}
        });
        view.blocking().create(NewNode.persistent("/a"));
        assertThat(events).containsExactly("once /a", "stream /a");

        try (TreeCache cache = TreeCache.follow(view, "/").ready().get();
                Lock.Held held = new Lock(view, "/locks/one").acquire()) {
            assertThat(cache.snapshot().nodes()).containsKeys("/", "/a");
            assertThat(held.isHeld()).isTrue();
            assertThat(zk.getChildren(base + "/app/locks/one").names()).hasSize(1);
        }
        zk.deleteRecursive(base);
        assertThat(new Counter(view, "/counters/one").add(3).get()).isEqualTo(3);
    }
}
