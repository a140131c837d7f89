package io.paddock.tests.client.recipes;

import static io.paddock.tests.client.ClientSuite.SOON;
import static io.paddock.tests.client.ClientSuite.bytes;
import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.NewNode;
import io.paddock.client.recipes.Balancer;
import io.paddock.client.recipes.Barrier;
import io.paddock.client.recipes.Counter;
import io.paddock.client.recipes.DoubleBarrier;
import io.paddock.client.recipes.GroupMembership;
import io.paddock.client.recipes.PersistentNode;
import io.paddock.client.recipes.ServiceDiscovery;
import io.paddock.client.recipes.ServiceInstance;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.io.Closeable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicInteger;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.barriers.DistributedBarrier;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.curator.framework.recipes.nodes.GroupMember;
import org.apache.curator.framework.recipes.shared.SharedCount;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.UriSpec;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Counters, barriers, groups, persistent nodes and service discovery, each in one group with Curator's counterpart. */
@PaddockTest
@Timeout(120)
@Tag("long")
class SharedWithCuratorTest {

    private static final RetryNTimes RETRY = new RetryNTimes(1_000, 10);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Deque<Closeable> opened = new ArrayDeque<>();
    private TestServer server;
    private Client client;
    private CuratorFramework curator;

    enum Fault {
        CONNECTION_LOSS,
        CURATOR_EXPIRES,
        PADDOCK_EXPIRES
    }

    /** A typed payload, which Curator writes with its class name. */
    public static final class Details {
        public String zone = "north";
    }

    @BeforeEach
    void connect(TestServer started) throws Exception {
        server = started;
        client = Client.builder(server.connectString()).renewSession().open();
        curator = closeLater(CuratorFrameworkFactory.newClient(server.connectString(), RETRY));
        curator.start();
        curator.blockUntilConnected();
        client.connected().get();
    }

    @AfterEach
    void disconnect() throws Exception {
        threads.shutdownNow();
        for (Closeable resource : opened) {
            resource.close();
        }
        client.close();
    }

    /** One fault hits all groups, because Curator needs more than 1 s for each reconnect. */
    @ParameterizedTest
    @EnumSource
    void mixedGroupsSurvive(Fault fault) throws Exception {
        List<Callable<?>> checks =
                List.of(counters(), barriers(), doubleBarrier(fault), group(), persistentNodes(), discovery());
        CountDownLatch reconnected = new CountDownLatch(fault == Fault.PADDOCK_EXPIRES ? 0 : 1);
        curator.getConnectionStateListenable().addListener((source, state) -> {
            if (state == ConnectionState.RECONNECTED) {
                reconnected.countDown();
            }
        });
        switch (fault) {
            case CONNECTION_LOSS -> server.breakConnections();
            case CURATOR_EXPIRES ->
                server.expire(curator.getZookeeperClient().getZooKeeper().getSessionId());
            case PADDOCK_EXPIRES -> {
                long expired = client.session().orElseThrow().id();
                server.expire(expired);
                eventually(SOON, () -> assertThat(client.session()).get().matches(now -> now.id() != expired));
            }
        }
        reconnected.await();
        eventually(SOON, () -> client.blocking().sync("/"));
        for (Callable<?> check : checks) {
            check.call();
        }
    }

