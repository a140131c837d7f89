package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Server 1 misses more transactions than the leader keeps in memory, and catches up from the leader's log where
 * possible.
 */
@Tag("long")
class CatchUpFromLogTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int KEPT = 500;
    private static final String FROM_THE_LOG = "transactions from the log";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"paddock", "apache"})
    @Tag("extended")
    void aLaggingServerGetsTheLogAcrossAnEpochChangeWhileClientsWrite(String kind) throws Exception {
        try (TestEnsemble ensemble = ensemble(Installation.named(kind))) {
            leaveTheFirstBehind(ensemble);
            ensemble.server(2).kill(); // The third has the higher number, and leads again.
            ensemble.server(2).begin();
            ensemble.awaitServing(2, LIMIT);
            ensemble.awaitServing(3, LIMIT);
            write(ensemble, "/later", KEPT + 100, 10);
            long leader = ensemble.leader();
            long snapshots = snapshotsSent(ensemble, leader);
            try (Scribe scribe = new Scribe(ensemble.connectString(), "/s")) {
                scribe.awaitMore(20, LIMIT);
                ensemble.start(LIMIT);
                scribe.awaitMore(20, LIMIT);
                Contents.expectEqual(ensemble, scribe.finish());
            }
            assertThat(ensemble.server(leader).log()).containsPattern(FROM_THE_LOG + ", up to 0x[2-9]0000");
            assertThat(snapshotsSent(ensemble, leader)).isEqualTo(snapshots);

            ensemble.server(1).kill();
            ensemble.start(LIMIT);
            Contents.expectEqual(ensemble, List.of("/missed0", "/later0"));
        }
    }

    @Test
    @Tag("extended")
    void aLaggingServerGetsALogLargerThanBothHeapsWhileClientsWrite() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.ofThree(
                directory,
                setup -> setup.jvm("-Xmx96m", "-XX:TieredStopAtLevel=1")
                        .beginsWithAQuorum()
                        .property("zookeeper.txnLogSizeLimitInKb", "16384")
                        .property("zookeeper.snapshotSizeFactor", "0"))) {
            ensemble.startLedByTheThird(LIMIT);
            write(ensemble, "/large", 100, 100_000);
            Contents.expectEqual(ensemble, List.of("/large99"));
            ensemble.server(1).stop();
            try (Client client = Client.open(ensemble.server(3).connectString())) {
                for (int round = 0; round < 30; round++) {
                    byte[] value = new byte[50_000];
                    Arrays.fill(value, (byte) round);
                    IntStream.range(0, 100)
                            .mapToObj(i -> client.setData("/large" + i, value, -1))
                            .toList()
                            .forEach(CompletableFuture::join);
                }
            }
            long snapshots = snapshotsSent(ensemble, 3);

            try (Scribe scribe = new Scribe(ensemble.server(3).connectString(), "/s")) {
                scribe.awaitMore(20, LIMIT);
                ensemble.start(LIMIT);
                scribe.awaitMore(20, LIMIT);
                Contents.expectEqual(ensemble, scribe.finish());
            }

            assertThat(ensemble.server(3).log()).containsOnlyOnce("from the log in parts");
            assertThat(snapshotsSent(ensemble, 3)).isEqualTo(snapshots);
        }
    }

    @Test
    void aLaggingServerGetsASnapshotIfTheLogIsGone() throws Exception {
        try (TestEnsemble ensemble = ensemble(Installation.paddock())) {
            leaveTheFirstBehind(ensemble);
            // Files.walk would fail if a snapshot in progress were renamed.
            for (Path log : FileTree.list(ensemble.dataOf(3), "log.*")) {
                Files.delete(log);
            }
            ensemble.start(LIMIT);
            Contents.expectEqual(ensemble, List.of("/missed0"));
            assertThat(ensemble.server(3).log())
                    .contains("the log lacks transaction")
                    .doesNotContain(FROM_THE_LOG);
        }
    }

    private static long snapshotsSent(TestEnsemble ensemble, long sid) throws IOException {
        return FourLetterWord.metric(ensemble.server(sid).port(), "zk_snap_count");
    }

    private TestEnsemble ensemble(Installation first) throws IOException {
        List<Installation> members = List.of(first, Installation.paddock(), Installation.paddock());
        return TestEnsemble.of(
                directory,
                members,
                0,
                setup -> setup.shortLived()
                        .beginsWithAQuorum()
                        .config("snapCount", "400")
                        .property("zookeeper.commitLogCount", String.valueOf(KEPT)));
    }

    private static void leaveTheFirstBehind(TestEnsemble ensemble) throws Exception {
        ensemble.startLedByTheThird(LIMIT);
        write(ensemble, "/large", 100, 100_000);
        Contents.expectEqual(ensemble, List.of("/large99"));
        ensemble.server(1).stop();
        write(ensemble, "/missed", KEPT + 100, 10);
    }

    private static void write(TestEnsemble ensemble, String prefix, int nodes, int bytes) throws Exception {
        try (Client client = Client.open(ensemble.server(3).connectString())) {
            List<CompletableFuture<Created>> all = new ArrayList<>();
            for (int i = 0; i < nodes; i++) {
                all.add(client.create(NewNode.persistent(prefix + i).data("x".repeat(bytes))));
            }
            all.forEach(CompletableFuture::join);
        }
    }
}
