package io.paddock.tests.client.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.recipes.Balancer;
import io.paddock.client.recipes.DoubleBarrier;
import io.paddock.client.recipes.GroupMembership;
import io.paddock.client.recipes.Queue;
import io.paddock.client.recipes.ServiceDiscovery;
import io.paddock.client.recipes.ServiceInstance;
import io.paddock.client.recipes.TreeCache;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the cost of one change with 20 and with 200 participants. The recipes do their work in callbacks, so the memory that the callback
 * thread allocates stands for their CPU time.
 */
@PaddockTest
@Timeout(120)
@SuppressWarnings("FutureReturnValueIgnored") // Each test checks the effect of its requests.
@Tag("long")
class RecipeScaleTest {

    /** Limits for the cost with 200 participants divided by the cost with 20. Quadratic growth gives 100. */
    private static final double FLAT = 2;

    private static final double LINEAR = 15;
    private static final int CHANGES = 20;

    private final ExecutorService callbacks = Executors.newSingleThreadExecutor();
    private final AtomicLong requests = new AtomicLong();
    private long syncs;
    private Client client;

    private record Cost(double requests, double bytes) {}

    @BeforeEach
    void connect(TestServer server) {
        Client session = Client.builder(server.connectString())
                .callbackExecutor(callbacks)
                .requestListener((operation, path) -> {
                    requests.incrementAndGet();
                    return null;
                })
                .open();
        // With another implementation of Client, all steps of the recipes run on the callback thread, which the test
        // measures.
        client = (Client) Proxy.newProxyInstance(
                Client.class.getClassLoader(),
                new Class<?>[] {Client.class},
                (self, method, arguments) -> method.invoke(session, arguments));
    }

    @AfterEach
    void disconnect() {
        client.close();
        callbacks.shutdown();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doubleBarrier(boolean curatorLayout) {
        assertGrowth("double barrier", LINEAR, size -> {
            List<DoubleBarrier> members = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                DoubleBarrier member = new DoubleBarrier(client, "/b" + size, "m" + i, size);
                members.add(curatorLayout ? member.curatorLayout() : member);
            }
            List<CompletableFuture<Void>> waits = new ArrayList<>();
            Cost cost = measure(2 * size, step -> {
                if (step % size > 0) {
                    assertThat(waits.get(step - step % size).isDone())
                            .as("the first waits for the last")
                            .isFalse();
                }
                if (step == size) {
                    Collections.shuffle(members, new Random(1));
                }
                waits.add(
                        step < size
                                ? members.get(step).enter()
                                : members.get(step - size).leave());
            });
            assertThat(waits).allSatisfy(wait -> assertThat(wait).isCompleted());
            return cost;
        });
    }

    @Test
    void queueWithIdleTakers() {
        assertGrowth("idle queue", LINEAR, size -> {
            AtomicInteger done = new AtomicInteger();
            IntStream.range(0, size).forEach(taker -> consume(new Queue(client, "/q" + size), done));
            Cost cost = measure(CHANGES, step -> new Queue(client, "/q" + size).put(new byte[1]));
            assertThat(done).hasValue(CHANGES);
            return cost;
        });
    }

    @Test
    void queueWithABacklog() {
        assertGrowth("busy queue", LINEAR, size -> {
            int items = 3 * size;
            IntStream.range(0, items).forEach(item -> new Queue(client, "/q" + size).put(new byte[1]));
            AtomicInteger done = new AtomicInteger();
            Cost cost = measure(
                    1,
                    step -> IntStream.range(0, size).forEach(taker -> consume(new Queue(client, "/q" + size), done)));
            assertThat(done).hasValue(items);
            return new Cost(cost.requests() / items, cost.bytes() / items);
        });
    }

