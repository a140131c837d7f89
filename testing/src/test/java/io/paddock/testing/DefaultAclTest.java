package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.AccessList;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.ClientBuilder;
import io.paddock.client.ClientException;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.client.Transaction;
import io.paddock.client.recipes.Barrier;
import io.paddock.client.recipes.Codec;
import io.paddock.client.recipes.ConfigNode;
import io.paddock.client.recipes.Counter;
import io.paddock.client.recipes.DoubleBarrier;
import io.paddock.client.recipes.GroupMembership;
import io.paddock.client.recipes.LeaderElection;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.NodeCache;
import io.paddock.client.recipes.PersistentNode;
import io.paddock.client.recipes.Queue;
import io.paddock.client.recipes.ReadWriteLock;
import io.paddock.client.recipes.Semaphore;
import io.paddock.client.recipes.SequentialName;
import io.paddock.client.recipes.ServiceDiscovery;
import io.paddock.client.recipes.ServiceInstance;
import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The client's default ACL protects everything that the client and its recipes create from an anonymous client. */
@PaddockTest
@Timeout(60)
@Tag("long")
class DefaultAclTest {

    private static final String PATH = "/app/missing/recipe";
    private static final byte[] DATA = {1};
    private static final List<Acl> CREATOR =
            AccessList.empty().creator(Acl.ALL).anyone(Acl.READ).toList();
    private static final List<Acl> CREATOR_AS_STORED =
            AccessList.empty().digest("app", "secret", Acl.ALL).anyone(Acl.READ).toList();

    private TestServer server;

    /** Starts a recipe at {@link #PATH}. The future completes when the recipe's znodes exist. */
    interface Recipe extends Function<Client, CompletableFuture<?>> {}

    static Stream<Named<Recipe>> recipes() {
        return Stream.of(
                recipe("lock", client -> new Lock(client, PATH).acquireAsync()),
                recipe(
                        "read lock",
                        client -> new ReadWriteLock(client, PATH).read().acquireAsync()),
                recipe(
                        "write lock",
                        client -> new ReadWriteLock(client, PATH).write().acquireAsync()),
                recipe(
                        "semaphore",
                        client -> new Semaphore(client, PATH, 2).leases(2).acquireAsync()),
                recipe(
                        "reentrant multi-lock",
                        client -> Lock.allOf(List.of(new Lock(client, PATH), new Lock(client, PATH + "2")))
                                .reentrant()
                                .acquireAsync()),
                recipe("leader election", DefaultAclTest::elect),
                recipe(
                        "group membership",
                        client -> GroupMembership.join(client, PATH, "a", DATA).joined()),
                recipe("config node", client -> ConfigNode.follow(client, PATH).update(old -> DATA)),
                recipe("sequential name", client -> new SequentialName(client, PATH, "n-").next()),
                recipe("unique id", client -> new SequentialName(client, PATH, "n-").nextId()),
                recipe("barrier", client -> new Barrier(client, PATH).raise()),
                recipe("double barrier", client -> new DoubleBarrier(client, PATH, "a", 1).enter()),
                recipe(
                        "Curator's double barrier",
                        client -> new DoubleBarrier(client, PATH, "a", 1)
                                .curatorLayout()
                                .enter()),
                recipe(
                        "Curator's counter",
                        client -> new Counter(client, PATH).curatorLongLayout().add(1)),
                recipe(
                        "node cache",
                        client -> NodeCache.follow(client, PATH, Codec.bytes()).update(old -> DATA)),
                recipe(
                        "persistent node",
                        client -> PersistentNode.keep(client, NewNode.ephemeral(PATH))
                                .created()),
                recipe("counter", client -> new Counter(client, PATH).add(1)),
                recipe(
                        "queue",
                        client -> new Queue(client, PATH).put(DATA).thenCompose(put -> new Queue(client, PATH).take())),
                recipe(
                        "service discovery",
                        client -> new ServiceDiscovery(client, PATH)
                                .register("billing", new ServiceInstance("a", "localhost", 1))
                                .registered()));
    }

    private static Named<Recipe> recipe(String name, Recipe recipe) {
        return Named.of(name, recipe);
    }

