package io.paddock.cluster.mixed;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Http;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.SuperUser;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leadership transfer in an ensemble with a server that does not support it. */
@Tag("long")
class MixedTransferTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Pattern ADMIN_PORT = Pattern.compile("Started AdminServer on address \\S+, port (\\d+)");

    @Test
    void zooKeeperIsNoSuccessorButFollowsOne(@TempDir Path directory) throws Exception {
        expectTransfersAround(Installation.apache(), directory);
    }

    /** Server 1 runs the other installation. */
    static void expectTransfersAround(Installation other, Path directory) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                List.of(other, Installation.paddock(), Installation.paddock()),
                0,
                setup -> setup.adminServer(0)
                        .superUser()
                        .config("admin.serverAddress", "127.0.0.1")
                        .beginsWithAQuorum())) {
            ensemble.startLedByTheThird(LIMIT);

            assertThat(transfer(ensemble, 3, "?server_id=1")).contains("server 1 runs ZooKeeper");
            assertThat(transfer(ensemble, 3, "")).containsPattern("\"leader_id\" ?: 2");
            eventually(LIMIT, () -> assertThat(ensemble.server(2).ask("mntr")).contains("zk_synced_followers\t2"));

            ensemble.server(2).stop();
            assertThat(ensemble.server(2).log())
                    .as("server 1 would need the stopping leader to confirm a successor")
                    .doesNotContain("server 2 transfers leadership");
            ensemble.awaitServing(1, LIMIT);
            ensemble.awaitServing(3, LIMIT);
        }
    }

    private static String transfer(TestEnsemble ensemble, long leader, String query) throws Exception {
        String port = eventually(LIMIT, () -> {
            Matcher line = ADMIN_PORT.matcher(ensemble.server(leader).log());
            assertThat(line.find()).isTrue();
            return line.group(1);
        });
        String url = "http://127.0.0.1:" + port + "/commands/transfer_leadership" + query;
        return Http.post(url, "Authorization", SuperUser.AUTH).body();
    }
}
