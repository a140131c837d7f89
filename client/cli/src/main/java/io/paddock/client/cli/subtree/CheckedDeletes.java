package io.paddock.client.cli.subtree;

import static io.paddock.client.cli.subtree.CleanupCounts.sequenceCounter;

import io.paddock.client.Client;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.RefusedException;
import io.paddock.client.SessionListener;
import io.paddock.client.Transaction;
import io.paddock.client.cli.command.ErrorTexts;
import io.paddock.client.cli.output.Output;
import io.paddock.client.cli.subtree.ChildrenFirst.Znode;
import io.paddock.client.compound.RequestWindow;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Stat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Deletes znodes in transactions, at a limited rate, unless they have changed since the walk saw them.
 *
 * <p>The server refuses a delete if the znode has a new data version or a child. It cannot tell that a znode was deleted and created again,
 * so this class checks that directly before each write, after any pause. If the connection breaks between the check and the response, the command
 * ends, because a repeated delete could hit a new znode.
 *
 * <p>Owned by the command's thread.
 */
final class CheckedDeletes implements AutoCloseable {

    private static final int BATCH_ZNODES_MAX = 1_000;
    private static final int BATCH_BYTES_MAX = 256 << 10;

    /** A low rate gets small transactions, so that the load is even. */
    private static final int BATCHES_PER_SECOND = 10;

    private final Client client;
    private final RequestWindow window;
    private final Output output;
    private final CleanupCounts counts;
    private final int znodesPerSecond;
    private final int batchZnodesMax;

    private final List<Znode> batch = new ArrayList<>();
    private long batchBytes;
    private long nextBatchNanos = System.nanoTime();

    CheckedDeletes(Client client, Output output, CleanupCounts counts, int znodesPerSecond) {
        this.client = client;
        this.window = new RequestWindow(client);
        this.output = output;
        this.counts = counts;
        this.znodesPerSecond = znodesPerSecond;
        this.batchZnodesMax = Math.max(1, Math.min(BATCH_ZNODES_MAX, znodesPerSecond / BATCHES_PER_SECOND));
    }

    /** Children must come before their parent. */
    void add(Znode znode) throws InterruptedException {
        long bytes = bytesOf(znode);
        if (batch.size() == batchZnodesMax || batchBytes + bytes > BATCH_BYTES_MAX) {
            flush();
        }
        batch.add(znode);
        batchBytes += bytes;
    }

    private long bytesOf(Znode znode) {
        return RequestWindow.bytesOf(client.chroot() + znode.path(), 0);
    }

    void flush() throws InterruptedException {
        if (batch.isEmpty()) {
            return;
        }
        TimeUnit.NANOSECONDS.sleep(nextBatchNanos - System.nanoTime());
        nextBatchNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(batch.size()) / znodesPerSecond;
        CompletableFuture<Void> disconnected = new CompletableFuture<>();
        SessionListener listener = state -> {
            if (!state.isConnected()) {
                disconnected.complete(null);
            }
        };
        client.addListener(listener);
        try {
            List<Znode> znodes = unchanged(batch);
            if (znodes.size() <= 1) {
                deleteEach(znodes, disconnected);
            } else if (!tryDeleteAll(znodes, disconnected)) {
                deleteEach(unchanged(znodes), disconnected);
            }
        } catch (CancellationException e) {
            throw new MayHaveHappenedException(
                    ErrorCode.CONNECTION_LOSS, OpCode.DELETE, batch.get(0).path(), "the connection broke");
        } finally {
            client.removeListener(listener);
            disconnected.complete(null); // After Ctrl-C, no write may stay in the client's queue.
        }
        batch.clear();
        batchBytes = 0;
    }

    /**
     * Returns the znodes that may still be deleted. If a parent has had no new child, none of its leaves was created again, so one stat
     * covers them all. Any other znode needs its own stat.
     */
    private List<Znode> unchanged(List<Znode> znodes) throws InterruptedException {
        client.blocking().sync(znodes.get(0).parent().path()); // A follower may be behind the leader.
        Map<Znode, Found> parents =
                look(znodes.stream().filter(CheckedDeletes::isLeaf).map(Znode::parent));
        Map<Znode, Found> own =
                look(znodes.stream().filter(znode -> !isLeaf(znode) || !vouches(znode.parent(), parents)));
        List<Znode> unchanged = new ArrayList<>();
        for (Znode znode : znodes) {
            Found found = own.getOrDefault(znode, Found.SAME);
            if (found == Found.GONE) {
                continue;
            }
            if (znode.isBlocked()) {
                counts.keepParent(znode);
            } else if (found == Found.SAME) {
                unchanged.add(znode);
            } else {
                counts.changed++;
                znode.blockParent();
            }
        }
        return unchanged;
    }

