package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.NewNode;
import io.paddock.client.RefusedException;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.history.Call;
import io.paddock.testsupport.history.Result;
import io.paddock.testsupport.history.WriteChecker;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * A client that creates top-level znodes until the test stops it, and gives every result to a {@link WriteChecker}. It tolerates lost connections and
 * unknown outcomes, so it works with every release and with ZooKeeper. Its session must survive. Owned by the test; writes on its own thread.
 */
public final class Scribe implements AutoCloseable {

    /** The znodes that a {@link #pipelined} client has in flight. Each takes three requests. */
    public static final int BATCH = 32;

    /** Outlasts an elected ZooKeeper leader without followers, which waits for initLimit, 20 s by default. */
    private static final Duration SESSION = Duration.ofSeconds(40);

    /** Later writes are paced, so that a fast machine does not fill the servers' small heaps. */
    private static final int UNPACED_WRITES = 10_000;

    private static final long PACE_NANOS = 2_000_000;
    private static final long BATCH_PAUSE_NANOS = 30_000_000;
    private static final int READS_IN_FLIGHT = 500;
    private static final Duration READ_LIMIT = Duration.ofSeconds(90);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

    private final String prefix;
    private final Client client;
    private final FutureTask<Void> task;
    private final Thread thread;
    private final List<String> acknowledged = Collections.synchronizedList(new ArrayList<>());
    private volatile boolean stopping;

    // Accessed by the writing thread, and by the test after that thread has ended.
    private final WriteChecker checker = new WriteChecker();
    private long longestWaitNanos;

    /** Creates one znode at a time. The prefix of the paths must differ from those of other clients. */
    public Scribe(String connectString, String prefix) throws InterruptedException {
        this(connectString, prefix, Duration.ZERO);
    }

    /** Starts at most one write in each interval, which leaves the processors to servers that start. */
    public Scribe(String connectString, String prefix, Duration interval) throws InterruptedException {
        this(connectString, prefix, (scribe, number) -> scribe.writeOne(number, interval));
    }

    private Scribe(String connectString, String prefix, ObjIntConsumer<Scribe> step) throws InterruptedException {
        this.prefix = prefix;
        this.client = Client.builder(connectString).sessionTimeout(SESSION).open();
        client.blocking().create(NewNode.ephemeral(ephemeral()));
        checker.answered(new Call.Create(ephemeral(), "", true, false), Result.done());
        this.task = new FutureTask<>(() -> {
            for (int number = 0; !stopping; number++) {
                step.accept(this, number);
            }
            return null;
        });
        this.thread = new Thread(task, "scribe " + prefix);
        thread.start();
    }

    /** Pipelines a create, a versioned write and a read for each znode of a batch, and repeats no request. */
    public static Scribe pipelined(String connectString, String prefix) throws InterruptedException {
        return new Scribe(connectString, prefix, Scribe::writeBatch);
    }

    private String ephemeral() {
        return prefix + "alive";
    }

    private void writeOne(int number, Duration interval) {
        String path = prefix + number;
        long startNanos = System.nanoTime();
        while (!stopping) {
            if (create(path, path).getAsBoolean()) {
                acknowledged.add(path);
                break;
            }
        }
        longestWaitNanos = Math.max(longestWaitNanos, System.nanoTime() - startNanos);
        long paceNanos = Math.max(interval.toNanos(), number >= UNPACED_WRITES ? PACE_NANOS : 0);
        LockSupport.parkNanos(startNanos + paceNanos - System.nanoTime());
    }

    private void writeBatch(int number) {
        long startNanos = System.nanoTime();
        Map<String, List<BooleanSupplier>> sent = new LinkedHashMap<>();
        for (int i = 0; i < BATCH; i++) {
            String path = prefix + number + "-" + i;
            sent.put(path, List.of(create(path, ""), set(path), read(path)));
        }
        sent.forEach((path, checks) -> {
            boolean exists = false;
            for (BooleanSupplier check : checks) {
                exists |= check.getAsBoolean();
            }
            if (exists) {
                acknowledged.add(path);
            }
        });
        longestWaitNanos = Math.max(longestWaitNanos, System.nanoTime() - startNanos);
        LockSupport.parkNanos(BATCH_PAUSE_NANOS);
    }

