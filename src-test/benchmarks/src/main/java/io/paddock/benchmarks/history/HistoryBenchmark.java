package io.paddock.benchmarks.history;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.log.LogCopy;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.SuperUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Generates logs, starts a server with a small heap on them, and searches all of them through the AdminServer. Meanwhile another client alternates
 * reads and writes, with a pause of 1 ms.
 *
 * <p>Usage: {@code src-test/benchmarks/run history [TRANSACTIONS [ROUNDS]]}. Ten million transactions take 1.4 GB in the temporary directory.
 */
public final class HistoryBenchmark {

    private static final int HEAP_MB = 128;
    private static final int ZNODES = 1_000;
    private static final int TRANSACTIONS_PER_LOG = 100_000;
    private static final byte[] VALUE = new byte[64];
    private static final long CALM_NANOS = 4_000_000_000L;

    /** Created by the first transaction and changed by the last. So the search reads every log, and the lookup of the previous value reads more. */
    private static final String RARE = "/rare";

    private record Search(double seconds, long transactions, int changes) {}

    private record Latencies(Histogram reads, Histogram writes) {}

    private HistoryBenchmark() {}

    public static void run(String[] args) throws IOException {
        int transactions = args.length > 0 ? Integer.parseInt(args[0]) : 10_000_000;
        int rounds = args.length > 1 ? Integer.parseInt(args[1]) : 3;
        Path directory = Files.createTempDirectory("history-benchmark");
        int adminPort = FreePorts.one();
        ServerSetup setup = ServerSetup.of(Installation.paddock(), directory)
                .jvm("-Xmx" + HEAP_MB + "m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError")
                .superUser()
                .config("admin.enableServer", "true")
                .config("admin.serverPort", Integer.toString(adminPort))
                .config("autopurge.purgeInterval", "0");
        try {
            long bytes = generate(Files.createDirectories(setup.dataDir().resolve("version-2")), transactions);
            System.out.printf(
                    Locale.ROOT,
                    "%,d transactions, %,d MB of records, heap of %d MB%n",
                    transactions,
                    bytes >> 20,
                    HEAP_MB);
            try (ServerProcess server = setup.start();
                    RawClient client = RawClient.session(server.port())) {
                Eventually.eventually(
                        Duration.ofMinutes(1),
                        () -> open(adminPort, "ruok").getInputStream().close());
                measure(client, after(CALM_NANOS)); // Warms up both processes.
                for (int round = 0; round < rounds; round++) {
                    round(client, adminPort);
                }
                System.out.println(server.ask("mntr")
                        .lines()
                        .filter(line -> line.contains("heap"))
                        .toList());
            }
        } finally {
            try (Stream<Path> files = Files.walk(directory)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            }
        }
    }

    private static void round(RawClient client, int adminPort) throws IOException {
        Latencies calm = measure(client, after(CALM_NANOS));
        CompletableFuture<Search> running = CompletableFuture.supplyAsync(() -> search(adminPort));
        Latencies meanwhile = measure(client, running::isDone);
        Search search = running.join();
        System.out.printf(
                Locale.ROOT,
                "search: %.1f s, %,d transactions, %d changes; read p99 %s; write p99 %s%n",
                search.seconds,
                search.transactions,
                search.changes,
                compare(calm.reads, meanwhile.reads),
                compare(calm.writes, meanwhile.writes));
    }

    private static String compare(Histogram calm, Histogram meanwhile) {
        double before = calm.getValueAtPercentile(99) / 1e6;
        double during = meanwhile.getValueAtPercentile(99) / 1e6;
        return String.format(Locale.ROOT, "%.2f -> %.2f ms (x %.2f)", before, during, during / before);
    }

    private static BooleanSupplier after(long nanos) {
        long end = System.nanoTime() + nanos;
        return () -> System.nanoTime() - end > 0;
    }

    private static Latencies measure(RawClient client, BooleanSupplier done) throws IOException {
        Latencies latencies = new Latencies(new Histogram(3), new Histogram(3));
        while (!done.getAsBoolean()) {
            time(client, Op.GET_DATA, Requests.read(path(1), false), latencies.reads);
            time(client, Op.SET_DATA, Requests.setData(path(1), VALUE, -1), latencies.writes);
        }
        return latencies;
    }

    private static void time(RawClient client, int type, Requests.Body body, Histogram latencies) throws IOException {
        LockSupport.parkNanos(1_000_000);
        long start = System.nanoTime();
        if (client.call(type, body).err() != 0) {
            throw new IOException("A request of type " + type + " failed");
        }
        latencies.recordValue(System.nanoTime() - start);
    }

    /** Follows all pages. */
    private static Search search(int adminPort) {
        long start = System.nanoTime();
        long transactions = 0;
        int changes = 0;
        String before = "";
        while (before != null) {
            String command = "history?recursive=true&path=" + RARE + before;
            try (JsonParser json = new JsonFactory()
                    .createParser(
                            ObjectReadContext.empty(), open(adminPort, command).getInputStream())) {
                while (json.nextToken() != null) {
                    switch (json.currentToken().isScalarValue() ? json.currentName() + "" : "") {
                        case "op" -> changes++;
                        case "transactions" -> transactions += json.getLongValue();
                        case "next" -> before = json.getValueAsString() == null ? null : "&before=" + json.getString();
                        default -> {}
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new Search((System.nanoTime() - start) / 1e9, transactions, changes);
    }

    private static URLConnection open(int adminPort, String command) throws IOException {
        URLConnection http = URI.create("http://127.0.0.1:" + adminPort + "/commands/" + command)
                .toURL()
                .openConnection();
        http.setRequestProperty("Authorization", SuperUser.AUTH);
        return http;
    }

    /** Writes the logs, and snapshots before and after them. Returns the bytes of the transactions. */
    private static long generate(Path directory, int transactions) throws IOException {
        Tree tree = new Tree(1);
        snapshot(tree, directory);
        long bytes = 0;
        for (int first = 1; first <= transactions; first += TRANSACTIONS_PER_LOG) {
            try (LogCopy log =
                    new LogCopy(new FileDisk(), directory.resolve("log." + Integer.toHexString(first)), null)) {
                for (int zxid = first; zxid < first + TRANSACTIONS_PER_LOG && zxid <= transactions; zxid++) {
                    Txn txn = transaction(zxid, transactions);
                    LoggedTxn logged = new LoggedTxn(new TxnHeader(1, zxid, zxid, zxid, txn.type()), txn, null);
                    Apply.replay(tree, logged);
                    byte[] payload = logged.encode();
                    bytes += payload.length;
                    log.append(payload);
                }
                log.finish();
            }
        }
        snapshot(tree, directory);
        return bytes;
    }

    /** Every tenth is a multi of two writes. */
    private static Txn transaction(int zxid, int last) {
        if (zxid <= ZNODES + 1) {
            String path = zxid == 1 ? RARE : path(zxid);
            return new Txn.Create(OpCode.CREATE, io.paddock.common.Path.of(path), VALUE, Acl.OPEN, false, -1, 0);
        }
        Txn set =
                new Txn.SetData(OpCode.SET_DATA, io.paddock.common.Path.of(zxid == last ? RARE : path(zxid)), VALUE, 1);
        return zxid % 10 == 1 ? new Txn.Multi(List.of(set, set)) : set;
    }

    private static String path(int number) {
        return "/service-instance-" + number % ZNODES;
    }

    private static void snapshot(Tree tree, Path directory) throws IOException {
        try (TreeCapture capture = tree.capture()) {
            new SnapshotWriter(new FileDisk(), directory, SnapshotOptions.DEFAULTS).write(capture);
        }
    }
}
