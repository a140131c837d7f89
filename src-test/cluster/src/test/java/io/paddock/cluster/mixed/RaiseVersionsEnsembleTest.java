package io.paddock.cluster.mixed;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.compound.Extensions;
import io.paddock.cluster.Contents;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Raises versions and sequence numbers in an ensemble with a server that does not support the request.
 * {@link KeeperEnsembleTest} has a short form for CI.
 */
@Tag("extended")
class RaiseVersionsEnsembleTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    java.nio.file.Path directory;

    static List<Installation> olderServers() {
        return List.of(Installation.apache(), Installation.apache("3.5.10"));
    }

    @ParameterizedTest(name = "server {index}")
    @MethodSource("olderServers")
    void anOlderServerFollowsReplaysAndContinuesTheNumbersAsLeader(Installation older) throws Exception {
        try (TestEnsemble ensemble =
                TestEnsemble.of(directory, Installation.paddock(), Installation.paddock(), older)) {
            ensemble.start(LIMIT);
            if (ensemble.leader() == 3) {
                ensemble.server(3).kill();
                eventually(
                        LIMIT, () -> assertThat(ensemble.sids()).anyMatch(sid -> "leader".equals(ensemble.mode(sid))));
                ensemble.start(LIMIT);
            }
            try (Client viaFollower =
                    Client.open(ensemble.server(3 - ensemble.leader()).connectString())) {
                viaFollower.blocking().create(NewNode.persistent("/a").data("kept"));
                assertThat(Extensions.of(viaFollower)
                                .tryRaiseVersions("/a", 0, 0)
                                .get())
                        .isTrue();
                assertThat(Extensions.of(viaFollower)
                                .tryRaiseVersions("/a", 1_900_000_000, 40)
                                .get())
                        .isTrue();
            }
            expectEqual(ensemble);

            ensemble.server(3).kill();
            ensemble.start(LIMIT);
            expectEqual(ensemble);

            KeeperEnsembleTest.makeThirdLead(ensemble);
            try (Client client = Client.open(ensemble.server(1).connectString())) {
                assertThat(Extensions.of(client).tryRaiseVersions("/a", 0, 50).get())
                        .isFalse();
                assertThat(client.blocking().getData("/a").text()).isEqualTo("kept");
                assertThat(client.blocking().setData("/a", new byte[0], 40).version())
                        .isEqualTo(41);
                assertThat(client.blocking()
                                .create(NewNode.persistent("/a/").sequential())
                                .name())
                        .isEqualTo("1900000000");
            }
            expectEqual(ensemble);
        }
    }

    private static void expectEqual(TestEnsemble ensemble) throws Exception {
        if (ensemble.server(3).ask("srvr").contains("version: 3.5.")) { // It has no digests.
            assertThat(Contents.of(ensemble, 3))
                    .containsEntry("/a", Contents.of(ensemble, 1).get("/a"));
        } else {
            Contents.expectEqual(ensemble, List.of("/a"));
        }
    }
}
