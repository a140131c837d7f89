package io.paddock.benchmarks.testing;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testing.TestEnsemble;
import io.paddock.testing.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.curator.test.TestingCluster;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;

/**
 * Measures the cost of a server inside a test: Paddock's test server, or Curator's {@code TestingServer}, which embeds
 * ZooKeeper. A run measures only one of them, because the first start in a process is also a result. Arguments:
 * {@code paddock} or {@code curator}, and the number of starts (default 200).
 */
public final class TestServerStarts {

    /** The shortest that ZooKeeper grants with its default tick. */
    private static final int SESSION_MS = 6_000;

    private static final int SETTLE_MS = 3_000;
    private static final int ENSEMBLES = 3;

    /** A server of either kind. */
    private interface Kind {
        Running start() throws Exception;
    }

    /** A running server. */
    private interface Running extends AutoCloseable {
        String connectString();

        /** Lets a session expire whose client is gone. */
        void expireTheAbsent();

        @Override
        void close() throws IOException;
    }

    private TestServerStarts() {}

    public static void main(String[] args) throws Exception {
        if (args.length < 1 || !List.of("paddock", "curator").contains(args[0])) {
            System.err.println("Usage: TestServerStarts paddock|curator [starts]");
            System.exit(2);
        }
        int starts = args.length > 1 ? Integer.parseInt(args[1]) : 200;
        boolean ours = args[0].equals("paddock");
        measure(args[0], ours ? TestServerStarts::paddock : TestServerStarts::curator, starts);
        print(args[0], "three members, until a client is there", ms(ensemble(ours)));
        System.exit(0); // Whatever is left over.
    }

    private static Running paddock() {
        TestServer server = TestServer.start();
        return new Running() {
            @Override
            public String connectString() {
                return server.connectString();
            }

            @Override
            public void expireTheAbsent() {
                server.passTime(Duration.ofMillis(2 * SESSION_MS));
            }

            @Override
            public void close() {
                server.close();
            }
        };
    }

    private static Running curator() throws Exception {
        TestingServer server = new TestingServer();
        return new Running() {
            @Override
            public String connectString() {
                return server.getConnectString();
            }

            @Override
            public void expireTheAbsent() {
                // It expires when its time has come.
            }

            @Override
            public void close() throws IOException {
                server.close();
            }
        };
    }

    /** The best of some: elections depend on luck. */
    private static long ensemble(boolean ours) throws Exception {
        long best = Long.MAX_VALUE;
        for (int i = 0; i < ENSEMBLES; i++) {
            long begin = System.nanoTime();
            if (ours) {
                try (TestEnsemble ensemble = TestEnsemble.of(3)) {
                    connect(ensemble.connectString()).close();
                    best = Math.min(best, System.nanoTime() - begin);
                }
            } else {
                try (TestingCluster ensemble = new TestingCluster(3)) {
                    ensemble.start();
                    connect(ensemble.getConnectString()).close();
                    best = Math.min(best, System.nanoTime() - begin);
                }
            }
        }
        return best;
    }

    private static void measure(String name, Kind kind, int starts) throws Exception {
        long firstNanos = System.nanoTime();
        Running first = kind.start();
        connect(first.connectString()).close();
        firstNanos = System.nanoTime() - firstNanos;
        first.close();
        Thread.sleep(SETTLE_MS);
        int threads = Thread.getAllStackTraces().size();
        int ports = listening();

        long[] startNanos = new long[starts];
        long allNanos = System.nanoTime();
        for (int i = 0; i < starts; i++) {
            long begin = System.nanoTime();
            Running server = kind.start();
            startNanos[i] = System.nanoTime() - begin;
            server.close();
        }
        allNanos = System.nanoTime() - allNanos;
        Thread.sleep(SETTLE_MS);
        int threadsLeft = Thread.getAllStackTraces().size() - threads;
        int portsLeft = listening() - ports;
        Arrays.sort(startNanos);

        print(name, "first start, with its first client", ms(firstNanos));
        print(name, "next start, median", ms(startNanos[starts / 2]));
        print(name, "next start, slowest of 20", ms(startNanos[starts - 1 - starts / 20]));
        print(name, starts + " starts and stops", ms(allNanos));
        print(name, "threads left", Integer.toString(threadsLeft));
        print(name, "ports left", Integer.toString(portsLeft));
        print(name, "a test that lets a session expire", ms(expiry(kind)));
    }

    private static void print(String name, String what, String figure) {
        System.out.printf(Locale.ROOT, "%-8s %-36s %10s%n", name, what, figure);
    }

    private static String ms(long nanos) {
        return String.format(Locale.ROOT, "%.1f ms", nanos / 1e6);
    }

    private static ZooKeeper connect(String servers) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(servers, SESSION_MS, event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        });
        if (!connected.await(60, TimeUnit.SECONDS)) {
            throw new IOException("no connection to " + servers);
        }
        return client;
    }

    /** From the start of the server to its end: somebody sees that the ephemeral znode of a client that vanished is gone. */
    private static long expiry(Kind kind) throws Exception {
        long begin = System.nanoTime();
        try (Running server = kind.start()) {
            ZooKeeper observer = connect(server.connectString());
            CountDownLatch gone = new CountDownLatch(1);
            Client vanishing = Client.builder(server.connectString())
                    .sessionTimeout(Duration.ofMillis(SESSION_MS))
                    .open();
            vanishing.create(NewNode.ephemeral("/mine")).get();
            observer.exists("/mine", event -> gone.countDown());
            vanishing.abandon().get();
            server.expireTheAbsent();
            if (!gone.await(60, TimeUnit.SECONDS)) {
                throw new IOException("the session did not expire");
            }
            observer.close();
        }
        return System.nanoTime() - begin;
    }

    /** Ports on which this process listens, on Linux; elsewhere 0. */
    private static int listening() throws IOException {
        Path self = Path.of("/proc/self");
        if (!Files.isDirectory(self)) {
            return 0;
        }
        Set<String> sockets = new HashSet<>();
        try (Stream<Path> files = Files.list(self.resolve("fd"))) {
            for (Path file : files.toList()) {
                if (Files.isSymbolicLink(file)) {
                    String target = Files.readSymbolicLink(file).toString();
                    sockets.add(target.replaceAll("\\D", ""));
                }
            }
        }
        int count = 0;
        for (String table : List.of("net/tcp", "net/tcp6")) {
            for (String line : Files.readAllLines(self.resolve(table))) {
                String[] fields = line.strip().split("\\s+", -1);
                if (fields[3].equals("0A") && sockets.contains(fields[9])) {
                    count++;
                }
            }
        }
        return count;
    }
}
