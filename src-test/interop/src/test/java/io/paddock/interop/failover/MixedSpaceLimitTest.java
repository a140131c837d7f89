package io.paddock.interop.failover;

import static io.paddock.interop.failover.PinnedClient.LIMIT;
import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.testsupport.Installation;
import io.paddock.testsupport.TestEnsemble;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.KeeperException.APIErrorException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A Paddock leader enforces its space limit with a ZooKeeper follower. */
@Tag("long")
class MixedSpaceLimitTest {

    private static final byte[] LARGE = new byte[100_000];

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /** Server 2 never starts, so every commit needs the ZooKeeper server. */
    @Test
    void aZooKeeperFollowerPassesOnTheRefusalAndStaysInSync() throws Exception {
        List<Installation> voters = List.of(Installation.apache(), Installation.paddock(), Installation.paddock());
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory, voters, 0, setup -> setup.beginsWithAQuorum().config("maxTreeBytes", "150000"))) {
            ensemble.server(1).begin();
            ensemble.server(3).begin();
            ensemble.awaitServing(LIMIT);
            assertThat(ensemble.mode(3)).isEqualTo("leader");
            try (PinnedClient client = new PinnedClient(ensemble.server(1).connectString())) {
                ZooKeeper zk = client.zk();
                zk.create("/first", LARGE, OPEN_ACL_UNSAFE, PERSISTENT);
                zk.create("/lock", null, OPEN_ACL_UNSAFE, EPHEMERAL);

                Op second = Op.create("/second", LARGE, OPEN_ACL_UNSAFE, PERSISTENT);
                assertThatThrownBy(() -> zk.create("/second", LARGE, OPEN_ACL_UNSAFE, PERSISTENT))
                        .isInstanceOf(APIErrorException.class);
                assertThatThrownBy(() -> zk.setData("/lock", LARGE, -1)).isInstanceOf(APIErrorException.class);
                assertThatThrownBy(() -> zk.multi(List.of(Op.delete("/lock", -1), second)))
                        .isInstanceOf(APIErrorException.class);
                zk.multi(List.of(second, Op.delete("/first", -1)));

                client.syncAndExpectNoDisconnect();
                assertThat(zk.getChildren("/", false)).containsExactlyInAnyOrder("zookeeper", "lock", "second");
                assertThat(ensemble.server(1).ask("mntr")).containsPattern("zk_digest_mismatches_count\\s+0\\n");
            }
        }
    }
}
