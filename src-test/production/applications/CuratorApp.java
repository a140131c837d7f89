import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;

/** Uses Curator's recipes, without retries. parts/access.py describes the arguments and the output. */
final class CuratorApp {
    private static final String ROOT = "/apps/curator";

    private CuratorApp() {}

    public static void main(String[] args) throws Exception {
        try (CuratorFramework client =
                        CuratorFrameworkFactory.newClient(args[0], 40_000, 40_000, new RetryNTimes(0, 0));
                CuratorCache cache = CuratorCache.build(client, ROOT + "/jobs")) {
            client.getUnhandledErrorListenable().addListener((message, error) -> {
                error.printStackTrace();
                Runtime.getRuntime().halt(1);
            });
            client.start();
            BlockingQueue<String> cached = new LinkedBlockingQueue<>();
            cache.listenable().addListener((type, before, after) -> cached.add(after == null ? "" : after.getPath()));
            cache.start();
            if (args.length > 1) {
                Watcher printer = event -> System.out.println("event " + event.getPath());
                client.watchers()
                        .add()
                        .withMode(AddWatchMode.PERSISTENT_RECURSIVE)
                        .usingWatcher(printer)
                        .forPath("/");
            }
            for (String path : List.of(args).subList(1, args.length)) {
                Watcher unused = event -> {};
                attempt("read", () -> client.getData().forPath(path));
                attempt("list", () -> client.getChildren().forPath(path));
                attempt(
                        "watch",
                        () -> client.watchers().add().usingWatcher(unused).forPath(path));
                attempt("write", () -> client.setData().forPath(path));
                attempt("create", () -> client.create().forPath(path + "/curator"));
                attempt("delete", () -> client.delete().forPath(path + "/curator"));
            }
            while (!Files.exists(Path.of("/tmp/stop"))) {
                work(client, cached);
                System.out.println("round");
                Thread.sleep(500);
            }
        }
    }

    private static void work(CuratorFramework client, BlockingQueue<String> cached) throws Exception {
        try (LeaderLatch latch = new LeaderLatch(client, ROOT + "/leader")) {
            latch.start();
            latch.await();
            InterProcessMutex lock = new InterProcessMutex(client, ROOT + "/locks/" + UUID.randomUUID());
            lock.acquire();
            client.create().orSetData().forPath(ROOT + "/data");
            String job =
                    client.create().creatingParentContainersIfNeeded().forPath(ROOT + "/jobs/" + UUID.randomUUID());
            String seen;
            do {
                seen = cached.take();
            } while (!seen.equals(job));
            client.transaction().forOperations(client.transactionOp().delete().forPath(job));
            lock.release();
        }
    }

    private static void attempt(String action, Callable<?> request) throws Exception {
        try {
            request.call();
            System.out.println("allowed " + action);
        } catch (KeeperException.NoAuthException e) {
            System.out.println("refused " + action);
        }
    }
}
