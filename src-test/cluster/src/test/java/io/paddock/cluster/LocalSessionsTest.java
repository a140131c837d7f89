package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code localSessionsEnabled} in an ensemble of Paddock and ZooKeeper servers, before and after a leader change. */
@Tag("long")
class LocalSessionsTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void localSessionsWriteOnEveryServerAndBecomeGlobalWithTheirFirstEphemeral() throws Exception {
        List<Installation> both = List.of(Installation.paddock(), Installation.apache(), Installation.paddock());
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                both,
                0,
                setup ->
                        setup.config("localSessionsEnabled", "true").config("localSessionsUpgradingEnabled", "true"))) {
            ensemble.start(LIMIT);
            everySessionWrites(ensemble, "first");
            ensemble.server(ensemble.leader()).kill();
            ensemble.awaitServing(LIMIT);
            ensemble.start(LIMIT);
            everySessionWrites(ensemble, "second");
        }
    }

    private static void everySessionWrites(TestEnsemble ensemble, String round) throws Exception {
        for (long sid : ensemble.sids()) {
            String path = "/" + round + sid;
            try (Client client = Client.open(ensemble.server(sid).connectString())) {
                client.blocking().create(NewNode.persistent(path));
                assertThat(globalSessions(ensemble, sid))
                        .as("at server %s", sid)
                        .isZero();
                client.blocking().create(NewNode.ephemeral(path + "/e"));
                assertThat(globalSessions(ensemble, sid))
                        .as("at server %s", sid)
                        .isOne();
            }
            Eventually.eventually(
                    LIMIT, () -> assertThat(globalSessions(ensemble, sid)).isZero());
        }
    }

    private static long globalSessions(TestEnsemble ensemble, long sid) throws Exception {
        return FourLetterWord.metric(ensemble.server(sid).port(), "zk_global_sessions");
    }
}