    private static CompletableFuture<Long> elect(Client client) {
        CompletableFuture<Long> elected = new CompletableFuture<>();
        LeaderElection.stand(client, PATH, "a", new LeaderElection.Listener() {
            @Override
            public void onElected(long token) {
                elected.complete(token);
            }

            @Override
            public void onDeposed() {}

            @Override
            public void onRefused(ClientException failure) {
                elected.completeExceptionally(failure);
            }
        });
        return elected;
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void anAnonymousClientCannotChangeWhatARecipeCreates(Recipe recipe) throws Exception {
        try (Client owner = authenticated("").defaultAcl(CREATOR).open();
                Client anonymous = Client.open(server.connectString())) {
            recipe.apply(owner).get();

            assertThat(subtree(owner, "/app")).contains(PATH);
            assertProtected(owner, anonymous.blocking());
        }
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void withoutADefaultAclARecipeCreatesOpenZnodes(Recipe recipe) throws Exception {
        try (Client owner = authenticated("").open()) {
            recipe.apply(owner).get();

            assertThat(subtree(owner, "/app"))
                    .contains(PATH)
                    .allSatisfy(path -> assertThat(acl(owner, path)).isEqualTo(Acl.OPEN));
        }
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void aRecipeFailsWhenTheFunctionThrowsForAParent(Recipe recipe) throws Exception {
        RuntimeException bug = new IllegalStateException("no rule for /app");
        Function<String, List<Acl>> broken = path -> {
            if (path.equals("/app")) {
                throw bug;
            }
            return CREATOR;
        };
        try (Client owner = authenticated("").defaultAcl(broken).open()) {
            assertThatThrownBy(recipe.apply(owner)::get)
                    .hasCauseInstanceOf(DidNotHappenException.class)
                    .hasRootCause(bug);
            assertThat(owner.blocking().exists("/app")).isEmpty();
        }
    }

    @Test
    void everyKindOfCreateUsesTheDefaultAcl() throws Exception {
        try (Client owner = authenticated("").defaultAcl(CREATOR).open();
                Client anonymous = Client.open(server.connectString())) {
            owner.blocking().create(NewNode.persistent("/app"));
            List<NewNode> kinds = List.of(
                    NewNode.persistent("/app/persistent").data(DATA),
                    NewNode.ephemeral("/app/ephemeral").sequential(),
                    NewNode.container("/app/container"),
                    NewNode.ttl("/app/ttl", Duration.ofHours(1)));
            for (NewNode node : kinds) {
                owner.create(node).get();
                owner.blocking().create(node.at(node.path() + "-blocking"));
                owner.commit(creating(node.at(node.path() + "-transaction"))).get();
                owner.blocking().commit(creating(node.at(node.path() + "-blocking-transaction")));
            }

            assertThat(subtree(owner, "/app")).hasSize(17);
            assertProtected(owner, anonymous.blocking());
        }
    }

    @Test
    void anExplicitAclWinsEvenIfItIsTheOpenOne() throws Exception {
        try (Client owner = authenticated("").defaultAcl(CREATOR).open()) {
            owner.blocking().create(NewNode.persistent("/a").acl(Acl.OPEN).data(DATA));
            owner.blocking()
                    .commit(creating(NewNode.persistent("/a").acl(Acl.OPEN).at("/b")));

            assertThat(acl(owner, "/a")).isEqualTo(Acl.OPEN);
            assertThat(acl(owner, "/b")).isEqualTo(Acl.OPEN);
        }
    }

    @Test
    void theFunctionChoosesByThePathBelowTheChroot() throws Exception {
        List<String> paths = new CopyOnWriteArrayList<>();
        Function<String, List<Acl>> byPath = path -> {
            paths.add(path);
            return path.startsWith("/public") ? Acl.OPEN : CREATOR;
        };
        try (Client owner = authenticated("/app").defaultAcl(byPath).open()) {
            new Counter(owner, "/public").add(1).get();
            String job = owner.blocking()
                    .create(NewNode.persistent("/job-").sequential())
                    .path();

            assertThat(paths).containsOnly("/public", "/", "/job-");
            assertThat(acl(owner, "/")).isEqualTo(CREATOR_AS_STORED);
            assertThat(acl(owner, "/public")).isEqualTo(Acl.OPEN);
            assertThat(acl(owner, job)).isEqualTo(CREATOR_AS_STORED);
        }
    }

    @Test
    void aMissingAclNeverFallsBackToTheOpenOne() throws Exception {
        assertThatThrownBy(() -> authenticated("").defaultAcl(List.of())).hasMessageContaining("default ACL is empty");
        try (Client owner = authenticated("")
                .defaultAcl(path -> path.equals("/null") ? null : List.of())
                .open()) {
            for (String path : List.of("/null", "/empty")) {
                NewNode node = NewNode.persistent(path);
                for (CompletableFuture<?> result : List.of(owner.create(node), owner.commit(creating(node)))) {
                    assertThatThrownBy(() -> owner.blocking().await(result))
                            .hasMessageContainingAll(path, "ClientBuilder.defaultAcl")
                            .isInstanceOfSatisfying(
                                    DidNotHappenException.class,
                                    e -> assertThat(e.error()).isEqualTo(ErrorCode.INVALID_ACL));
                }
                assertThat(owner.blocking().exists(path)).isEmpty();
            }
        }
    }

    private ClientBuilder authenticated(String chroot) {
        return Client.builder(server.connectString() + chroot).auth("digest", "app:secret");
    }

    private static Transaction creating(NewNode node) {
        Transaction transaction = new Transaction();
        transaction.create(node);
        return transaction;
    }

    private static void assertProtected(Client owner, BlockingClient anonymous) throws InterruptedException {
        for (String path : subtree(owner, "/app")) {
            assertThat(acl(owner, path)).as(path).isEqualTo(CREATOR_AS_STORED);
            assertThatThrownBy(() -> anonymous.setData(path, DATA, Client.ANY_VERSION))
                    .isInstanceOf(RefusedException.NoAuth.class);
            assertThatThrownBy(() -> anonymous.setAcl(path, Acl.OPEN, Client.ANY_VERSION))
                    .isInstanceOf(RefusedException.NoAuth.class);
            assertThatThrownBy(() -> anonymous.create(NewNode.persistent(path + "/intruder")))
                    .isInstanceOf(RefusedException.NoAuth.class);
            if (!path.equals("/app")) { // The ACL of the parent decides about a delete, and the root is open.
                assertThatThrownBy(() -> anonymous.delete(path, Client.ANY_VERSION))
                        .isInstanceOf(RefusedException.NoAuth.class);
            }
        }
    }

    private static List<Acl> acl(Client client, String path) throws InterruptedException {
        return client.blocking().getAcl(path).acl();
    }

    private static List<String> subtree(Client client, String root) throws InterruptedException {
        List<String> paths = new ArrayList<>(List.of(root));
        for (String name : client.blocking().getChildren(root).names()) {
            paths.addAll(subtree(client, root + "/" + name));
        }
        return paths;
    }
}
