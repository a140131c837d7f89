package io.paddock.tests.tools.doctor;

import static io.paddock.tests.tools.doctor.Diagnosis.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The doctor compares the data of running servers, and knows which voters their quorum needs. */
@Tag("long")
class RunningDataTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    private static void write(Client client, int count) {
        IntStream.range(0, count)
                .mapToObj(i -> client.setData("/", new byte[] {(byte) i}, Client.ANY_VERSION))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Test
    void aMixedEnsembleHasNoWarningsUnderLoadOrIdle() throws Exception {
        List<Installation> products = List.of(Installation.paddock(), Installation.apache(), Installation.paddock());
        try (TestEnsemble ensemble =
                TestEnsemble.of(directory, products, 0, setup -> setup.config("forceSync", "no"))) {
            ensemble.start(LIMIT);
            try (Client client = Client.open(ensemble.connectString())) {
                write(client, 128);
                CompletableFuture<Void> done = new CompletableFuture<>();
                CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                    while (!done.isDone()) {
                        client.create(NewNode.persistent("/churn").acl(PreparedData.RESTRICTED))
                                .join();
                        client.delete("/churn", Client.ANY_VERSION).join();
                    }
                });
                try {
                    for (int i = 0; i < Integer.getInteger("doctor.rounds", 5); i++) {
                        // A stalled machine may cause a lag, but never different data.
                        assertThat(Diagnosis.of(ensemble.connectString()).findings())
                                .noneMatch(finding -> finding.contains(" data "));
                    }
                } finally {
                    done.complete(null);
                }
                writer.join();
            }
            eventually(() -> {
                Diagnosis diagnosis = Diagnosis.of(ensemble.connectString());
                diagnosis.assertFinds("note version paddock.keepCreate2InMulti");
                assertThat(diagnosis.entries("notChecked")).noneMatch(entry -> entry.startsWith("data "));
            });
        }
    }

    /** ZooKeeper only logs such a difference. Server 2 rejoins with a snapshot that has the right zxid and one znode too many. */
    @Test
    void differentDataAndAnIndispensableVoterAreFound() throws Exception {
        Consumer<ServerSetup> weighted = setup -> setup.config("forceSync", "no")
                .config("group.1", "1:2:3")
                .config("weight.1", "10")
                .config("weight.2", "1")
                .config("weight.3", "1");
        try (TestEnsemble ensemble =
                TestEnsemble.of(directory, Collections.nCopies(3, Installation.apache()), 0, weighted)) {
            // Server 2 must not lead, because its end would close the client's connection.
            ensemble.server(1).start();
            ensemble.awaitServing(1, LIMIT);
            ensemble.start(LIMIT);
            try (Client client = Client.open(ensemble.server(1).connectString())) {
                write(client, 1);
                ensemble.server(2).kill();
                write(client, 1);
                PreparedData extra = new PreparedData().addParent("/extra", 0, 0);
                extra.tree().lastZxid(client.exists("/").join().orElseThrow().mzxid());
                extra.writeTo(ensemble.directoryOf(2).resolve("data"));
                ensemble.server(2).start();
                write(client, 128);
            }
            String odd = ensemble.server(2).connectString();
            eventually(() -> Diagnosis.of("--skip-znodes", ensemble.connectString())
                    .assertFinds(
                            "note version paddock.keepCreate2InMulti",
                            "blocker data node count: .*6 on " + odd + "[;.]",
                            "blocker data digest: .*\\d on " + odd + "[;.]",
                            "warning voters ensemble: .*server 1 fails"));
            assertThat(Diagnosis.of(ensemble.directoryOf(3)).findings())
                    .anyMatch(finding -> finding.matches("warning voters ensemble: .*server 1 fails.*"));
        }
    }
}
