package io.paddock.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.common.Acl;
import io.paddock.common.Zxid;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Irregular data that ZooKeeper writes by accident and then tolerates. The tests create the data with ZooKeeper's own
 * classes.
 */
@Tag("long")
class IrregularZooKeeperDataTest {
    private static final int ZNODES = 20;

    @TempDir
    Path directory;

    @Test
    void dataFromAStandaloneZooKeeperWhoseZxidRolledOverOpensInBothProducts() throws IOException, InterruptedException {
        writeSnapshot(new DataTree(), Zxid.COUNTER_MAX - ZNODES / 2);
        try (ServerProcess apache =
                        ServerSetup.of(Installation.apache(), directory).start();
                Client client = Client.open(apache.connectString())) {
            for (int i = 0; i < ZNODES; i++) {
                client.blocking().await(client.create(NewNode.persistent("/" + i)));
            }
        }

        try (ServerProcess next =
                        ServerSetup.of(Installation.paddock(), directory).start();
                Client client = Client.open(next.connectString())) {
            assertThat(client.blocking().await(client.getAllChildrenNumber("/")))
                    .isEqualTo(ZNODES + 3);
            client.blocking().await(client.create(NewNode.persistent("/later")));
        }

        try (ServerProcess back =
                        ServerSetup.of(Installation.apache(), directory).start();
                Client client = Client.open(back.connectString())) {
            assertThat(client.blocking().await(client.getAllChildrenNumber("/")))
                    .isEqualTo(ZNODES + 4);
        }
    }

    @Test
    void anAclThatZooKeepersReplayLostStopsTheStartUntilTheOperatorAcceptsTheLoss()
            throws IOException, InterruptedException, KeeperException {
        writeSnapshot(treeThatHasLostTheListOfA(), 4);
        assertThatThrownBy(() -> ServerSetup.of(Installation.paddock(), directory)
                        .start()
                        .close())
                .hasMessageContainingAll("the znode /a", "paddock.trustMissingAcls=true");

        try (ServerProcess trusting = ServerSetup.of(Installation.paddock(), directory)
                        .property("paddock.trustMissingAcls", "true")
                        .start();
                Client client = Client.open(trusting.connectString())) {
            assertThat(trusting.log()).contains("The ACL of /a,");
            assertThatThrownBy(() -> client.blocking().await(client.getData("/a")))
                    .hasMessageContaining("/a");
            assertThat(client.blocking().await(client.getAcl("/b")).acl())
                    .extracting(Acl::perms)
                    .containsExactly(Acl.READ | Acl.ADMIN);
        }
    }

    /** Two znodes get one new list while a snapshot is written. Replaying the second gives up the id that the first has just got again. */
    private static DataTree treeThatHasLostTheListOfA() throws IOException, KeeperException {
        List<ACL> list = List.of(new ACL(ZooDefs.Perms.READ | ZooDefs.Perms.ADMIN, new Id("world", "anyone")));
        DataTree running = new DataTree();
        running.createNode("/a", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, 1, 1);
        running.createNode("/b", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, 2, 2);
        ByteArrayOutputStream fuzzy = new ByteArrayOutputStream();
        running.serializeAcls(BinaryOutputArchive.getArchive(fuzzy));
        running.setACL("/a", list, 1);
        running.setACL("/b", list, 1);
        running.serializeNodes(BinaryOutputArchive.getArchive(fuzzy));

        DataTree restarted = new DataTree();
        restarted.deserialize(BinaryInputArchive.getArchive(new ByteArrayInputStream(fuzzy.toByteArray())), "tree");
        restarted.setACL("/a", list, 1);
        restarted.setACL("/b", list, 1);
        assertThatThrownBy(() -> restarted.getACL("/a", null)).hasMessageContaining("Failed to fetch acls");
        return restarted;
    }

    private void writeSnapshot(DataTree tree, long zxid) throws IOException {
        Path files = ServerSetup.of(Installation.apache(), directory).dataDir().resolve("version-2");
        File file = Files.createDirectories(files)
                .resolve("snapshot." + Long.toHexString(zxid))
                .toFile();
        tree.lastProcessedZxid = zxid;
        new FileSnap(files.toFile()).serialize(tree, Map.of(), file, false);
    }
}
