package io.paddock.benchmarks.client;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Lists a znode with a million children in pages, and deletes it with {@code zkCli.sh deleteall}. Meanwhile another client reads one small znode
 * about once per millisecond. Server and shell have their default settings.
 */
public final class MillionChildren {

    private static final String PARENT = "/parent";
    private static final int CHILDREN = 1_000_000;
    private static final int CHILDREN_PER_MULTI = 1_000;
    private static final int LISTINGS = 10;
    private static final int ROUNDS = 3;

    private interface Step {
        void run() throws Exception;
    }

    private MillionChildren() {}

    public static void run() throws Exception {
        Path directory =
                Files.createTempDirectory(Installation.repository().resolve("src-test/benchmarks/target"), "children");
        try (ServerProcess server = ServerSetup.of(Installation.paddock(), directory)
                        .jvm("-Xmx1000m")
                        .start();
                Client client = Client.open(server.connectString());
                Client other = Client.open(server.connectString())) {
            fill(client);
            measure("warm-up", other, () -> list(client));
            for (int round = 0; round < ROUNDS; round++) {
                measure("idle", other, () -> TimeUnit.SECONDS.sleep(3));
                measure(LISTINGS + " listings", other, () -> list(client));
            }
            measure("deleteall", other, () -> deleteAll(server));
            if (client.blocking().exists(PARENT).isPresent()) {
                throw new IllegalStateException("deleteall has left " + PARENT);
            }
        }
    }

    private static void fill(Client client) throws InterruptedException {
        client.blocking().create(NewNode.persistent(PARENT));
        for (int first = 0; first < CHILDREN; first += CHILDREN_PER_MULTI) {
            Transaction creates = new Transaction();
            for (int i = first; i < first + CHILDREN_PER_MULTI; i++) {
                creates.create(NewNode.persistent(PARENT + "/child-" + i));
            }
            client.blocking().commit(creates);
        }
    }

    private static void list(Client client) throws InterruptedException {
        for (int i = 0; i < LISTINGS; i++) {
            int count = 0;
            for (Iterator<String> names = client.blocking().iterateChildren(PARENT); names.hasNext(); names.next()) {
                count++;
            }
            if (count != CHILDREN) {
                throw new IllegalStateException("the listing has " + count + " children; expected " + CHILDREN);
            }
        }
    }

    private static void deleteAll(ServerProcess server) throws Exception {
        Path shell = Installation.repository().resolve("server/target/paddock/bin/zkCli.sh");
        int exitCode = new ProcessBuilder(shell.toString(), "-server", server.connectString(), "deleteall", PARENT)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start()
                .waitFor();
        if (exitCode != 0) {
            throw new IllegalStateException("deleteall exited with " + exitCode);
        }
    }

    private static void measure(String name, Client other, Step step) throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Histogram> reads = CompletableFuture.supplyAsync(() -> readUntil(done, other));
        long start = System.nanoTime();
        try {
            step.run();
        } finally {
            done.set(true);
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        Histogram nanos = reads.get();
        System.out.printf(
                Locale.ROOT,
                "%-12s %5.1f s; the other client's reads: p99 %.2f ms, slowest %.1f ms%n",
                name,
                seconds,
                nanos.getValueAtPercentile(99) / 1e6,
                nanos.getMaxValue() / 1e6);
    }

    private static Histogram readUntil(AtomicBoolean done, Client other) {
        Histogram nanos = new Histogram(3);
        while (!done.get()) {
            long start = System.nanoTime();
            other.getData("/").join();
            nanos.recordValue(System.nanoTime() - start);
            LockSupport.parkNanos(1_000_000);
        }
        return nanos;
    }
}
