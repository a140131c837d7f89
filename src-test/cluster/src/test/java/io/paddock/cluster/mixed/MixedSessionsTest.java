package io.paddock.cluster.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.cluster.Contents;
import io.paddock.cluster.DeadSession;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Session expiry when this build leads before and after a ZooKeeper leader, which shares no session ages. */
@Tag("extended")
class MixedSessionsTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int SESSION_MS = 6_000;

    @Test
    void aLiveSessionSurvivesAZooKeeperLeaderInBetween(@TempDir Path directory) throws Exception {
        expectOnlyDeadSessionsToExpire(Installation.apache(), directory);
    }

    /** Server 2 runs the other installation. Servers 1 and 3 never restart, because a restart would discard any outdated ages. */
    static void expectOnlyDeadSessionsToExpire(Installation other, Path directory) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory,
                List.of(Installation.paddock(), other, Installation.paddock()),
                0,
                setup -> setup.config("tickTime", "500")
                        .config("initLimit", "40")
                        .beginsWithAQuorum())) {
            ensemble.startLedByTheThird(LIMIT);
            try (Client live = Client.builder(ensemble.server(1).connectString())
                    .sessionTimeout(Duration.ofMillis(SESSION_MS))
                    .open()) {
                live.blocking().create(NewNode.ephemeral("/live"));
                // Server 2 has the last transaction and a higher ID than server 1, so it wins the election.
                RawClient.session(ensemble.server(2).port()).close();
                ensemble.server(3).hang();
                ensemble.awaitMode(2, "leader", LIMIT);
                ensemble.server(3).goOn();
                ensemble.awaitMode(3, "follower", LIMIT);
                DeadSession.awaitOneExpiry(ensemble.server(2), SESSION_MS);

                ensemble.server(2).kill();
                long leader = ensemble.awaitLeader(LIMIT);
                DeadSession.awaitOneExpiry(ensemble.server(leader), SESSION_MS);
                assertThat(Contents.of(ensemble, leader)).containsKey("/live");
            }
        }
    }
}
