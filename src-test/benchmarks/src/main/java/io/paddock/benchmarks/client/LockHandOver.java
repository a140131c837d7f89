package io.paddock.benchmarks.client;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.recipes.Lock;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;

/**
 * Acquisitions per second of one lock: Paddock's {@link Lock} beside Curator's {@link InterProcessMutex}. Each contender has its own
 * session and thread, and releases the lock as soon as it has it. The libraries take turns against one server.
 *
 * <p>{@code -Dserver=apache} uses ZooKeeper's server instead of Paddock's.
 */
public final class LockHandOver {

    private static final String PATH = "/lock";
    private static final List<Integer> CONTENDERS = List.of(1, 2, 20, 200);
    private static final int ROUNDS = 31;
    private static final long ROUND_NS = 100_000_000L;
    private static final long WARM_UP_NS = 4_000_000_000L;

    /** Acquires the lock and returns what releases it. */
    private interface Contender {
        AutoCloseable acquire() throws Exception;
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<AutoCloseable> clients = new ArrayList<>();
    private final List<Contender> paddock = new ArrayList<>();
    private final List<Contender> curator = new ArrayList<>();

    private LockHandOver() {}

    public static void run() throws Exception {
        // With fsync, the disk limits both libraries. Without it, their own costs show.
        for (String forceSync : List.of("no", "yes")) {
            measure(forceSync);
        }
    }

    private static void measure(String forceSync) throws Exception {
        Path directory =
                Files.createTempDirectory(Installation.repository().resolve("src-test/benchmarks/target"), "locks");
        try (ServerProcess server = ServerSetup.of(Installation.underTest(), directory)
                .config("maxClientCnxns", "0")
                .config("forceSync", forceSync)
                .start()) {
            System.out.println("server: " + server.installation().name() + ", forceSync=" + forceSync);
            LockHandOver benchmark = new LockHandOver();
            try {
                benchmark.run(server.connectString());
            } finally {
                benchmark.close();
            }
        }
    }

    private void run(String servers) throws Exception {
        try (Client setUp = Client.open(servers)) {
            setUp.blocking().create(NewNode.persistent(PATH));
        }
        connect(servers, 10);
        rate(curator, WARM_UP_NS);
        rate(paddock, WARM_UP_NS);
        System.out.println("acquisitions per second: median (lowest to highest) of " + ROUNDS + " rounds");
        for (int count : CONTENDERS) {
            connect(servers, count);
            double[] ofCurator = new double[ROUNDS];
            double[] ofPaddock = new double[ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                ofCurator[round] = rate(curator.subList(0, count), ROUND_NS);
                ofPaddock[round] = rate(paddock.subList(0, count), ROUND_NS);
            }
            System.out.println(
                    count + " contenders: Curator " + summary(ofCurator) + ", Paddock " + summary(ofPaddock));
        }
    }

    /** Adds sessions until each library has this many. */
    private void connect(String servers, int count) throws InterruptedException {
        while (paddock.size() < count) {
            Client client = Client.open(servers);
            clients.add(client);
            client.blocking().await(client.connected());
            paddock.add(new Lock(client, PATH)::acquire);

            CuratorFramework framework = CuratorFrameworkFactory.newClient(servers, new RetryOneTime(100));
            clients.add(framework);
            framework.start();
            framework.blockUntilConnected();
            InterProcessMutex mutex = new InterProcessMutex(framework, PATH);
            curator.add(() -> {
                mutex.acquire();
                return mutex::release;
            });
        }
    }

    private double rate(List<Contender> contenders, long durationNs) throws Exception {
        AtomicBoolean held = new AtomicBoolean();
        long startNs = System.nanoTime();
        List<Callable<Integer>> loops = new ArrayList<>();
        for (Contender contender : contenders) {
            loops.add(() -> contend(contender, held, startNs + durationNs));
        }
        long acquisitions = 0;
        for (Future<Integer> loop : threads.invokeAll(loops)) {
            acquisitions += loop.get();
        }
        return acquisitions * 1e9 / (System.nanoTime() - startNs);
    }

    private static int contend(Contender contender, AtomicBoolean held, long endNs) throws Exception {
        int acquisitions = 0;
        while (System.nanoTime() - endNs < 0) {
            AutoCloseable release = contender.acquire();
            try (release) {
                if (held.getAndSet(true)) {
                    throw new IllegalStateException("Two contenders hold the lock");
                }
                acquisitions++;
                held.set(false);
            }
        }
        return acquisitions;
    }

    private static String summary(double[] rates) {
        Arrays.sort(rates);
        return String.format(Locale.ROOT, "%,.0f (%,.0f to %,.0f)", rates[ROUNDS / 2], rates[0], rates[ROUNDS - 1]);
    }

    /** In parallel, because ZooKeeper's client pauses for 100 ms when it closes. */
    private void close() throws InterruptedException {
        List<Callable<Void>> closes = new ArrayList<>();
        for (AutoCloseable client : clients) {
            closes.add(() -> {
                client.close();
                return null;
            });
        }
        threads.invokeAll(closes);
        threads.shutdown();
    }
}
