package io.paddock.tests.client.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction;
import io.paddock.client.recipes.GroupMembership;
import io.paddock.client.recipes.Queue;
import io.paddock.client.recipes.TreeCache;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.network.InFlightMeter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The shell and the client against a ZooKeeper whose data takes half of its heap. It exits if it has to copy the data. */
@Timeout(120)
@Tag("long")
class BytesInFlightTest {

    private static final long IN_FLIGHT_BYTES_MAX = 1 << 20;
    private static final int LARGE_ZNODES = 80;
    private static final int LARGE_BYTES = 400_000;
    private static final int PARENTS = 40;

    @TempDir
    Path directory;

    private ServerProcess server;
    private InFlightMeter meter;
    private Client client;

    @BeforeEach
    void start() throws Exception {
        server = ServerSetup.of(Installation.apache(), directory.resolve("server"))
                .config("forceSync", "no")
                .jvm("-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError")
                .start();
        meter = new InFlightMeter(server.port());
        client = Client.open(meter.connectString());
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        meter.close();
        server.close();
    }

    @Test
    void theClientReadsLargeZnodesAFewAtATime() throws Exception {
        createLargeZnodes();

        try (TreeCache cache = TreeCache.follow(client, "/large").ready().get()) {
            assertThat(cache.snapshot().children("/large")).hasSize(LARGE_ZNODES);
        }
        assertBounded("TreeCache");
        try (GroupMembership group =
                GroupMembership.follow(client, "/large").ready().get()) {
            assertThat(group.members()).hasSize(LARGE_ZNODES);
        }
        assertBounded("GroupMembership");
        assertThat(client.blocking().getChildrenData("/large")).hasSize(LARGE_ZNODES);
        assertBounded("getChildrenData");
    }

    @Test
    void theClientReadsLongListingsAFewAtATime() throws Exception {
        createLongListings();

        try (TreeCache cache = TreeCache.follow(client, "/lists").ready().get()) {
            assertThat(cache.snapshot().nodes()).hasSize(1 + PARENTS * 11);
        }
        assertBounded("TreeCache");
        client.blocking().deleteRecursive("/lists");
        assertThat(client.blocking().exists("/lists")).isEmpty();
        // The deletes have their own limit of 256 KB, which the last transaction may exceed.
        assertThat(meter.takePeakBytes()).isLessThan(IN_FLIGHT_BYTES_MAX * 3 / 2);
    }

    @Test
    void concurrentTakersListALongQueueAFewAtATime() throws Exception {
        Queue queue = new Queue(client, "/queue");
        queue.put(new byte[0]).get();
        Transaction backlog = new Transaction();
        for (int i = 0; i < 2_000; i++) {
            backlog.create(
                    NewNode.persistent("/queue/items/" + "item-".repeat(10)).sequential());
        }
        client.blocking().commit(backlog);
        meter.takePeakBytes();

        assertThat(queue.size().get()).isEqualTo(2_001);
        List<CompletableFuture<Queue.Item>> takes =
                IntStream.range(0, 24).mapToObj(i -> queue.take()).toList();

        takes.forEach(CompletableFuture::join);
        assertThat(client.blocking().getChildren("/queue/claims").names()).hasSize(takes.size());
        assertBounded("take");
    }

    @Test
    @Tag("extended")
    void theShellCopiesLargeZnodesAFewAtATime() throws Exception {
        createLargeZnodes();
        Path file = directory.resolve("large.jsonl");

        assertThat(shell("export /large " + file)).startsWith("Exported 81 znodes");
        assertThat(shell("import " + file)).isEqualTo("Created 0, replaced 0, 81 are the same\n");
        assertThat(shell("find /large", "du /large", "tree /large", "ls -l /large"))
                .hasLineCount(4 * 81);

        // A file of empty znodes brings no data by which the import could limit its reads.
        List<String> empty = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            empty.add(line.replace("x".repeat(LARGE_BYTES), ""));
        }
        Files.write(directory.resolve("empty.jsonl"), empty);
        assertThat(shell("import --overwrite " + directory.resolve("empty.jsonl")))
                .contains("replaced 80");
        Files.write(file, Files.readAllLines(file).subList(0, 22));
        assertThat(shell("import " + file + " /copy")).startsWith("Created 21");
    }

    @Test
    void theShellReadsLongListingsAFewAtATime() throws Exception {
        createLongListings();

        assertThat(shell("find /lists")).hasLineCount(1 + PARENTS * 11);
        assertThat(shell("ls -R -w /lists")).hasLineCount(1 + PARENTS * 11);
        assertThat(shell("du /lists")).hasLineCount(1 + PARENTS);
        assertThat(shell("export --dry-run /lists unused")).startsWith("Would export 441 znodes");
    }

    private String shell(String... commands) throws IOException {
        ShellOutcome outcome =
                ShellKind.PADDOCK.run(directory, List.of(commands), "-q", "-e", "-server", meter.connectString());
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        assertBounded(List.of(commands).toString());
        return outcome.out();
    }

    private void createLargeZnodes() throws Exception {
        for (int i = 0; i < LARGE_ZNODES; i++) {
            client.blocking()
                    .create(NewNode.persistent("/large/" + i)
                            .data("x".repeat(LARGE_BYTES))
                            .withParents());
            if (i % 16 == 15) {
                displaceCommittedLog();
            }
        }
        meter.takePeakBytes();
    }

    /** ZooKeeper keeps a copy of its last 500 transactions in the heap. */
    private void displaceCommittedLog() {
        CompletableFuture.allOf(IntStream.range(0, 501)
                        .mapToObj(i -> client.setData("/large", null, Client.ANY_VERSION))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /** Few children with long names, so that the stat of a parent does not show the size of its listing. */
    private void createLongListings() throws Exception {
        client.blocking().create(NewNode.persistent("/lists"));
        for (int parent = 0; parent < PARENTS; parent++) {
            Transaction transaction = new Transaction();
            transaction.create(NewNode.persistent("/lists/" + parent));
            for (int child = 0; child < 10; child++) {
                transaction.create(NewNode.persistent("/lists/" + parent + "/" + child + "n".repeat(10_000)));
            }
            client.blocking().commit(transaction);
        }
        meter.takePeakBytes();
    }

    private void assertBounded(String what) {
        assertThat(meter.takePeakBytes()).as(what).isBetween(1L, IN_FLIGHT_BYTES_MAX);
        assertThat(server.isAlive()).as("ZooKeeper runs after " + what).isTrue();
    }
}
