package io.paddock.tests.client.examples.migration;

import static io.paddock.testsupport.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.recipes.Balancer;
import io.paddock.client.recipes.Barrier;
import io.paddock.client.recipes.Codec;
import io.paddock.client.recipes.ConfigNode;
import io.paddock.client.recipes.Counter;
import io.paddock.client.recipes.DoubleBarrier;
import io.paddock.client.recipes.GroupMembership;
import io.paddock.client.recipes.LeaderElection;
import io.paddock.client.recipes.LeaderSelector;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.NodeCache;
import io.paddock.client.recipes.PersistentNode;
import io.paddock.client.recipes.Queue;
import io.paddock.client.recipes.ReadWriteLock;
import io.paddock.client.recipes.Semaphore;
import io.paddock.client.recipes.SequentialName;
import io.paddock.client.recipes.ServiceDiscovery;
import io.paddock.client.recipes.ServiceInstance;
import io.paddock.client.recipes.TreeCache;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the Paddock column of the migration guide's tables of recipes. {@code CuratorGuideTest} compares the tables with this text. */
@PaddockTest
@Timeout(60)
class RecipeTablesTest {

    private final String path = "/recipe";
    private final String id = "host-1";
    private final byte[] data = "one".getBytes(UTF_8);
    private final Duration timeout = Duration.ofSeconds(30);

    private Client client;
    private BlockingClient zk;

