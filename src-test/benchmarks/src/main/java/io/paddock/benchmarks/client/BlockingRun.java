package io.paddock.benchmarks.client;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import java.io.IOException;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;

/**
 * Several threads share one client in this process, and wait for each response. Warms up, then prints one line per
 * request type.
 */
final class BlockingRun {

    private static final String SHORT = "/blocking";
    private static final String LONG = "/blocking-long";
    private static final int SHORT_BYTES = 100;
    private static final int LONG_BYTES = 600_000;
    private static final int CHILDREN = 5_000;
    private static final int THREADS = 16;

    /** So many short requests take about as long as one long one. */
    private static final int SHORT_FOR_LONG = 20;

    private BlockingRun() {}

    private interface Read {
        Object of(String path) throws Exception;
    }

    /** Arguments as of {@link PipelinedRun}. */
    public static void main(String[] args) throws Exception {
        int requests = Integer.parseInt(args[2]) / 10;
        if (args[0].equals("ours")) {
            try (Client client = Client.open(args[1])) {
                BlockingClient blocking = client.blocking();
                measureAll("ours  ", requests, blocking::getData, blocking::getChildren);
            }
        } else {
            apache(args[1], requests);
        }
    }

    /** What the runs read. */
    static void fill(String connectString) throws InterruptedException {
        try (Client client = Client.open(connectString)) {
            client.blocking().create(NewNode.persistent(SHORT).data(new byte[SHORT_BYTES]));
            client.blocking().create(NewNode.persistent(LONG).data(new byte[LONG_BYTES]));
            client.blocking()
                    .await(CompletableFuture.allOf(IntStream.range(0, CHILDREN)
                            .mapToObj(i -> client.create(NewNode.persistent(SHORT + "/qn-" + (1_000_000_000 + i))))
                            .toArray(CompletableFuture<?>[]::new)));
        }
    }

    private static void apache(String connectString, int requests) throws IOException, InterruptedException {
        ZooKeeper client = new ZooKeeper(connectString, 30_000, event -> {});
        try {
            measureAll(
                    "apache",
                    requests,
                    path -> client.getData(path, false, null),
                    path -> client.getChildren(path, false, null));
        } finally {
            client.close();
        }
    }

    private static void measureAll(String client, int requests, Read data, Read children) throws InterruptedException {
        measure(client + "  blocking getData", 1, requests, () -> data.of(SHORT));
        measure(client + "  the same by " + THREADS + " threads", THREADS, requests / 4, () -> data.of(SHORT));
        measure(client + "  blocking getData of 600 KB", 1, requests / SHORT_FOR_LONG, () -> data.of(LONG));
        measure(client + "  blocking list of 5,000", 1, requests / SHORT_FOR_LONG, () -> children.of(SHORT));
    }

    private static void measure(String name, int threads, int requestsEach, Callable<?> request)
            throws InterruptedException {
        Callable<Void> each = () -> {
            for (int i = 0; i < requestsEach; i++) {
                request.call();
            }
            return null;
        };
        ExecutorService callers = Executors.newFixedThreadPool(threads);
        try {
            Measurement.print(name, threads * requestsEach, () -> {
                for (Future<Void> caller : callers.invokeAll(Collections.nCopies(threads, each))) {
                    try {
                        caller.get();
                    } catch (ExecutionException failed) {
                        throw new IllegalStateException(name + " has failed", failed.getCause());
                    }
                }
                return 0;
            });
        } finally {
            callers.shutdown();
        }
    }
}
