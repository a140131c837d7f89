package io.paddock.interop.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.CONTAINER;
import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.CreateMode.PERSISTENT_SEQUENTIAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT_WITH_TTL;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.EphemeralType;

/** The requests that fill a fixture. Recorded fixtures never change, so the test cannot expect an addition in earlier releases. */
final class Workload {

    static final String ROOT = "/app";

    /** The same subtree is written twice: before the last snapshot, and after it. */
    static final String IN_SNAPSHOT = ROOT + "/snapshot";

    static final String IN_LOG = ROOT + "/log";

    private static final List<ACL> OPEN = ZooDefs.Ids.OPEN_ACL_UNSAFE;

    private Workload() {}

    static void write(ZooKeeper client, String servers, String top) throws Exception {
        create(client, top, "");
        writeData(client, top);
        writeAcls(client, top);
        writeMultis(client, top);
        writeQuota(client, top);

        // The counter ends at 3, above the only child's number.
        create(client, top + "/queue", "");
        client.create(top + "/queue/item-", null, OPEN, PERSISTENT_SEQUENTIAL);
        client.delete(client.create(top + "/queue/item-", null, OPEN, PERSISTENT_SEQUENTIAL), 0);
        client.delete(client.create(top + "/queue/item-", null, OPEN, PERSISTENT_SEQUENTIAL), 0);

        create(client, top + "/live", "");
        client.create(top + "/live/lock-", bytes("held"), OPEN, EPHEMERAL_SEQUENTIAL);
        ZooKeeper closed = Owner.connect(servers);
        closed.create(top + "/live/closed", null, OPEN, EPHEMERAL);
        closed.close();

        client.create(top + "/container", null, OPEN, CONTAINER);
        create(client, top + "/container/child", "");
        long longest = EphemeralType.TTL.maxValue();
        client.create(top + "/long-ttl", null, OPEN, PERSISTENT_WITH_TTL, null, longest);
        // Only the child keeps this znode from expiring.
        client.multi(List.of(
                Op.create(top + "/ttl", null, OPEN, PERSISTENT_WITH_TTL, 1),
                Op.create(top + "/ttl/child", null, OPEN, PERSISTENT)));
    }

    private static void writeData(ZooKeeper client, String top) throws Exception {
        client.create(top + "/null", null, OPEN, PERSISTENT);
        client.create(top + "/binary", new byte[] {0, -1, -128, '\n', '"'}, OPEN, PERSISTENT);
        create(client, top + "/größe 世界", "first");
        client.setData(top + "/größe 世界", bytes("zwölf\n"), 0);
    }

    private static void writeAcls(ZooKeeper client, String top) throws Exception {
        client.create(top + "/private", bytes("hidden"), ZooDefs.Ids.CREATOR_ALL_ACL, PERSISTENT);
        create(client, top + "/shared", "");
        // The client looks for null in the list, which List.of does not allow.
        List<ACL> shared = Arrays.asList(
                new ACL(Perms.ALL, ZooDefs.Ids.AUTH_IDS),
                new ACL(Perms.READ | Perms.WRITE, new Id("ip", "192.0.2.0/24")),
                new ACL(Perms.READ, ZooDefs.Ids.ANYONE_ID_UNSAFE));
        client.setACL(top + "/shared", shared, 0);
    }

    private static void writeMultis(ZooKeeper client, String top) throws Exception {
        client.multi(List.of(
                Op.create(top + "/multi", null, OPEN, PERSISTENT),
                Op.create(top + "/multi/deleted", null, OPEN, PERSISTENT),
                Op.check(top + "/multi", 0),
                Op.setData(top + "/multi", bytes("changed"), 0),
                Op.delete(top + "/multi/deleted", 0)));
        List<Op> failing = List.of(Op.create(top + "/failed", null, OPEN, PERSISTENT), Op.check(top + "/multi", 7));
        assertThatThrownBy(() -> client.multi(failing)).isInstanceOf(KeeperException.BadVersionException.class);
    }

    private static void writeQuota(ZooKeeper client, String top) throws Exception {
        String quota = "/zookeeper/quota" + top;
        create(client, top + "/limited", "");
        create(client, quota, "");
        create(client, quota + "/limited", "");
        create(client, quota + "/limited/zookeeper_limits", "count=5,bytes=100");
        create(client, quota + "/limited/zookeeper_stats", "count=0,bytes=0");
        create(client, top + "/limited/child", "counted");
    }

    static void create(ZooKeeper client, String path, String data) throws KeeperException, InterruptedException {
        client.create(path, bytes(data), OPEN, PERSISTENT);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