    @Test
    void serviceDiscovery() {
        assertGrowth("discovery", FLAT, size -> {
            ServiceDiscovery registry = new ServiceDiscovery(client, "/s" + size);
            List<ServiceDiscovery.Registration> all = IntStream.range(0, size)
                    .mapToObj(i -> registry.register("web", new ServiceInstance("i" + i, "host", 80)))
                    .toList();
            ServiceDiscovery.Service service = registry.follow("web", Balancer.roundRobin());
            service.addListener(instances -> service.choose());
            Cost cost = measure(CHANGES, step -> all.get(step).reportLoad(1));
            assertThat(service.instances())
                    .hasSize(size)
                    .filteredOn(instance -> instance.load() == 1)
                    .hasSize(CHANGES);
            return cost;
        });
    }

    @Test
    void groupMembership() {
        assertGrowth("group", FLAT, size -> {
            GroupMembership group = GroupMembership.follow(client, "/g" + size);
            List<GroupMembership.Member> all = IntStream.range(0, size)
                    .mapToObj(i -> group.join("m" + i, null))
                    .toList();
            Cost cost = measure(CHANGES, step -> all.get(step).leave());
            assertThat(group.members()).hasSize(size - CHANGES);
            return cost;
        });
    }

    @Test
    void treeCache() {
        assertGrowth("tree cache", FLAT, size -> {
            String root = "/t" + size;
            client.create(NewNode.persistent(root));
            IntStream.range(0, size).forEach(i -> client.create(NewNode.persistent(root + "/" + i)));
            TreeCache cache = TreeCache.follow(client, root);
            Cost cost =
                    measure(CHANGES, step -> client.setData(root + "/" + step, new byte[] {'x'}, Client.ANY_VERSION));
            assertThat(cache.snapshot().nodes().values())
                    .filteredOn(node -> node.text().equals("x"))
                    .hasSize(CHANGES);
            return cost;
        });
    }

    private static void consume(Queue queue, AtomicInteger done) {
        queue.take().thenCompose(Queue.Item::done).thenRun(() -> {
            done.incrementAndGet();
            consume(queue, done);
        });
    }

    private static void assertGrowth(String recipe, double workFactorMax, IntFunction<Cost> costWith) {
        Cost _ = costWith.apply(21); // Loads the classes, which allocates too.
        Cost small = costWith.apply(20);
        Cost large = costWith.apply(200);
        System.out.printf(
                "%s: %.1f and %.1f requests, %.0f and %.0f bytes per change%n",
                recipe, small.requests(), large.requests(), small.bytes(), large.bytes());
        assertThat(large.requests() / small.requests()).as("growth of requests").isLessThan(FLAT);
        assertThat(large.bytes() / small.bytes()).as("growth of work").isLessThan(workFactorMax);
    }

    /** Each change runs to its end before the next one starts, so the recipes cannot merge their reactions. */
    private Cost measure(int changes, IntConsumer change) {
        awaitIdle();
        long requestsBefore = requests.get() - syncs;
        long bytesBefore = allocatedBytes();
        for (int i = 0; i < changes; i++) {
            int step = i;
            CompletableFuture.runAsync(() -> change.accept(step), callbacks).join();
            awaitIdle();
        }
        return new Cost(
                (requests.get() - syncs - requestsBefore) / (double) changes,
                (allocatedBytes() - bytesBefore) / (double) changes);
    }

    /** Results and events arrive in order. So if no request was made during a sync, the recipes have nothing left to do. */
    private void awaitIdle() {
        boolean idle = false;
        while (!idle) {
            syncs++;
            // On the recipes' thread, so that the sync cannot overtake a request that is counted but not yet queued.
            idle = CompletableFuture.supplyAsync(this::isIdleDuringSync, callbacks)
                    .thenCompose(result -> result)
                    .join();
        }
    }

    private CompletableFuture<Boolean> isIdleDuringSync() {
        long before = requests.get();
        return client.sync("/").thenApply(done -> requests.get() == before + 1);
    }

    private long allocatedBytes() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return CompletableFuture.supplyAsync(threads::getCurrentThreadAllocatedBytes, callbacks)
                .join();
    }
}
