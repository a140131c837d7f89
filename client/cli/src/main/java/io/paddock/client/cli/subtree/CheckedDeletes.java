package io.paddock.client.cli.subtree;

import static io.paddock.client.cli.subtree.CleanupCounts.sequenceCounter;

import io.paddock.client.Client;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.RefusedException;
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
import java.util.stream.Stream;

/**
 * Deletes znodes in transactions, at a limited rate, unless they have changed since the walk saw them.
 *
 * <p>The server refuses a delete if the znode has a new data version or a child. It cannot tell that a znode was deleted and created again,
 * so this class checks that directly before each write, after any pause. If the connection breaks between the check and the response, the command
 * ends, because a repeated delete could hit a new znode.
 *
 * <p>One transaction is in flight while the walk fills the next batch. Its result is known before that batch is checked.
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
    private final ReconnectGuard guard;
    private final Output output;
    private final CleanupCounts counts;
    private final int znodesPerSecond;
    private final int batchZnodesMax;

    private final List<Znode> batch = new ArrayList<>();
    private long batchBytes;
    private long nextBatchNanos = System.nanoTime();

    private record Commit(List<Znode> znodes, CompletableFuture<?> response) {}

    /** The transaction whose result is not counted yet, or null. */
    private Commit inFlight;

    CheckedDeletes(Client client, Output output, CleanupCounts counts, int znodesPerSecond) {
        this.client = client;
        this.window = new RequestWindow(client);
        this.guard = new ReconnectGuard(client);
        this.output = output;
        this.counts = counts;
        this.znodesPerSecond = znodesPerSecond;
        this.batchZnodesMax = Math.max(1, Math.min(BATCH_ZNODES_MAX, znodesPerSecond / BATCHES_PER_SECOND));
    }

    /** Children must come before their parent. */
    void add(Znode znode) throws InterruptedException {
        long bytes = bytesOf(znode);
        if (batch.size() == batchZnodesMax || batchBytes + bytes > BATCH_BYTES_MAX) {
            sendBatch();
        }
        batch.add(znode);
        batchBytes += bytes;
    }

    private long bytesOf(Znode znode) {
        return RequestWindow.bytesOf(client.chroot() + znode.path(), 0);
    }

    /** Returns when each added znode is counted. */
    void finish() throws InterruptedException {
        sendBatch();
        awaitCommit();
    }

    private void sendBatch() throws InterruptedException {
        if (batch.isEmpty()) {
            return;
        }
        awaitCommit();
        TimeUnit.NANOSECONDS.sleep(nextBatchNanos - System.nanoTime());
        nextBatchNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(batch.size()) / znodesPerSecond;
        List<Znode> znodes = unchanged(batch);
        batch.clear();
        batchBytes = 0;
        if (znodes.size() <= 1) {
            deleteEach(znodes);
            return;
        }
        Transaction transaction = new Transaction();
        znodes.forEach(znode -> transaction.delete(znode.path(), znode.stat().version()));
        inFlight = new Commit(znodes, guard.send(() -> client.commit(transaction)));
        counts.unanswered = znodes.size();
    }

    private void awaitCommit() throws InterruptedException {
        if (inFlight != null) {
            List<Znode> znodes = inFlight.znodes;
            boolean isApplied = refusalOf(inFlight.response, znodes.get(0)) == null;
            countCommit(isApplied);
            if (!isApplied) {
                deleteEach(unchanged(znodes));
            }
        }
    }

    private void countCommit(boolean isApplied) {
        if (isApplied) {
            inFlight.znodes.forEach(counts::countDeleted);
        }
        counts.unanswered = 0;
        inFlight = null;
    }

    /**
     * Returns the znodes that may still be deleted. If a parent has had no new child, none of its leaves was created again, so one stat
     * covers them all. Any other znode needs its own stat.
     */
    private List<Znode> unchanged(List<Znode> znodes) throws InterruptedException {
        guard.reset();
        // A follower may be behind the leader. It serves the stats after the sync, so they need not wait for its
        // response.
        CompletableFuture<?> sync = client.sync(znodes.get(0).parent().path());
        Map<Znode, Found> parents =
                look(znodes.stream().filter(CheckedDeletes::isLeaf).map(Znode::parent));
        client.blocking().await(sync);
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

    private void deleteEach(List<Znode> znodes) throws InterruptedException {
        List<CompletableFuture<Void>> responses = znodes.stream()
                .map(znode -> window.send(
                        bytesOf(znode),
                        () -> guard.send(
                                () -> client.delete(znode.path(), znode.stat().version()))))
                .toList();
        counts.unanswered = znodes.size();
        for (int i = 0; i < znodes.size(); i++) {
            RefusedException refusal = refusalOf(responses.get(i), znodes.get(i));
            counts.unanswered--;
            count(znodes.get(i), refusal);
        }
    }

    /** Returns null if the write has succeeded. */
    private RefusedException refusalOf(CompletableFuture<?> write, Znode first) throws InterruptedException {
        try {
            client.blocking().await(write);
            return null;
        } catch (RefusedException refusal) {
            return refusal;
        } catch (CancellationException e) {
            throw new MayHaveHappenedException(
                    ErrorCode.CONNECTION_LOSS, OpCode.DELETE, first.path(), "the connection broke");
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

    /** If the walk has failed, the last transaction may have succeeded meanwhile. */
    @Override
    public void close() {
        window.close();
        guard.close();
        if (inFlight != null && inFlight.response.isDone() && !inFlight.response.isCompletedExceptionally()) {
            countCommit(true);
        }
    }
}