    private enum Found {
        SAME,
        CHANGED,
        GONE
    }

    private static boolean isLeaf(Znode znode) {
        return znode.stat().numChildren() == 0;
    }

    /** A counter that has overflowed stays at its maximum, so it shows no new child. */
    private static boolean vouches(Znode parent, Map<Znode, Found> parents) {
        return parents.get(parent) == Found.SAME && sequenceCounter(parent.stat()) != Integer.MAX_VALUE;
    }

    private Map<Znode, Found> look(Stream<Znode> znodes) throws InterruptedException {
        Map<Znode, CompletableFuture<Optional<Stat>>> stats = new HashMap<>();
        znodes.forEach(znode -> stats.computeIfAbsent(znode, absent -> window.stat(absent.path())));
        Map<Znode, Found> found = new HashMap<>();
        for (var entry : stats.entrySet()) {
            found.put(entry.getKey(), compare(entry.getKey().stat(), entry.getValue()));
        }
        return found;
    }

    /** A znode that is created again gets a new mzxid too. */
    private Found compare(Stat before, CompletableFuture<Optional<Stat>> stat) throws InterruptedException {
        try {
            return client.blocking()
                    .await(stat)
                    .map(now -> now.mzxid() == before.mzxid() && sequenceCounter(now) == sequenceCounter(before)
                            ? Found.SAME
                            : Found.CHANGED)
                    .orElse(Found.GONE);
        } catch (RefusedException.NoAuth noLongerReadable) {
            return Found.CHANGED;
        }
    }

    private boolean tryDeleteAll(List<Znode> znodes, CompletableFuture<Void> disconnected) throws InterruptedException {
        Transaction transaction = new Transaction();
        znodes.forEach(znode -> transaction.delete(znode.path(), znode.stat().version()));
        counts.unanswered = znodes.size();
        boolean deleted = refusalOf(sendOnce(() -> client.commit(transaction), disconnected)) == null;
        counts.unanswered = 0;
        if (deleted) {
            znodes.forEach(counts::countDeleted);
        }
        return deleted;
    }

    private void deleteEach(List<Znode> znodes, CompletableFuture<Void> disconnected) throws InterruptedException {
        List<CompletableFuture<Void>> responses = znodes.stream()
                .map(znode -> window.send(
                        bytesOf(znode),
                        () -> sendOnce(
                                () -> client.delete(znode.path(), znode.stat().version()), disconnected)))
                .toList();
        counts.unanswered = znodes.size();
        for (int i = 0; i < znodes.size(); i++) {
            RefusedException refusal = refusalOf(responses.get(i));
            counts.unanswered--;
            count(znodes.get(i), refusal);
        }
    }

    /** The client would send an unexecuted write again after a reconnect, when the check is out of date. It drops a cancelled one. */
    @SuppressWarnings("FutureReturnValueIgnored") // Cancelling cannot fail.
    private static <T> CompletableFuture<T> sendOnce(
            Supplier<CompletableFuture<T>> write, CompletableFuture<Void> disconnected) {
        if (disconnected.isDone()) {
            throw new CancellationException();
        }
        CompletableFuture<T> response = write.get();
        disconnected.thenRun(() -> response.cancel(false));
        return response;
    }

    /** Returns null if the write has succeeded. */
    private RefusedException refusalOf(CompletableFuture<?> write) throws InterruptedException {
        try {
            client.blocking().await(write);
            return null;
        } catch (RefusedException refusal) {
            return refusal;
        }
    }

    private void count(Znode znode, RefusedException refusal) {
        if (refusal == null) {
            counts.countDeleted(znode);
        } else if (refusal.is(ErrorCode.NOT_EMPTY)) {
            counts.keepParent(znode);
        } else if (refusal.is(ErrorCode.BAD_VERSION)) {
            counts.changed++;
            znode.blockParent();
        } else if (refusal.is(ErrorCode.NO_AUTH)) {
            output.error(ErrorTexts.text(refusal));
            counts.refused++;
            znode.blockParent();
        } else if (!refusal.is(ErrorCode.NO_NODE)) {
            throw refusal;
        }
    }

    @Override
    public void close() {
        window.close();
    }
}
