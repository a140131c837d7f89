package io.paddock.interop.failover;

import static io.paddock.interop.failover.PinnedClient.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Leader changes in an ensemble with a ZooKeeper server. Of servers with the same data, the one with the highest ID wins an election. */
@Tag("long")
class MixedLeaderChangeTest {

    private static final Installation PADDOCK = Installation.paddock();
    private static final Installation ZOOKEEPER = Installation.apache();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void aZooKeeperFollowerDoesNotCostTheConnections() throws Exception {
        try (TestEnsemble ensemble = ensemble(ZOOKEEPER, PADDOCK, PADDOCK)) {
            ensemble.startLedByTheThird(LIMIT);
            try (PinnedClient client = new PinnedClient(ensemble.server(2).connectString())) {
                ensemble.server(3).kill();
                assertThat(client.create("/a", CreateMode.EPHEMERAL))
                        .succeedsWithin(LIMIT)
                        .isEqualTo(Code.OK);
                client.syncAndExpectNoDisconnect();
                assertThat(ensemble.leader()).isEqualTo(2);
            }
        }
    }

    @Test
    void aChangeToOrFromAZooKeeperLeaderClosesTheConnections() throws Exception {
        try (TestEnsemble ensemble = ensemble(PADDOCK, ZOOKEEPER, PADDOCK)) {
            ensemble.startLedByTheThird(LIMIT);
            killLeaderAndExpectDisconnect(ensemble, 3);
            assertThat(ensemble.server(1).ask("mntr")).containsPattern("_leader_change_connections_closed\t[1-9]");
            ensemble.start(LIMIT);
            killLeaderAndExpectDisconnect(ensemble, 2);
        }
    }

    private static void killLeaderAndExpectDisconnect(TestEnsemble ensemble, long leader) throws IOException {
        assertThat(ensemble.leader()).isEqualTo(leader);
        try (PinnedClient client = new PinnedClient(ensemble.server(1).connectString());
                PinnedClient atServer2 = new PinnedClient(ensemble.server(2).connectString())) {
            atServer2.syncAndExpectNoDisconnect(); // Server 2 is now not behind server 1.
            ensemble.server(leader).kill();
            client.await(KeeperState.Disconnected);
            ensemble.awaitServing(LIMIT);
        }
    }

    private TestEnsemble ensemble(Installation... voters) throws IOException {
        return TestEnsemble.of(directory, List.of(voters), 0, setup -> setup.beginsWithAQuorum());
    }
}
