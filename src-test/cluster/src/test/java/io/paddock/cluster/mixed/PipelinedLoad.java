package io.paddock.cluster.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.Created;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.RefusedException;
import io.paddock.common.Stat;
import io.paddock.testsupport.Eventually;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

/** A client of one server that pipelines creates, writes and reads on its own thread, and records the acknowledged writes. Owned by the test. */
final class PipelinedLoad implements AutoCloseable {

    /** Each znode takes three requests. */
    private static final int ZNODES_IN_FLIGHT = 32;

    /** Limits the rate, so that a fast machine does not fill the servers' heaps. */
    private static final long PAUSE_NANOS = 30_000_000;

    private record Requests(
            String path,
            CompletableFuture<Created> create,
            CompletableFuture<Stat> write,
            CompletableFuture<NodeData> read) {}

    private final String prefix;
    private final Client client;
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private final FutureTask<Void> task = new FutureTask<>(this::run, null);
    private volatile boolean stopping;

    PipelinedLoad(String connectString, String prefix) throws InterruptedException {
        this.prefix = prefix;
        this.client = Client.builder(connectString)
                .sessionTimeout(Duration.ofSeconds(40))
                .open();
        new Thread(task, "load " + prefix).start();
    }

    private void run() {
        for (int round = 0; !stopping; round++) {
            List<Requests> sent = new ArrayList<>();
            for (int i = 0; i < ZNODES_IN_FLIGHT; i++) {
                String path = prefix + round + "-" + i;
                sent.add(new Requests(
                        path,
                        client.create(NewNode.persistent(path)),
                        client.setData(path, path.getBytes(StandardCharsets.UTF_8), 0),
                        client.getData(path)));
            }
            sent.forEach(this::check);
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private void check(Requests requests) {
        boolean created = succeeds(requests.create(), false);
        boolean written = succeeds(requests.write(), !created);
        boolean read = succeeds(requests.read(), !created && !written);
        if (created || written) {
            acknowledged.put(requests.path(), written ? requests.path() : "");
        }
        if (written && read) {
            assertThat(requests.read().join().text())
                    .as("a read after the same session's write")
                    .isEqualTo(requests.path());
        }
    }

    /** Returns false if the connection was lost. Throws any other failure. */
    private static boolean succeeds(CompletableFuture<?> request, boolean znodeMayBeMissing) {
        try {
            request.join();
            return true;
        } catch (CompletionException e) {
            Throwable cause = e.getCause();
            boolean expected = cause instanceof RefusedException
                    ? znodeMayBeMissing && cause instanceof RefusedException.NoNode
                    : cause instanceof MayHaveHappenedException || cause instanceof DidNotHappenException;
            if (!expected) {
                throw e;
            }
            return false;
        }
    }

    /** Returns when the server has acknowledged several more rounds. */
    void awaitProgress(Duration limit) throws InterruptedException, ExecutionException {
        int wanted = acknowledged.size() + 4 * ZNODES_IN_FLIGHT;
        Eventually.eventually(
                limit,
                () -> assertThat(task.isDone() || acknowledged.size() >= wanted)
                        .as("progress of %s", prefix)
                        .isTrue());
        if (task.isDone()) {
            task.get();
        }
    }

    /** Stops the load. Returns the data of each acknowledged znode, or an empty text if only the create was acknowledged. */
    Map<String, String> finish() throws InterruptedException, ExecutionException {
        stopping = true;
        task.get();
        return acknowledged;
    }

    @Override
    public void close() {
        stopping = true;
        client.close();
    }
}