    @BeforeEach
    void connect(TestServer server) {
        client = Client.open(server.connectString());
        zk = client.blocking();
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @Test
    void locks() throws Exception {
        Lock lock = new Lock(client, path).reentrant();
        try (Lock.Held held = lock.acquire()) {
            lock.tryAcquire(timeout).orElseThrow().close();
            assertThat(held.isHeld()).isTrue();
            assertThat(zk.getChildren(path).names()).hasSize(1);
            assertThat(new Lock(client, path).tryAcquire(Duration.ZERO)).isEmpty();
        }
        try (Lock.Held held = lock.withData(data).acquire()) {
            assertThat(lock.holders().get()).singleElement().satisfies(holder -> {
                assertThat(holder.data()).isEqualTo(data);
                assertThat(holder.stat().czxid()).isEqualTo(held.token());
            });
        }
        ReadWriteLock both = new ReadWriteLock(client, path);
        for (Lock part : List.of(both.read().reentrant(), both.write().reentrant())) {
            List<Lock> locks = List.of(part, new Lock(client, "/other"));
            Lock.Held held = Lock.allOf(locks).acquire();
            assertThat(held.tokens()).hasSize(2);
            held.close();
            assertThat(held.isHeld()).isFalse();
        }
    }

    @Test
    void semaphores() throws Exception {
        int limit = 3;
        int count = 2;
        Semaphore semaphore = new Semaphore(client, path, limit);
        try (Lock.Held one = semaphore.leases(1).acquire();
                Lock.Held two = semaphore.leases(count).acquire()) {
            assertThat(one.isHeld() && two.isHeld()).isTrue();
            assertThat(zk.getChildren(path + "/leases").names()).hasSize(limit);
            assertThat(new Semaphore(client, path, 1).leases(1).tryAcquire(Duration.ZERO))
                    .isEmpty();
        }
    }

    @Test
    void leaderElection() throws Exception {
        CountDownLatch elected = new CountDownLatch(1);
        CountDownLatch deposed = new CountDownLatch(1);
        LeaderElection.Listener listener = new LeaderElection.Listener() {
            @Override
            public void onElected(long token) {
                elected.countDown();
            }

            @Override
            public void onDeposed() {
                deposed.countDown();
            }
        };
        LeaderElection election = LeaderElection.stand(client, path, id, listener);
        assertThat(election.await()).isTrue();
        assertThat(election.await(timeout)).isTrue();
        elected.await();
        try (LeaderElection second = LeaderElection.stand(client, path, "second", listener)) {
            assertThat(second.await(Duration.ofMillis(10))).isFalse();
        }
        assertThat(election.isLeader()).isTrue();
        assertThat(election.leader().get()).contains(id);
        assertThat(LeaderElection.candidatesOf(client, path).get()).containsExactly(id);
        client.close();
        deposed.await();
        election.close();
        assertThat(election.isLeader()).isFalse();
        assertThat(election.await()).isFalse();
    }

    @Test
    void leaderSelector() throws Exception {
        CountDownLatch leading = new CountDownLatch(1);
        LeaderSelector.Task task = token -> {
            leading.countDown();
            new CountDownLatch(1).await();
        };
        LeaderSelector selector = LeaderSelector.stand(client, path, id, task);
        leading.await();
        assertThat(selector.isLeader()).isTrue();
        assertThat(LeaderSelector.leaderOf(client, path).get()).contains(id);
        assertThat(LeaderSelector.candidatesOf(client, path).get()).containsExactly(id);
        selector.close();
        assertThat(LeaderSelector.leaderOf(client, path).get()).isEmpty();
    }

    @Test
    void treeCacheWithADepthLimit() throws Exception {
        zk.create(NewNode.persistent(path + "/a/b/c").withParents());
        int depth = 2;
        try (TreeCache children = TreeCache.follow(client, path, 1);
                TreeCache limited = TreeCache.follow(client, path, depth)) {
            assertThat(children.ready().get().snapshot().nodes()).containsOnlyKeys(path, path + "/a");
            assertThat(limited.ready().get().snapshot().nodes()).containsOnlyKeys(path, path + "/a", path + "/a/b");
        }
    }

    @Test
    void treeCache() throws Exception {
        zk.create(NewNode.persistent(path));
        TreeCache cache = TreeCache.follow(client, path);
        cache.ready().get();
        BlockingQueue<String> log = new LinkedBlockingQueue<>();
        cache.addListener((snapshot, changes) -> {
            for (TreeCache.Change change : changes) {
                if (change.before() == null) {
                    log.add("created " + change.path());
                } else if (change.after() == null) {
                    log.add("deleted " + change.path());
                } else {
                    log.add("changed " + change.path() + " to " + change.after().text());
                }
            }
        });
        zk.create(NewNode.persistent(path + "/a"));
        assertThat(log.take()).isEqualTo("created /recipe/a");
        assertThat(cache.snapshot().children(path)).containsExactly("a");
        assertThat(cache.snapshot().nodes()).hasSize(2);
        zk.setData(path, data, 0);
        assertThat(log.take()).isEqualTo("changed /recipe to one");
        assertThat(cache.snapshot().get(path).map(NodeData::text)).contains("one");
        zk.delete(path + "/a", 0);
        assertThat(log.take()).isEqualTo("deleted /recipe/a");
        cache.close();
        assertThat(cache.ended().get()).isNull();
    }

    @Test
    void nodeCacheAndSharedValue() throws Exception {
        Codec<String> codec = Codec.text();
        BlockingQueue<Optional<String>> values = new LinkedBlockingQueue<>();
        try (NodeCache<String> value =
                        NodeCache.follow(client, path, codec).ready().get();
                ConfigNode config = ConfigNode.follow(client, path).ready().get()) {
            value.addListener(values::add);
            config.update(old -> data).get();
            assertThat(values.take()).contains("one");
            assertThat(value.current()).contains("one");
            eventually(
                    Duration.ofSeconds(30), () -> assertThat(config.current()).isPresent());
            int version = config.current().orElseThrow().version();
            assertThat(zk.setData(path, data, version).version()).isEqualTo(1);
        }
    }

    @Test
    void counters() throws Exception {
        Counter counter = new Counter(client, path).curatorLongLayout();
        long delta = 5;
        assertThat(counter.add(delta).get()).isEqualTo(5);
        long number = 40;
        zk.setData(path, ByteBuffer.allocate(8).putLong(number).array(), Client.ANY_VERSION);
        assertThat(counter.add(1).get()).isEqualTo(41);
        assertThat(counter.get().get()).isEqualTo(41);
        assertThat(counter.set(number).get()).isEqualTo(40);
        assertThat(counter.get().get()).isEqualTo(40);
        assertThat(new SequentialName(client, "/ids", "id-").nextId().get()).isPositive();
    }

    @Test
    void sharedCount() throws Exception {
        new Counter(client, path).curatorIntLayout().add(7).get();
        Codec<Integer> int32 = Codec.of(
                number -> ByteBuffer.allocate(4).putInt(number).array(),
                bytes -> ByteBuffer.wrap(bytes).getInt());
        try (NodeCache<Integer> count =
                NodeCache.follow(client, path, int32).ready().get()) {
            assertThat(count.current()).contains(7);
        }
    }

    @Test
    void persistentNodeAndGroup() throws Exception {
        PersistentNode node =
                PersistentNode.keep(client, NewNode.ephemeral(path).data(data));
        node.created().get();
        node.update(data).get();
        assertThat(zk.getData(node.path()).data()).isEqualTo(data);
        node.closeAsync().get();

        try (GroupMembership group = GroupMembership.follow(client, path);
                GroupMembership.Member member = group.join(id, data)) {
            member.joined().get();
            member.update(data).get();
            eventually(Duration.ofSeconds(30), () -> assertThat(group.members()).containsKey(id));
            member.leave().get();
            eventually(Duration.ofSeconds(30), () -> assertThat(group.members()).isEmpty());
        }
    }

    @Test
    void barriers() throws Exception {
        Barrier barrier = new Barrier(client, path);
        barrier.raise().get();
        CompletableFuture<Void> passed = barrier.passed();
        barrier.lower().get();
        passed.get();
        assertThat(barrier.await(timeout)).isTrue();

        int count = 1;
        DoubleBarrier round = new DoubleBarrier(client, path, id, count).curatorLayout();
        round.enter().get();
        assertThat(zk.getChildren(path).names()).contains("ready");
        round.leave().get();
    }

    @Test
    void queue() throws Exception {
        Queue queue = new Queue(client, path);
        queue.put(data).get();
        assertThat(queue.size().get()).isEqualTo(1);
        Queue.Item item = queue.take().get();
        item.release().get();
        queue.poll(timeout).orElseThrow().release().get();
        item = queue.takeAndWait();
        assertThat(queue.poll(Duration.ZERO)).isEmpty();
        assertThat(item.data()).isEqualTo(data);
        item.done().get();
        assertThat(queue.size().get()).isZero();
    }

    @Test
    void serviceDiscovery() throws Exception {
        String name = "billing";
        String host = "10.0.0.1";
        int port = 8080;
        ServiceDiscovery registry = new ServiceDiscovery(client, path).curatorLayout();
        ServiceInstance instance = new ServiceInstance(id, host, port);
        ServiceDiscovery.Registration registration = registry.register(name, instance);
        registration.registered().get();
        instance = new ServiceInstance(id, host, port, 0, Map.of("sslPort", "8443"));
        registration.update(instance).get();
        assertThat(zk.getChildren(path).names()).containsExactly(name);

        Balancer sticky = instances -> instances.get(0);
        for (Balancer balancer : List.of(Balancer.roundRobin(), Balancer.random(), sticky)) {
            try (ServiceDiscovery.Service service = registry.follow(name, balancer)) {
                service.ready().get();
                assertThat(service.choose()).contains(instance);
                assertThat(service.instances()).containsExactly(instance);
                assertThat(instance.attributes()).containsKey("sslPort");
            }
        }
        try (ServiceDiscovery.Service service =
                registry.follow(name, sticky).ready().get()) {
            BlockingQueue<List<ServiceInstance>> lists = new LinkedBlockingQueue<>();
            service.addListener(lists::add);
            registration.withdraw().get();
            assertThat(lists.take()).isEmpty();
        }
    }
}
