package io.paddock.cluster.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.cluster.Contents;
import io.paddock.cluster.Scribe;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers of both kinds in one ensemble. */
class MixedEnsembleTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    /** The last one of each list begins with the first and leads; the others join. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"apache paddock paddock", "paddock apache apache", "paddock apache paddock", "apache paddock apache"})
    @Tag("extended")
    void everybodyShowsTheSame(String kinds) throws Exception {
        Installation[] members =
                List.of(kinds.split(" ")).stream().map(Installation::named).toArray(Installation[]::new);
        try (TestEnsemble ensemble = TestEnsemble.of(directory, List.of(members), 0, ServerSetup::beginsWithAQuorum)) {
            ensemble.server(1).begin();
            ensemble.server(3).begin();
            ensemble.awaitServing(3, LIMIT);
            assertThat(ensemble.mode(3)).isEqualTo("leader");
            try (Scribe scribe = new Scribe(ensemble.connectString(), "/a")) {
                scribe.awaitMore(50, LIMIT);
                ensemble.start(LIMIT);
                scribe.awaitMore(50, LIMIT);
                for (long sid : List.of(1L, 2L, 3L, 3L)) {
                    ensemble.server(sid).kill();
                    scribe.awaitMore(20, LIMIT);
                    ensemble.start(LIMIT);
                    scribe.awaitMore(20, LIMIT);
                }
                Contents.expectEqual(ensemble, scribe.finish());
            }
        }
    }

    /**
     * The members stand in a file whose name has a version, as servers of Apache's leave it. Who leads has it too, or those
     * servers are sent away as servers from the future.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"paddock apache paddock", "apache paddock apache"})
    @Tag("extended")
    void aConfigurationWithANumberIsTheSameForAll(String kinds) throws Exception {
        List<Installation> members =
                List.of(kinds.split(" ")).stream().map(Installation::named).toList();
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                members,
                0,
                setup -> setup.dynamicFile("zoo.cfg.dynamic.100000000").config("reconfigEnabled", "true"))) {
            ensemble.start(LIMIT);
            for (int i = 0; i < 2; i++) {
                long leader = ensemble.leader();
                ensemble.server(leader).kill();
                ensemble.awaitServing(LIMIT);
                ensemble.start(LIMIT);
            }
            for (long sid : ensemble.sids()) {
                try (Client client = Client.open(ensemble.server(sid).connectString())) {
                    assertThat(client.getData("/zookeeper/config").join().text())
                            .endsWith("\nversion=100000000");
                }
            }
        }
    }

    @Test
    void aClusterMovesToPaddockAndBackOneServerAtATime() throws Exception {
        Installation apache = Installation.apache();
        Installation paddock = Installation.paddock();
        try (TestEnsemble ensemble = TestEnsemble.of(directory, apache, apache, apache)) {
            ensemble.start(LIMIT);
            try (Scribe scribe = new Scribe(ensemble.connectString(), "/r")) {
                scribe.awaitMore(50, LIMIT);
                for (Installation next : List.of(paddock, apache)) {
                    for (long sid : ensemble.sids()) {
                        ensemble.server(sid).stop();
                        ensemble.replace(sid, next);
                        scribe.awaitMore(20, LIMIT);
                        ensemble.start(LIMIT);
                        scribe.awaitMore(20, LIMIT);
                    }
                }
                Contents.expectEqual(ensemble, scribe.finish());
            }
        }
    }
}
