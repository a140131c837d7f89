package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Server 1 has the weight 10 beside two servers with the weight 1, and comes back with an empty disk. */
@Tag("long")
class HeavyVoterTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    private TestEnsemble ensemble;

    @BeforeEach
    void write() throws Exception {
        ensemble = TestEnsemble.ofThree(
                directory,
                setup -> setup.shortLived()
                        .config("tickTime", "200")
                        .config("initLimit", "10")
                        .config("syncLimit", "50")
                        .config("maxSessionTimeout", "40000")
                        .config("group.1", "1:2:3")
                        .config("weight.1", "10"));
        ensemble.start(LIMIT);
        for (long sid : ensemble.sids()) {
            try (Client client = Client.open(ensemble.server(sid).connectString())) {
                client.blocking().create(NewNode.persistent("/from" + sid).data("kept"));
            }
        }
    }

    @AfterEach
    void end() throws IOException {
        ensemble.close();
    }

    @Test
    void theHeavyVoterWaitsForPausedServersAndGetsTheirData() throws Exception {
        loseDisk(1);
        ensemble.server(2).hang();
        ensemble.server(3).hang();
        ensemble.server(1).begin();
        // This line comes after the wait for unreachable voters would have ended.
        ensemble.server(1).awaitLog(LIMIT, "so it waits for the votes of all voters");
        ensemble.server(2).goOn();
        ensemble.server(3).goOn();

        ensemble.awaitServing(LIMIT);

        assertThat(read(1, "/from2")).isEqualTo("kept");
        assertThat(ensemble.server(1).log()).contains("Writes that only this server had acknowledged are lost");
    }

    @Test
    @Tag("extended")
    void aLateServerKeepsItsDataUntilAnOperatorDecides() throws Exception {
        ensemble.server(1).kill();
        ensemble.server(2).kill();
        ensemble.server(3).kill();
        ensemble.start(LIMIT); // The data is now from a later epoch than that of a new ensemble.
        ensemble.server(2).kill();
        ensemble.server(3).kill();
        loseDisk(1);
        ensemble.server(1).begin();
        ensemble.awaitServing(1, LIMIT);
        ensemble.server(1).awaitLog(LIMIT, "starts a new ensemble by itself");

        ensemble.server(2).begin();
        Eventually.eventually(
                LIMIT, () -> assertThat(ensemble.server(2).isAlive()).isFalse());
        assertThat(ensemble.server(2).startAndAwaitExit()).isNotZero();
        assertThat(ensemble.server(2).log()).contains("An operator must decide which data is correct");

        loseDisk(1);
        Files.delete(ensemble.dataOf(2).resolve("paddock.quarantine"));
        ensemble.server(2).begin();
        ensemble.server(3).begin();
        Eventually.eventually(
                LIMIT, () -> assertThat(ensemble.server(2).ask("srvr")).isNotEmpty());
        ensemble.server(1).begin();
        ensemble.awaitServing(LIMIT);
        assertThat(read(1, "/from2")).isEqualTo("kept");
    }

    @Test
    void aServerThatReturnsAfterAForcedStartKeepsItsNewerWritesAside() throws Exception {
        long behind = ensemble.server(2).ask("srvr").contains("Mode: leader") ? 3 : 2;
        long newest = 5 - behind;
        ensemble.server(behind).stop(); // No write has waited for its log, so a kill could leave it without one.
        try (Client client = Client.open(ensemble.server(newest).connectString())) {
            client.blocking().create(NewNode.persistent("/given-up"));
        }
        loseDisk(1); // First, because a leader that stops would transfer its leadership, and begin another epoch.
        ensemble.server(newest).stop();
        Files.createDirectory(ensemble.dataOf(1));
        for (Path file : FileTree.list(ensemble.dataOf(behind))) {
            Files.copy(file, ensemble.dataOf(1).resolve(file.getFileName()));
        }
        ensemble.server(1).begin();
        ensemble.awaitServing(1, LIMIT);

        ensemble.server(newest).begin();
        ensemble.awaitServing(newest, LIMIT);

        Eventually.eventually(
                LIMIT,
                () -> assertThat(ensemble.server(newest).log())
                        .containsPattern("WARN .*The leader lacks this server's transactions"));
        assertThat(ensemble.dataOf(newest).resolve("paddock.diverged-1-log"))
                .content(StandardCharsets.ISO_8859_1)
                .contains("/given-up");
    }

    private void loseDisk(long sid) throws IOException {
        if (ensemble.server(sid).isAlive()) {
            ensemble.server(sid).kill();
        }
        Files.move(
                ensemble.dataOf(sid),
                Files.createTempDirectory(directory, "lost").resolve("version-2"));
        Files.deleteIfExists(ensemble.dataOf(sid).resolveSibling("paddock.had-data"));
    }

    private String read(long sid, String path) throws Exception {
        try (Client client = Client.open(ensemble.server(sid).connectString())) {
            return client.blocking().getData(path).text();
        }
    }
}
