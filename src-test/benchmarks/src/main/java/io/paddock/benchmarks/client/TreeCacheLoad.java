package io.paddock.benchmarks.client;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Transaction;
import io.paddock.client.recipes.TreeCache;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Times the first load of a {@link TreeCache} of 100,000 znodes. A server with {@code keeperExtensions} and one without take turns. */
public final class TreeCacheLoad {

    private static final int ZNODES = 100_000;
    private static final int DATA_BYTES = 100;
    private static final int CREATES_PER_TRANSACTION = 2_000;
    private static final int WARM_UP_ROUNDS = 2;
    private static final int ROUNDS = 7;

    private TreeCacheLoad() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("tree-cache-load");
        try (ServerProcess plain = start(directory, false);
                ServerProcess extended = start(directory, true);
                Client without = Client.open(plain.connectString());
                Client with = Client.open(extended.connectString())) {
            for (int parents : List.of(1_000, 2, 1)) {
                String root = "/tree" + parents;
                fill(without, root, parents);
                fill(with, root, parents);
                long[] withoutMs = new long[ROUNDS];
                long[] withMs = new long[ROUNDS];
                for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                    withoutMs[Math.max(0, round)] = loadMs(without, root);
                    withMs[Math.max(0, round)] = loadMs(with, root);
                }
                Arrays.sort(withoutMs);
                Arrays.sort(withMs);
                System.out.printf(
                        "%d parents, ms without the extensions: %s, with: %s%n",
                        parents, Arrays.toString(withoutMs), Arrays.toString(withMs));
            }
        }
    }

    private static ServerProcess start(Path directory, boolean extensions) throws IOException {
        return ServerSetup.of(Installation.paddock(), directory.resolve("extensions-" + extensions))
                .config("keeperExtensions", Boolean.toString(extensions))
                .start();
    }

    private static void fill(Client client, String root, int parents) throws InterruptedException {
        client.blocking().create(NewNode.persistent(root));
        int children = ZNODES / parents;
        Transaction creates = new Transaction();
        for (int i = 0; i < ZNODES; i++) {
            String parent = root + "/" + i / children;
            String path = i % children == 0 ? parent : parent + "/child-" + i;
            creates.create(NewNode.persistent(path).data(new byte[DATA_BYTES]));
            if ((i + 1) % CREATES_PER_TRANSACTION == 0) {
                client.blocking().commit(creates);
                creates = new Transaction();
            }
        }
    }

    private static long loadMs(Client client, String root) throws InterruptedException {
        long start = System.nanoTime();
        try (TreeCache cache =
                client.blocking().await(TreeCache.follow(client, root).ready())) {
            long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            if (cache.snapshot().nodes().size() != ZNODES + 1) {
                throw new IllegalStateException("The cache of " + root + " is incomplete");
            }
            return ms;
        }
    }
}
