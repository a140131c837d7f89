package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two servers, each with an oracle file that says whether the server may continue without the other. */
@Tag("long")
class OracleTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    @ParameterizedTest(name = "beside {0}")
    @CsvSource({"paddock", "apache"})
    void eitherOfTwoServersContinuesWithTheOraclesPermissionAndTheOtherRejoins(String other) throws Exception {
        List<Installation> servers = List.of(
                Installation.paddock(), other.equals("apache") ? Installation.apache() : Installation.paddock());
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                servers,
                0,
                setup -> setup.config(
                        "oraclePath", setup.dataDir().resolveSibling("oracle").toString()))) {
            Path first = ensemble.directoryOf(1).resolve("oracle");
            Path second = Files.writeString(ensemble.directoryOf(2).resolve("oracle"), "0");
            ensemble.start(LIMIT);
            create(ensemble, 1, "/both");

            ensemble.server(2).kill();
            Eventually.eventually(
                    LIMIT,
                    () -> assertThat(ensemble.server(1).ask("srvr"))
                            .contains("the oracle does not allow this server to continue"));
            Files.writeString(first, "\uFEFF1\r\n"); // As an editor of Windows saves it.
            ensemble.awaitServing(LIMIT);
            create(ensemble, 1, "/both/first");
            ensemble.start(LIMIT);

            ensemble.server(1).kill();
            Files.writeString(first, "0");
            Files.writeString(second, "1");
            Eventually.eventually(LIMIT, () -> assertThat(ensemble.leader()).isEqualTo(2));
            create(ensemble, 2, "/both/first/second");
            ensemble.start(LIMIT);
            create(ensemble, 1, "/both/first/second/both");
            assertThat(ensemble.mode(1)).isEqualTo("follower");
        }
    }

    private static void create(TestEnsemble ensemble, long sid, String path) throws InterruptedException {
        try (Client client = Client.open(ensemble.server(sid).connectString())) {
            client.blocking().create(NewNode.persistent(path));
        }
    }
}
