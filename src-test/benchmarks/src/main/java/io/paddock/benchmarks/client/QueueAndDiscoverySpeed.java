package io.paddock.benchmarks.client;

import io.paddock.client.Client;
import io.paddock.client.recipes.Balancer;
import io.paddock.client.recipes.Queue;
import io.paddock.client.recipes.ServiceDiscovery;
import io.paddock.client.recipes.ServiceInstance;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.queue.DistributedQueue;
import org.apache.curator.framework.recipes.queue.QueueBuilder;
import org.apache.curator.framework.recipes.queue.QueueConsumer;
import org.apache.curator.framework.recipes.queue.QueueSerializer;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceType;
import org.apache.curator.x.discovery.details.ServiceCacheListener;

/**
 * Measures queue throughput and service discovery updates of Paddock's and Curator's recipes against one server. The libraries take turns,
 * and a figure is the median of its rounds after one round of warm-up.
 *
 * <p>{@code -Dserver=apache} uses a ZooKeeper server. {@code -Drounds}, {@code -Ditems} and {@code -Dupdates} set the length of a run.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A consumer that fails makes the round time out.
public final class QueueAndDiscoverySpeed {

    private static final int ROUNDS = Integer.getInteger("rounds", 3);
    private static final int ITEMS = Integer.getInteger("items", 400);
    private static final int UPDATES = Integer.getInteger("updates", 1_000);
    private static final int FOLLOWERS = 10;
    private static final byte[] ITEM = new byte[100];

    private final String connectString;
    private final List<Client> paddock = new ArrayList<>();
    private final List<CuratorFramework> curator = new ArrayList<>();

    /** Gets a permit for each consumed item and each update that a follower has seen. */
    private final Semaphore progress = new Semaphore(0);

    /** What the current round has opened. */
    private final List<AutoCloseable> opened = new ArrayList<>();

    private int paths;

    /** One library's queue at one path. */
    private interface Contender {

        /** Starts a consumer on this session. */
        void consume(int session) throws Exception;

        /** Puts one item from session 0, and waits for the response. */
        void put() throws Exception;
    }

    private interface Update {
        void run(int number) throws Exception;
    }

    private QueueAndDiscoverySpeed(String connectString) {
        this.connectString = connectString;
    }

    public static void run(String[] args) throws Exception {
        List<String> workloads = args.length == 0 ? List.of("queue", "discovery") : List.of(args[0]);
        List<String> sizes = args.length > 1 ? List.of(args).subList(1, args.length) : List.of("1", "20", "200");
        if (!List.of("queue", "discovery").containsAll(workloads)
                || !sizes.stream().allMatch(size -> size.matches("[1-9]\\d{0,3}"))) {
            System.err.println(
                    "Usage: src-test/benchmarks/run recipes [queue | discovery] [participants (1 to 9999) ...]");
            System.exit(2);
        }
        try (ServerProcess server = ServerSetup.of(Installation.underTest(), Files.createTempDirectory("recipe-speed"))
                .config("maxClientCnxns", "0")
                .start()) {
            System.out.println("server: " + server.installation().name());
            QueueAndDiscoverySpeed benchmark = new QueueAndDiscoverySpeed(server.connectString());
            for (String workload : workloads) {
                for (String size : sizes) {
                    benchmark.run(workload, Integer.parseInt(size));
                }
            }
            benchmark.paddock.forEach(Client::closeAsync);
        }
        System.exit(0); // Closing a Curator client takes 100 ms.
    }

    private void run(String workload, int size) throws Exception {
        if (workload.equals("discovery")) {
            connect(FOLLOWERS + 1);
            compare(
                    "updates/s, " + size + " instances (Paddock, Curator)",
                    List.of(() -> paddockUpdates(size), () -> curatorUpdates(size)));
            return;
        }
        connect(size + 1);
        for (boolean backlog : List.of(true, false)) {
            compare(
                    "items/s, " + size + " consumers, " + (backlog ? "backlog" : "stream")
                            + " (Paddock with done and take, with doneAndTake, DistributedQueue with lockPath, SimpleDistributedQueue)",
                    List.of(
                            () -> itemsPerSecond(paddockQueue(false), size, backlog),
                            () -> itemsPerSecond(paddockQueue(true), size, backlog),
                            () -> itemsPerSecond(lockingQueue(), size, backlog),
                            () -> itemsPerSecond(simpleQueue(), size, backlog)));
        }
    }

    private void compare(String title, List<Callable<Double>> contenders) throws Exception {
        double[][] rates = new double[contenders.size()][ROUNDS + 1];
        for (int round = 0; round <= ROUNDS; round++) {
            for (int i = 0; i < contenders.size(); i++) {
                rates[i][round] = contenders.get(i).call();
                for (AutoCloseable resource : opened) {
                    resource.close();
                }
                opened.clear();
            }
        }
        System.out.println(title);
        for (double[] rate : rates) {
            Arrays.sort(rate, 1, rate.length);
            System.out.printf("  %6.0f (%.0f to %.0f)%n", rate[1 + ROUNDS / 2], rate[1], rate[ROUNDS]);
        }
    }

    /** With a backlog, the items are there before the consumers start. In a stream, one producer puts them while the consumers run. */
    private double itemsPerSecond(Contender queue, int consumers, boolean backlog) throws Exception {
        progress.drainPermits();
        for (int i = 0; backlog && i < ITEMS; i++) {
            queue.put();
        }
        long startNs = System.nanoTime();
        for (int session = 1; session <= consumers; session++) {
            queue.consume(session);
        }
        if (!backlog) {
            queue.put();
            await(1);
            startNs = System.nanoTime();
            for (int i = 0; i < ITEMS; i++) {
                queue.put();
            }
        }
        await(ITEMS);
        return ITEMS * 1e9 / (System.nanoTime() - startNs);
    }

    private Contender paddockQueue(boolean combined) {
        String path = newPath();
        ExecutorService threads = newThreads();
        return new Contender() {
            @Override
            public void consume(int session) {
                Queue queue = new Queue(paddock.get(session), path);
                threads.submit(() -> {
                    CompletableFuture<Queue.Item> next = queue.take();
                    try {
                        while (true) {
                            Queue.Item item = next.get();
                            if (combined) {
                                next = item.doneAndTake();
                            } else {
                                item.done().get();
                                next = queue.take();
                            }
                            progress.release();
                        }
                    } finally {
                        next.cancel(false);
                    }
                });
            }

            @Override
            public void put() throws Exception {
                new Queue(paddock.get(0), path).put(ITEM).get();
            }
        };
    }

    /** Like Paddock's queue, this one gives an item to another consumer if the first one dies. */
    private Contender lockingQueue() throws Exception {
        String path = newPath();
        DistributedQueue<byte[]> producer = startLockingQueue(0, path, null);
        return new Contender() {
            @Override
            public void consume(int session) throws Exception {
                startLockingQueue(session, path, new QueueConsumer<>() {
                    @Override
                    public void consumeMessage(byte[] item) {
                        progress.release();
                    }

                    @Override
                    public void stateChanged(CuratorFramework client, ConnectionState state) {}
                });
            }

            @Override
            public void put() throws Exception {
                producer.put(ITEM);
            }
        };
    }

    private DistributedQueue<byte[]> startLockingQueue(int session, String path, QueueConsumer<byte[]> consumer)
            throws Exception {
        QueueSerializer<byte[]> unchanged = new QueueSerializer<>() {
            @Override
            public byte[] serialize(byte[] item) {
                return item;
            }

            @Override
            public byte[] deserialize(byte[] data) {
                return data;
            }
        };
        DistributedQueue<byte[]> queue = QueueBuilder.builder(
                        curator.get(session), consumer, unchanged, path + "/items")
                .lockPath(path + "/locks")
                .putInBackground(false)
                .buildQueue();
        opened.add(queue);
        queue.start();
        return queue;
    }

    /** This queue deletes an item before the work starts. That saves a write, and loses the item if the consumer dies. */
    private Contender simpleQueue() {
        String path = newPath();
        ExecutorService threads = newThreads();
        SimpleDistributedQueue producer = new SimpleDistributedQueue(curator.get(0), path);
        return new Contender() {
            @Override
            public void consume(int session) {
                SimpleDistributedQueue queue = new SimpleDistributedQueue(curator.get(session), path);
                threads.submit(() -> {
                    while (true) {
                        queue.take();
                        progress.release();
                    }
                });
            }

            @Override
            public void put() throws Exception {
                producer.offer(ITEM);
            }
        };
    }

    private double paddockUpdates(int instances) throws Exception {
        String path = newPath();
        ServiceDiscovery registry = new ServiceDiscovery(paddock.get(0), path).curatorLayout();
        List<ServiceDiscovery.Registration> registrations = new ArrayList<>();
        for (int i = 0; i < instances; i++) {
            registrations.add(registry.register("web", new ServiceInstance("i" + i, "10.0.0.1", 1)));
            registrations.get(i).registered().get();
        }
        for (int session = 1; session <= FOLLOWERS; session++) {
            ServiceDiscovery.Service service =
                    new ServiceDiscovery(paddock.get(session), path).follow("web", Balancer.random());
            opened.add(service);
            service.ready().get().addListener(all -> progress.release());
        }
        opened.addAll(registrations);
        return updatesPerSecond(number -> registrations
                .get(number % instances)
                .update(new ServiceInstance("i" + number % instances, "10.0.0.1", port(number)))
                .get());
    }

    private double curatorUpdates(int instances) throws Exception {
        String path = newPath();
        var registry = curatorRegistry(0, path);
        for (int i = 0; i < instances; i++) {
            registry.registerService(curatorInstance(i, 1));
        }
        for (int session = 1; session <= FOLLOWERS; session++) {
            ServiceCache<Void> cache = curatorRegistry(session, path)
                    .serviceCacheBuilder()
                    .name("web")
                    .build();
            opened.add(cache);
            cache.start();
            cache.addListener(new ServiceCacheListener() {
                @Override
                public void cacheChanged() {
                    progress.release();
                }

                @Override
                public void stateChanged(CuratorFramework client, ConnectionState state) {}
            });
        }
        opened.add(registry);
        return updatesPerSecond(number -> registry.updateService(curatorInstance(number % instances, port(number))));
    }

    private org.apache.curator.x.discovery.ServiceDiscovery<Void> curatorRegistry(int session, String path) {
        return ServiceDiscoveryBuilder.builder(Void.class)
                .client(curator.get(session))
                .basePath(path)
                .build();
    }

    private static org.apache.curator.x.discovery.ServiceInstance<Void> curatorInstance(int number, int port) {
        return new org.apache.curator.x.discovery.ServiceInstance<>(
                "web", "i" + number, "10.0.0.1", port, null, null, 0, ServiceType.DYNAMIC, null);
    }

    /** Each update starts when all followers have seen the previous one. */
    private double updatesPerSecond(Update update) throws Exception {
        progress.drainPermits();
        long startNs = System.nanoTime();
        for (int number = 0; number < UPDATES; number++) {
            update.run(number);
            await(FOLLOWERS);
        }
        return UPDATES * 1e9 / (System.nanoTime() - startNs);
    }

    private static int port(int update) {
        return 2 + update % 65_521;
    }

    private void await(int permits) throws InterruptedException, TimeoutException {
        if (!progress.tryAcquire(permits, 2, TimeUnit.MINUTES)) {
            throw new TimeoutException("the round did not finish in 2 minutes");
        }
    }

    private void connect(int sessions) throws Exception {
        while (paddock.size() < sessions) {
            Client ours = Client.open(connectString);
            CuratorFramework theirs = CuratorFrameworkFactory.newClient(connectString, new RetryOneTime(10));
            theirs.start();
            ours.connected().get();
            theirs.blockUntilConnected();
            paddock.add(ours);
            curator.add(theirs);
        }
    }

    private ExecutorService newThreads() {
        ExecutorService threads = Executors.newCachedThreadPool();
        opened.add(() -> {
            threads.shutdownNow();
            threads.awaitTermination(1, TimeUnit.MINUTES);
        });
        return threads;
    }

    private String newPath() {
        return "/round" + paths++;
    }
}