    private BooleanSupplier create(String path, String value) {
        Call call = new Call.Create(path, value, false, false);
        return check(
                call,
                client.create(NewNode.persistent(path).data(value)),
                node -> checker.committed(
                        call, Result.created(node.path()), node.stat().czxid()));
    }

    private BooleanSupplier set(String path) {
        Call call = new Call.SetData(path, path, 0);
        return check(
                call,
                client.setData(path, path.getBytes(StandardCharsets.UTF_8), 0),
                stat -> checker.committed(call, Result.written(stat.version()), stat.mzxid()));
    }

    private BooleanSupplier read(String path) {
        Call call = new Call.Get(path);
        return check(
                call, client.getData(path), node -> checker.answered(call, Result.read(node.text(), node.version())));
    }

    /** The returned check waits for the response, and is true if the response shows that the znode exists. */
    private <T> BooleanSupplier check(Call call, CompletableFuture<T> response, Consumer<T> onSuccess) {
        return () -> {
            try {
                onSuccess.accept(response.join());
                return true;
            } catch (CompletionException e) {
                assertThat(client.isEnded())
                        .as("the session of %s has ended", prefix)
                        .isFalse();
                if (e.getCause() instanceof RefusedException refused) {
                    checker.answered(call, Result.failed(refused.code()));
                } else if (e.getCause() instanceof MayHaveHappenedException) {
                    checker.unanswered(call);
                } else if (!(e.getCause() instanceof DidNotHappenException)) {
                    throw e;
                }
                return e.getCause() instanceof RefusedException.NodeExists;
            }
        };
    }

    /** Returns when that many more znodes are acknowledged. Throws the failure of the writing thread, if there is one. */
    public void awaitMore(int more, Duration limit) throws InterruptedException {
        int wanted = acknowledged.size() + more;
        long deadline = System.nanoTime() + limit.toNanos();
        while (acknowledged.size() < wanted) {
            if (task.isDone()) {
                join();
            }
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(
                        prefix + " has " + acknowledged.size() + " of " + wanted + " writes after " + limit);
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** Stops writing, and checks what the client's server holds. Returns the acknowledged paths, and that of the session's ephemeral znode. */
    public List<String> finish() throws InterruptedException {
        stopping = true;
        join();
        System.out.printf(
                "%s: %d writes, the longest took %d ms%n", prefix, acknowledged.size(), longestWaitNanos / 1_000_000);
        List<String> paths = new ArrayList<>(acknowledged);
        paths.add(ephemeral());
        Eventually.eventually(READ_LIMIT, () -> client.blocking().sync("/"));
        for (int from = 0; from < paths.size(); from += READS_IN_FLIGHT) {
            readBack(paths.subList(from, Math.min(paths.size(), from + READS_IN_FLIGHT)));
        }
        return paths;
    }

    /** Repeats the reads after a lost connection. A wrong result fails at once. */
    private void readBack(List<String> paths) {
        long deadline = System.nanoTime() + READ_LIMIT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            List<BooleanSupplier> checks = paths.stream().map(this::read).toList();
            if (checks.stream().allMatch(BooleanSupplier::getAsBoolean)) {
                return;
            }
        }
        throw new AssertionError(prefix + " could not read its znodes within " + READ_LIMIT);
    }

    private void join() throws InterruptedException {
        try {
            task.get();
        } catch (ExecutionException e) {
            throw new AssertionError(e.getCause());
        }
    }

    /** Lets the writes in flight finish. If no server answers them in time, closing the client fails them. */
    @Override
    public void close() {
        stopping = true;
        try {
            try (client) {
                thread.join(STOP_LIMIT.toMillis());
            }
            thread.join(STOP_LIMIT.toMillis());
            assertThat(thread.isAlive()).as("%s still runs", thread.getName()).isFalse();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
