package io.paddock.benchmarks.stacks;

import static io.paddock.client.Client.ANY_VERSION;

import io.paddock.benchmarks.stacks.Row.Job;
import io.paddock.benchmarks.stacks.Row.Load;
import io.paddock.client.AccessList;
import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.ReadBatch;
import io.paddock.client.Transaction;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.WatchType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/** The blocking calls. Where Curator has no such call, the counterpart is the call of the ZooKeeper client inside Curator. */
final class CallRows {

    private interface Call<C> {
        void run(C client, Fixture fixture) throws Exception;
    }

    private CallRows() {}

    static List<Row> all() {
        return List.of(
                onData(
                        "exists",
                        (c, f) -> c.exists(f.path),
                        (c, f) -> c.checkExists().forPath(f.path)),
                onData(
                        "getData",
                        (c, f) -> c.getData(f.path),
                        (c, f) -> c.getData().forPath(f.path)),
                onData(
                        "getAcl",
                        (c, f) -> c.getAcl(f.path),
                        (c, f) -> c.getACL().forPath(f.path)),
                onData(
                        "getConfig",
                        (c, f) -> c.getConfig(),
                        (c, f) -> c.getConfig().forEnsemble()),
                onData("whoAmI", (c, f) -> c.whoAmI(), (c, f) -> inner(c).whoAmI()),
                onData("sync", (c, f) -> c.sync(f.path), (c, f) -> {
                    c.sync().inBackground((client, event) -> f.signal()).forPath(f.path);
                    f.awaitSignals(1);
                }),
                onData("getEphemerals", (c, f) -> c.getEphemerals(f.path), (c, f) -> inner(c).getEphemerals(f.path)),
                onData(
                        "addWatch-removeWatches",
                        (c, f) -> {
                            c.addWatch(f.path, AddWatchMode.PERSISTENT, event -> {});
                            c.removeWatches(f.path, WatchType.ANY);
                        },
                        (c, f) -> {
                            inner(c).addWatch(f.path, event -> {}, org.apache.zookeeper.AddWatchMode.PERSISTENT);
                            inner(c).removeAllWatches(f.path, WatcherType.Any, false);
                        }),
                onData("hasWatch", (c, f) -> c.hasWatch(f.path, WatchType.ANY), null),
                onData("connect-addAuth-close", CallRows::paddockSession, CallRows::curatorSession)
                        .withFsyncs(2),
                onData(
                                "setData",
                                (c, f) -> c.setData(f.path, new byte[f.size], ANY_VERSION),
                                (c, f) -> c.setData().forPath(f.path, new byte[f.size]))
                        .withFsyncs(1),
                onData(
                                "createOrSet",
                                (c, f) ->
                                        c.createOrSet(NewNode.persistent(f.path).data(new byte[f.size])),
                                (c, f) -> c.create().orSetData().forPath(f.path, new byte[f.size]))
                        .withFsyncs(1),
                onData("update", (c, f) -> c.update(f.path, old -> old.data()), (c, f) -> {
                            Stat stat = new Stat();
                            byte[] data = c.getData().storingStatIn(stat).forPath(f.path);
                            c.setData().withVersion(stat.getVersion()).forPath(f.path, data);
                        })
                        .withFsyncs(1),
                onData(
                                "setAcl",
                                (c, f) -> c.setAcl(
                                        f.path,
                                        AccessList.empty()
                                                .anyone(ZooDefs.Perms.ALL)
                                                .toList(),
                                        ANY_VERSION),
                                (c, f) -> c.setACL()
                                        .withACL(List.of(new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone"))))
                                        .forPath(f.path))
                        .withFsyncs(1),
                onData(
                                "create",
                                (c, f) ->
                                        c.create(NewNode.persistent(f.newPath()).data(new byte[f.size])),
                                (c, f) -> c.create().forPath(f.newPath(), new byte[f.size]))
                        .withFsyncs(1),
                onData(
                                "create-protected",
                                (c, f) -> c.create(NewNode.persistent(f.path + "/n")
                                        .protectedSequential()
                                        .data(new byte[f.size])),
                                (c, f) -> c.create()
                                        .withProtection()
                                        .withMode(CreateMode.PERSISTENT_SEQUENTIAL)
                                        .forPath(f.path + "/n", new byte[f.size]))
                        .withFsyncs(1),
                onData(
                                "create-parents",
                                (c, f) -> c.create(NewNode.persistent(f.newPath() + "/a/b")
                                        .withParents()
                                        .data(new byte[f.size])),
                                (c, f) -> c.create()
                                        .creatingParentsIfNeeded()
                                        .forPath(f.newPath() + "/a/b", new byte[f.size]))
                        .withFsyncs(1),
                onData(
                                "create-delete",
                                (c, f) -> c.delete(
                                        c.create(NewNode.persistent(f.newPath()).data(new byte[f.size]))
                                                .path(),
                                        ANY_VERSION),
                                (c, f) -> c.delete().forPath(c.create().forPath(f.newPath(), new byte[f.size])))
                        .withFsyncs(2),
                onData(
                                "create-deleteGuaranteed",
                                (c, f) -> c.deleteGuaranteed(
                                        c.create(NewNode.persistent(f.newPath()).data(new byte[f.size]))
                                                .path(),
                                        ANY_VERSION),
                                (c, f) -> c.delete()
                                        .guaranteed()
                                        .forPath(c.create().forPath(f.newPath(), new byte[f.size])))
                        .withFsyncs(2),
                onChildren(
                                "commit",
                                10,
                                (c, f) -> {
                                    Transaction writes = new Transaction();
                                    children(f).forEach(child -> writes.setData(child, new byte[100], ANY_VERSION));
                                    c.commit(writes);
                                },
                                (c, f) -> inner(c).multi(children(f).stream()
                                        .map(child -> Op.setData(child, new byte[100], -1))
                                        .toList()))
                        .withFsyncs(1),
                onChildren(
                        "read",
                        10,
                        (c, f) -> {
                            ReadBatch reads = new ReadBatch();
                            children(f).forEach(reads::data);
                            c.read(reads);
                        },
                        (c, f) -> inner(c).multi(
                                        children(f).stream().map(Op::getData).toList())),
                onChildren(
                        "getChildren",
                        1_000,
                        (c, f) -> c.getChildren(f.path),
                        (c, f) -> c.getChildren().forPath(f.path)),
                onChildren(
                        "iterateChildren",
                        1_000,
                        (c, f) -> c.iterateChildren(f.path).forEachRemaining(name -> {}),
                        null),
                onChildren(
                        "getAllChildrenNumber",
                        1_000,
                        (c, f) -> c.getAllChildrenNumber(f.path),
                        (c, f) -> inner(c).getAllChildrenNumber(f.path)),
                onChildren("getChildrenData", 100, (c, f) -> c.getChildrenData(f.path), (c, f) -> {
                    for (String name : c.getChildren().forPath(f.path)) {
                        c.getData().forPath(f.path + "/" + name);
                    }
                }),
                new Row(
                                "call-deleteRecursive",
                                100,
                                "children",
                                f -> Load.after(
                                        f::addChildren, () -> f.blocking().deleteRecursive(f.path)),
                                f -> Load.after(
                                        f::addChildren,
                                        () -> f.curator(0)
                                                .delete()
                                                .deletingChildrenIfNeeded()
                                                .forPath(f.path)))
                        .withFsyncs(1));
    }

    private static Row onData(String name, Call<BlockingClient> paddock, Call<CuratorFramework> curator) {
        return row(name, 100, "bytes", (c, f) -> c.setData(f.path, new byte[f.size], ANY_VERSION), paddock, curator);
    }

    private static Row onChildren(String name, int size, Call<BlockingClient> paddock, Call<CuratorFramework> curator) {
        return row(name, size, "children", (c, f) -> f.addChildren(), paddock, curator);
    }

    private static Row row(
            String name,
            int size,
            String unit,
            Call<BlockingClient> setUp,
            Call<BlockingClient> paddock,
            Call<CuratorFramework> curator) {
        Job ours = f -> {
            BlockingClient client = f.blocking();
            setUp.run(client, f);
            return Load.repeat(() -> paddock.run(client, f));
        };
        Job theirs = f -> {
            CuratorFramework client = f.curator(0);
            setUp.run(f.blocking(), f);
            return Load.repeat(() -> curator.run(client, f));
        };
        return new Row("call-" + name, size, unit, ours, curator == null ? null : theirs);
    }

    private static void paddockSession(BlockingClient unused, Fixture f) throws InterruptedException {
        try (Client client = Client.open(f.stack.server.address())) {
            client.blocking().addAuth("digest", "user:password");
            client.blocking().exists(f.path);
        }
    }

    private static void curatorSession(CuratorFramework unused, Fixture f) throws Exception {
        try (CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(f.stack.server.address())
                .retryPolicy(new RetryOneTime(10))
                .authorization("digest", "user:password".getBytes(StandardCharsets.UTF_8))
                .build()) {
            client.start();
            client.checkExists().forPath(f.path);
        }
    }

    private static List<String> children(Fixture f) {
        return IntStream.range(0, f.size).mapToObj(i -> f.path + "/child" + i).toList();
    }

    private static ZooKeeper inner(CuratorFramework curator) throws Exception {
        return curator.getZookeeperClient().getZooKeeper();
    }
}
