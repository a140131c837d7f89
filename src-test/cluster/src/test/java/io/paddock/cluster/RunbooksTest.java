package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes that operators commonly make to the data files of a stopped ensemble. The ensemble has been restarted once
 * since {@code /first} was created.
 */
@Tag("long")
class RunbooksTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private TestEnsemble ensemble;
    private long leader;

    @BeforeEach
    void writeAndRestart() throws Exception {
        ensemble = TestEnsemble.ofThree(directory, setup -> setup.shortLived());
        ensemble.start(LIMIT);
        create("/first");
        stopAll();
        ensemble.start(LIMIT);
        leader = ensemble.leader();
        Eventually.eventually(
                LIMIT, () -> assertThat(files(leader, "snapshot.*")).hasSize(2));
        create("/second");
        stopAll();
    }

    @AfterEach
    void end() throws IOException {
        ensemble.close();
    }

    /** Epochs that are lower than those of the data, as where a backup is put into another ensemble. */
    @Test
    void anEnsembleWithOutdatedEpochFilesServesItsData() throws Exception {
        for (long sid : ensemble.sids()) {
            Files.writeString(ensemble.dataOf(sid).resolve("acceptedEpoch"), "0");
            Files.writeString(ensemble.dataOf(sid).resolve("currentEpoch"), "0");
        }

        ensemble.start(LIMIT);

        create("/third");
        expectEverywhere("/first", "/second", "/third");
    }

    /** If it were elected, the two that are whole would end. */
    @Test
    @Tag("extended")
    void aMemberWhoseOldestLogWasRemovedGetsEverythingFromTheOthers() throws Exception {
        long cleaned = leader == 3 ? 2 : 3;
        Files.delete(files(cleaned, "log.*").get(0));

        ensemble.start(LIMIT);

        create("/third");
        expectEverywhere("/first", "/second", "/third");
        assertThat(ensemble.server(cleaned).log()).contains("A log file may have been deleted");
    }

    private void create(String path) throws Exception {
        try (Client client = Client.open(ensemble.connectString())) {
            client.blocking().create(NewNode.persistent(path));
        }
        expectEverywhere(path);
    }

    private void expectEverywhere(String... paths) throws Exception {
        for (long sid : ensemble.sids()) {
            try (Client client = Client.open(ensemble.server(sid).connectString())) {
                client.blocking().sync("/");
                for (String path : paths) {
                    assertThat(client.blocking().exists(path))
                            .as("%s at %d", path, sid)
                            .isPresent();
                }
            }
        }
    }

    /** The leader last, or the others would elect another. */
    private void stopAll() throws IOException {
        long last = ensemble.leader();
        for (long sid : ensemble.sids()) {
            if (sid != last) {
                ensemble.server(sid).stop();
            }
        }
        ensemble.server(last).stop();
    }

    private List<Path> files(long sid, String glob) throws IOException {
        return FileTree.list(ensemble.dataOf(sid), glob);
    }
}
