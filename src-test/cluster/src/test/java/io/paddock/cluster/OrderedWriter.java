package io.paddock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.client.Part;
import io.paddock.client.SessionState;
import io.paddock.client.Transaction;
import io.paddock.common.Stat;
import io.paddock.testsupport.Eventually;
import java.time.Duration;
import java.util.ArrayDeque;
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

    private static final byte[] DATA = new byte[100];

    private final String path;
    private final Duration pause;
    private final Client client;
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger completed = new AtomicInteger();
    private final FutureTask<Void> task = new FutureTask<>(this::run);
    private volatile boolean stopping;

    // Accessed by the writing thread, and by the test after that thread has ended.
    private int version;
    private int children;

    /** @param pause limits the rate: the writer waits this long after every {@link #IN_FLIGHT} writes */
    public OrderedWriter(String connectString, String path, Duration pause) throws InterruptedException {
        this.path = path;
        this.pause = pause;
        this.client = Client.builder(connectString)
                .sessionTimeout(Duration.ofSeconds(20))
                .listener(state -> connections.addAndGet(state == SessionState.CONNECTED ? 1 : 0))
                .open();
        client.blocking().create(NewNode.persistent(path));
        new Thread(task, "writer " + path).start();
    }

    private Void run() throws InterruptedException, ExecutionException {
        Queue<CompletableFuture<Long>> zxids = new ArrayDeque<>();
        long lastZxid = 0;
        for (int sent = 0; !stopping || sent % 3 != 0 || !zxids.isEmpty(); ) {
            if (zxids.size() < IN_FLIGHT && (!stopping || sent % 3 != 0)) {
                zxids.add(send(sent++ % 3));
            } else {
                long zxid = zxids.remove().get();
                assertThat(zxid).as("the zxid of a write to %s", path).isGreaterThan(lastZxid);
                lastZxid = zxid;
                if (completed.incrementAndGet() % IN_FLIGHT == 0) {
                    LockSupport.parkNanos(pause.toNanos());
                }
            }
        }
        return null;
    }

    /** Returns the zxid of the write, after a check of its result. */
    private CompletableFuture<Long> send(int kind) {
        if (kind == 0) {
            int before = version++;
            return client.setData(path, DATA, before).thenApply(stat -> checkSet(stat, before));
        }
        int number = children++;
        NewNode child = NewNode.persistent(path + "/n").sequential();
        if (kind == 1) {
            return client.create(child).thenApply(created -> checkCreate(created, number));
        }
        int before = version++;
        Transaction multi = new Transaction();
        Part<Stat> set = multi.setData(path, DATA, before);
        Part<Created> create = multi.create(child);
        multi.delete(childPath(number - 1), 0);
        multi.delete(childPath(number), 0);
        return client.commit(multi).thenApply(result -> {
            assertThat(checkSet(result.of(set), before))
                    .isEqualTo(checkCreate(result.of(create), number))
                    .isEqualTo(result.zxid());
            return result.zxid();
        });
    }

    private static long checkSet(Stat stat, int versionBefore) {
        assertThat(stat.version()).isEqualTo(versionBefore + 1);
        return stat.mzxid();
    }

    private long checkCreate(Created created, int number) {
        assertThat(created.path()).isEqualTo(childPath(number));
        return created.stat().czxid();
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

    int reconnects() {
        return connections.get() - 1;
    }

    /** Waits for the writes in flight, and compares the znode with what was written. */
    public void finish() throws InterruptedException, ExecutionException {
        stopping = true;
        task.get();
        BlockingClient zk = client.blocking();
        assertThat(zk.getData(path).version()).isEqualTo(version);
        assertThat(zk.getChildren(path).names()).isEmpty();
        assertThat(zk.create(NewNode.persistent(path + "/n").sequential()).path())
                .isEqualTo(childPath(children));
    }

    @Override
    public void close() {
        stopping = true;
        client.close();
    }
}
