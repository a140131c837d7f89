package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.Part;
import io.paddock.client.SessionState;
import io.paddock.client.Transaction;
import io.paddock.common.Stat;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.history.Call;
import io.paddock.testsupport.history.Result;
import io.paddock.testsupport.history.WriteChecker;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A client with 8 writes in flight: in turn a versioned set, a sequential create, and a multi that does both and deletes the new znodes. It knows
 * each result in advance, so a write that is lost, doubled, reordered or reported as unknown ends its thread with a failure. Owned by the test.
 */
public final class OrderedWriter implements AutoCloseable {

    public static final int IN_FLIGHT = 8;

    private static final String TEXT = "x".repeat(100);
    private static final byte[] DATA = TEXT.getBytes(StandardCharsets.UTF_8);

    private final String path;
    private final Duration pause;
    private final Client client;
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger completed = new AtomicInteger();
    private final FutureTask<Void> task = new FutureTask<>(this::run);
    private volatile boolean stopping;

    // Accessed by the writing thread, and by the test after that thread has ended.
    private final WriteChecker checker;
    private int version;
    private int children;

    /** @param pause limits the rate: the writer waits this long after every {@link #IN_FLIGHT} writes */
    public OrderedWriter(String connectString, String path, Duration pause) throws InterruptedException {
        this.path = path;
        this.pause = pause;
        this.checker = WriteChecker.below(path);
        this.client = Client.builder(connectString)
                .sessionTimeout(Duration.ofSeconds(20))
                .listener(state -> connections.addAndGet(state == SessionState.CONNECTED ? 1 : 0))
                .open();
        client.blocking().create(NewNode.persistent(path));
        new Thread(task, "writer " + path).start();
    }

    private Void run() throws InterruptedException, ExecutionException {
        Queue<CompletableFuture<Runnable>> checks = new ArrayDeque<>();
        for (int sent = 0; !stopping || sent % 3 != 0 || !checks.isEmpty(); ) {
            if (checks.size() < IN_FLIGHT && (!stopping || sent % 3 != 0)) {
                checks.add(send(sent++ % 3));
            } else {
                checks.remove().get().run();
                if (completed.incrementAndGet() % IN_FLIGHT == 0) {
                    LockSupport.parkNanos(pause.toNanos());
                }
            }
        }
        return null;
    }

    /** Returns the check of the write's result. The caller runs these checks in the order of the writes. */
    private CompletableFuture<Runnable> send(int kind) {
        Call set = new Call.SetData(path, TEXT, version);
        Call create = new Call.Create(path + "/n", "", false, true);
        if (kind == 0) {
            return client.setData(path, DATA, version++)
                    .thenApply(stat -> () -> checker.committed(set, Result.written(stat.version()), stat.mzxid()));
        }
        int number = children++;
        NewNode child = NewNode.persistent(path + "/n").sequential();
        if (kind == 1) {
            return client.create(child)
                    .thenApply(node -> () -> checker.committed(
                            create, Result.created(node.path()), node.stat().czxid()));
        }
        Transaction multi = new Transaction();
        Part<Stat> written = multi.setData(path, DATA, version++);
        Part<Created> created = multi.create(child);
        List<String> deleted = List.of(childPath(number - 1), childPath(number));
        deleted.forEach(each -> multi.delete(each, 0));
        return client.commit(multi).thenApply(result -> () -> {
            checker.committed(set, Result.written(result.of(written).version()), result.zxid());
            checker.answered(create, Result.created(result.of(created).path()));
            deleted.forEach(each -> checker.answered(new Call.Delete(each, 0), Result.done()));
            assertThat(result.zxid())
                    .isEqualTo(result.of(written).mzxid())
                    .isEqualTo(result.of(created).stat().czxid());
        });
    }

    private String childPath(int number) {
        return String.format(Locale.ROOT, "%s/n%010d", path, number);
    }

    public int completed() {
        return completed.get();
    }

    /** Waits until more than that many writes are complete. Throws the failure of the writing thread, if there is one. */
    public void awaitMoreThan(int writes, Duration limit) throws InterruptedException, ExecutionException {
        Eventually.eventually(
                limit,
                () -> assertThat(task.isDone() || completed() > writes)
                        .as("progress of %s", path)
                        .isTrue());
        if (task.isDone()) {
            task.get();
        }
    }

    int serverPort() {
        return client.session().orElseThrow().server().getPort();
    }

    public int reconnects() {
        return connections.get() - 1;
    }

    /** Waits for the writes in flight, and compares the znode with what was written. */
    public void finish() throws InterruptedException, ExecutionException {
        stopping = true;
        task.get();
        BlockingClient zk = client.blocking();
        NodeData stored = zk.getData(path);
        checker.answered(new Call.Get(path), Result.read(stored.text(), stored.version()));
        assertThat(zk.getChildren(path).names()).isEmpty();
        send(1).get().run();
    }

    @Override
    public void close() {
        stopping = true;
        client.close();
    }
}
