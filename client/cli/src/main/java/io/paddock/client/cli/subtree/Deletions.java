package io.paddock.client.cli.subtree;

import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.RefusedException;
import io.paddock.client.Transaction;
import io.paddock.common.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Deletes znodes in the given order, in pipelined transactions. Little is in flight at a time, because the server may be short of memory and has
 * other clients. A znode that is gone already counts as deleted.
 *
 * <p>Owned by the thread that runs the command.
 */
final class Deletions {

    private static final int DELETES_IN_FLIGHT = 100;
    private static final int BYTES_IN_FLIGHT = 256 << 10;

    /** What a delete adds to a transaction besides its path. */
    private static final int DELETE_BYTES = 17;

    private record Batch(List<String> paths, int bytes, CompletableFuture<?> result) {}

    private final Client client;
    private final int batchSize;
    private final int batchBytesMax;
    private final Deque<Batch> inFlight = new ArrayDeque<>();
    private long bytesInFlight;
    private List<String> paths = new ArrayList<>();
    private int bytes;
    private long deleted;
    private ClientException failure;
    private boolean disconnected;

    Deletions(Client client, int batchSize, int batchBytesMax) {
        this.client = client;
        this.batchSize = Math.max(1, batchSize);
        this.batchBytesMax = batchBytesMax;
    }

    void add(String path) throws InterruptedException {
        int size = DELETE_BYTES + utf8Length(client.chroot()) + utf8Length(path);
        if (paths.size() == batchSize || bytes + size > batchBytesMax) {
            flush();
        }
        paths.add(path);
        bytes += size;
    }

    private static int utf8Length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Sends the paths that were added, once the requests in flight allow it. */
    void flush() throws InterruptedException {
        int batchesMax = Math.max(2, DELETES_IN_FLIGHT / batchSize);
        while (!inFlight.isEmpty() && (inFlight.size() >= batchesMax || bytesInFlight + bytes > BYTES_IN_FLIGHT)) {
            awaitOldest();
        }
        if (!paths.isEmpty() && !disconnected) {
            inFlight.add(new Batch(paths, bytes, send(paths)));
            bytesInFlight += bytes;
        }
        paths = new ArrayList<>();
        bytes = 0;
    }

    /** Waits for all that was sent. */
    void await() throws InterruptedException {
        while (!inFlight.isEmpty()) {
            awaitOldest();
        }
    }

    long deleted() {
        return deleted;
    }

    /** Returns the first failure, or null. */
    ClientException failure() {
        return failure;
    }

    /** Returns true if a request got no response. No more deletes are sent then. */
    boolean isDisconnected() {
        return disconnected;
    }

    private CompletableFuture<?> send(List<String> batch) {
        if (batch.size() == 1) {
            return client.delete(batch.get(0), Client.ANY_VERSION);
        }
        Transaction transaction = new Transaction();
        batch.forEach(path -> transaction.delete(path, Client.ANY_VERSION));
        return client.commit(transaction);
    }

    private void awaitOldest() throws InterruptedException {
        Batch batch = inFlight.remove();
        bytesInFlight -= batch.bytes;
        try {
            client.blocking().await(batch.result);
            deleted += batch.paths.size();
        } catch (ClientException e) {
            // One vanished znode fails its whole transaction, and so perhaps the deletion of a parent in the next one.
            boolean changed = e.error() == ErrorCode.NO_NODE || e.error() == ErrorCode.NOT_EMPTY;
            if (changed && batch.paths.size() > 1) {
                deleteSingly(batch.paths);
            } else if (e.error() != ErrorCode.NO_NODE) {
                fail(e, !(e instanceof RefusedException));
            }
        }
    }

    private void deleteSingly(List<String> batch) throws InterruptedException {
        Deletions singles = new Deletions(client, 1, batchBytesMax);
        for (String path : batch) {
            singles.add(path);
        }
        singles.flush();
        singles.await();
        deleted += singles.deleted;
        if (singles.failure != null) {
            fail(singles.failure, singles.disconnected);
        }
    }

    private void fail(ClientException e, boolean withoutResponse) {
        failure = failure == null ? e : failure;
        disconnected |= withoutResponse;
    }
}