    @Test
    void concurrentChangesAndLostResponsesAreCountedOnce() throws Exception {
        Counter ours = new Counter(client, "/c").curatorLongLayout();
        DistributedAtomicLong theirs = new DistributedAtomicLong(curator, "/c", new RetryNTimes(10_000, 0));
        server.breakBeforeNextAnswer();
        assertThat(ours.add(1).get()).isEqualTo(1);
        server.breakBeforeNextWrite();
        assertThat(ours.add(1).get()).isEqualTo(2);
        List<Future<?>> changes = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            changes.add(ours.add(1));
            changes.add(threads.submit(() -> theirs.add(100L)));
        }
        for (Future<?> change : changes) {
            change.get();
        }
        assertThat(ours.get().get()).isEqualTo(2_022);
    }

    @Test
    void aCounterInAnotherLayoutIsNotOverwritten() throws Exception {
        new DistributedAtomicLong(curator, "/long", RETRY).increment();
        new Counter(client, "/text").add(1).get();
        for (Counter wrong : List.of(
                new Counter(client, "/long"),
                new Counter(client, "/long").curatorIntLayout(),
                new Counter(client, "/text").curatorLongLayout())) {
            assertThatThrownBy(wrong.add(1)::get).hasMessageContaining("Use the layout that wrote it");
        }
    }

    @Test
    void eitherLibraryCanStartAndEndARound() throws Exception {
        for (int round = 0; round < 8; round++) {
            // Curator's znode names start with a random hexadecimal digit, and so sort before or after Paddock's.
            String path = "/round" + round;
            DoubleBarrier ours = new DoubleBarrier(client, path, "a", 2).curatorLayout();
            DistributedDoubleBarrier theirs = new DistributedDoubleBarrier(curator, path, 2);
            CompletableFuture<Void> entered = ours.enter();
            awaitChildren(path, 1);
            assertThat(entered).isNotDone();
            theirs.enter();
            entered.get();
            if (round % 2 == 0) {
                CompletableFuture<Void> left = ours.leave();
                client.blocking().sync("/");
                assertThat(left).isNotDone();
                theirs.leave();
                left.get();
            } else {
                Future<?> left = threads.submit(() -> theirs.leave(-1, null));
                ours.leave().get();
                left.get();
            }
            awaitChildren(path, 0);
        }
    }

    private Callable<?> counters() throws Exception {
        Counter longs = new Counter(client, "/long").curatorLongLayout();
        Counter ints = new Counter(client, "/int").curatorIntLayout();
        DistributedAtomicLong atomicLong = new DistributedAtomicLong(curator, "/long", RETRY);
        SharedCount shared = closeLater(new SharedCount(curator, "/int", 5));
        shared.start();
        longs.add(1L << 40).get();
        assertThat(ints.add(-7).get()).isEqualTo(-2);
        return () -> {
            assertThat(atomicLong.compareAndSet(1L << 40, 7L).succeeded()).isTrue();
            assertThat(longs.add(1).get()).isEqualTo(8);
            assertThat(atomicLong.increment().postValue()).isEqualTo(9);
            assertThat(new DistributedAtomicInteger(curator, "/int", RETRY)
                            .add(10)
                            .postValue())
                    .isEqualTo(8);
            assertThat(ints.add(1).get()).isEqualTo(9);
            eventually(SOON, () -> assertThat(shared.getCount()).isEqualTo(9));
            assertThat(shared.trySetCount(shared.getVersionedValue(), Integer.MAX_VALUE))
                    .isTrue();
            assertThat(ints.add(1).get()).isEqualTo(Integer.MIN_VALUE);
            return null;
        };
    }

    private Callable<?> barriers() throws Exception {
        Barrier raisedByUs = new Barrier(client, "/ours");
        raisedByUs.raise().get();
        Future<?> theirWait = threads.submit(() -> new DistributedBarrier(curator, "/ours").waitOnBarrier(-1, null));
        DistributedBarrier raisedByThem = new DistributedBarrier(curator, "/theirs");
        raisedByThem.setBarrier();
        return () -> {
            CompletableFuture<Void> ourWait = new Barrier(client, "/theirs").passed();
            client.blocking().sync("/");
            assertThat(List.of(theirWait, ourWait)).noneMatch(Future::isDone);
            raisedByUs.lower().get();
            raisedByThem.removeBarrier();
            theirWait.get();
            return ourWait.get();
        };
    }

    private Callable<?> doubleBarrier(Fault fault) throws Exception {
        DistributedDoubleBarrier theirs = new DistributedDoubleBarrier(curator, "/double", 2);
        Future<?> entered = threads.submit(() -> theirs.enter(-1, null));
        awaitChildren("/double", 1);
        DoubleBarrier ours = new DoubleBarrier(client, "/double", "a", 2).curatorLayout();
        ours.enter().get();
        entered.get();
        CompletableFuture<Void> left = ours.leave();
        return () -> {
            if (fault != Fault.CURATOR_EXPIRES) {
                // If Curator's enter did not have to wait, its watcher is still set and reports the lost connection for
                // a moment.
                eventually(SOON, () -> theirs.leave());
            }
            if (fault == Fault.PADDOCK_EXPIRES) {
                assertThatThrownBy(left::get).hasCauseInstanceOf(DidNotHappenException.class);
            } else {
                left.get();
            }
            awaitChildren("/double", 0);
            return null;
        };
    }

    private Callable<?> group() throws Exception {
        GroupMember theirs = closeLater(new GroupMember(curator, "/group", "curator", bytes("1")));
        theirs.start();
        GroupMembership group = GroupMembership.follow(client, "/group");
        GroupMembership.Member ours = group.join("paddock", bytes("1"));
        ours.joined().get();
        awaitChildren("/group", 2);
        return () -> {
            awaitChildren("/group", 2);
            ours.update(bytes("2")).get();
            eventually(SOON, () -> {
                theirs.setThisData(bytes("3"));
                assertThat(List.of(group.members(), theirs.getCurrentMembers()))
                        .allSatisfy(members -> assertThat(members)
                                .hasSize(2)
                                .containsEntry("paddock", bytes("2"))
                                .containsEntry("curator", bytes("3")));
            });
            ours.leave().get();
            eventually(SOON, () -> assertThat(theirs.getCurrentMembers()).containsOnlyKeys("curator"));
            return null;
        };
    }

    private Callable<?> persistentNodes() throws Exception {
        var theirs = closeLater(new org.apache.curator.framework.recipes.nodes.PersistentNode(
                curator, CreateMode.EPHEMERAL_SEQUENTIAL, true, "/nodes/n-", bytes("curator")));
        theirs.start();
        PersistentNode ours = PersistentNode.keep(
                client, NewNode.ephemeral("/nodes/n-").sequential().data("paddock"));
        awaitChildren("/nodes", 2);
        return () -> {
            eventually(SOON, () -> {
                assertThat(curator.getData().forPath(ours.path())).isEqualTo(bytes("paddock"));
                assertThat(client.blocking().getData(theirs.getActualPath()).text())
                        .isEqualTo("curator");
            });
            assertThat(curator.getChildren().forPath("/nodes")).allMatch(name -> name.matches("_c_.{36}-n-\\d{10}"));
            return null;
        };
    }

    private Callable<?> discovery() throws Exception {
        var instance = org.apache.curator.x.discovery.ServiceInstance.<Details>builder()
                .name("web")
                .id("curator")
                .address("10.0.0.1")
                .port(80)
                .sslPort(443)
                .payload(new Details())
                .uriSpec(new UriSpec("{scheme}://{address}:{port}"))
                .build();
        var theirs = closeLater(ServiceDiscoveryBuilder.builder(Details.class)
                .client(curator)
                .basePath("/services")
                .thisInstance(instance)
                .build());
        theirs.start();
        ServiceCache<Details> cache =
                closeLater(theirs.serviceCacheBuilder().name("web").build());
        cache.start();
        ServiceDiscovery registry = new ServiceDiscovery(client, "/services");
        ServiceDiscovery.Service service =
                registry.follow("web", Balancer.random()).ready().get();
        ServiceInstance found = service.choose().orElseThrow();
        String payload = "{\"@class\":\"" + Details.class.getName() + "\",\"zone\":\"north\"}";
        assertThat(found.host() + ":" + found.port()).isEqualTo("10.0.0.1:80");
        assertThat(found.attributes()).containsEntry("sslPort", "443").containsEntry("payload", payload);
        ServiceInstance offered = new ServiceInstance(
                "paddock",
                "10.0.0.2",
                81,
                0,
                Map.of(
                        "payload",
                        payload.replace("north", "south"),
                        "uriSpec",
                        found.attributes().get("uriSpec"),
                        "rack",
                        "7"));
        ServiceDiscovery.Registration registration = registry.curatorLayout().register("web", offered);
        registration.registered().get();
        return () -> {
            registration.reportLoad(3).get();
            eventually(SOON, () -> {
                assertThat(service.instances()).containsExactly(found, offered.withLoad(3));
                assertThat(cache.getInstances())
                        .map(each -> each.buildUriSpec() + " " + each.getPayload().zone)
                        .containsExactlyInAnyOrder("https://10.0.0.1:80 north", "http://10.0.0.2:81 south");
            });
            registration.withdraw().get();
            eventually(SOON, () -> assertThat(cache.getInstances()).hasSize(1));
            return null;
        };
    }

    private void awaitChildren(String path, int count) {
        eventually(
                SOON,
                () -> assertThat(client.blocking().getChildren(path).names()).hasSize(count));
    }

    private <T extends Closeable> T closeLater(T resource) {
        opened.push(resource);
        return resource;
    }
}
