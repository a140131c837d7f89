package io.paddock.server.runtime.history;

import io.paddock.common.Zxid;
import io.paddock.server.admin.http.DataAccess;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.storage.HeapBudget;
import io.paddock.server.storage.recovery.HistoryChanges;
import io.paddock.server.storage.recovery.NeededFiles;
import io.paddock.server.storage.recovery.PurgeRule;
import io.paddock.server.storage.recovery.Retention;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.storage.space.DiskEvent;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that writes snapshots, one at a time, and purges the files that they make obsolete. A failed snapshot
 * loses no data: the log holds the same transactions, and the schedule requests another snapshot.
 */
public final class SnapshotThread {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotThread.class);
    private static final MemoryBudget MEMORY = HeapBudget.SHARES;

    private static final long PURGE_AGAIN_MS = 1_000;
    private static final int REMOVED_TOGETHER = 16;

    private final ScheduledThreadPoolExecutor executor;
    private final SnapshotWriter writer;
    private final Retention retention;
    private final int keep;
    private final Supplier<CompletableFuture<TreeCapture>> capture;
    private final Counters counters;
    private final Object files;
    private final HistoryChanges changes;

    /** Guarded by this, as is the next. */
    private boolean busy;

    /** For all who have asked while the present one is being written; null if nobody has. */
    private CompletableFuture<DataAccess.WrittenSnapshot> next;

    private Supplier<CompletableFuture<TreeCapture>> captureForOperator;
    private BooleanSupplier hasTime = () -> false;
    private Consumer<Boolean> onFinished = written -> {};
    /** Null if nothing tracks them. */
    private NeededFiles neededFiles;

    private volatile boolean purges;
    /** Null if a purge keeps only the configured number of snapshots. */
    private volatile PurgeRule rule;

    /** Somebody waits for the one that is being written, or has asked for the next. Written by any thread. */
    private volatile boolean urgent;

    /**
     * @param counters of this thread
     * @param files held by whoever removes or replaces files of the history
     * @param changes of the history: what was captured before one is not written after it
     */
    public SnapshotThread(
            SnapshotWriter writer,
            Retention retention,
            int keep,
            Supplier<CompletableFuture<TreeCapture>> capture,
            Counters counters,
            Object files,
            HistoryChanges changes) {
        this.files = files;
        this.changes = changes;
        this.writer = writer;
        this.retention = retention;
        this.keep = keep;
        this.capture = capture;
        this.captureForOperator = capture;
        this.counters = counters;
        this.executor = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "paddock-snapshot");
            thread.setDaemon(true);
            return thread;
        });
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        executor.setContinueExistingPeriodicTasksAfterShutdownPolicy(false);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // It does not fail, and ends with the thread.
    public void startPurging(Duration interval) {
        purges = true;
        executor.scheduleWithFixedDelay(() -> purge(true), 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Purges by this rule, and also after each snapshot. Call before {@link #startPurging}. */
    public void purgeBy(PurgeRule newRule) {
        rule = newRule;
    }

    /** The listener learns whether each snapshot of {@link #tryRequest} was written. Call before the first one. */
    void reportTo(Consumer<Boolean> listener) {
        onFinished = listener;
    }

    /** Reports every snapshot that was written, before any purge. Call before the first one. */
    void reportFilesTo(NeededFiles tracker) {
        neededFiles = tracker;
    }

    /** Snapshots that nobody waits for give way to the log while that is true. To be called before the first one. */
    void giveWayWhile(BooleanSupplier condition) {
        hasTime = condition;
    }

    /**
     * For those that somebody waits for. To be called before the first one.
     *
     * @param ifShown answers null if the tree is not for clients to see: it may hold what is never committed
     */
    void captureForOperatorBy(Supplier<CompletableFuture<TreeCapture>> ifShown) {
        captureForOperator = ifShown;
    }

    /** False while another one is being written. Any thread; answers at once. */
    public boolean tryRequest() {
        synchronized (this) {
            if (busy) {
                urgent = true;
                return false;
            }
            busy = true;
        }
        begin(false, new CompletableFuture<>());
        return true;
    }

    /**
     * Writes one for somebody who waits for it, behind the one that is being written: that may lack what they have seen. Null is answered if it could not
     * be written. Any thread; returns at once.
     */
    public CompletableFuture<DataAccess.WrittenSnapshot> take() {
        CompletableFuture<DataAccess.WrittenSnapshot> taken = new CompletableFuture<>();
        synchronized (this) {
            urgent = true;
            if (busy) {
                next = next == null ? taken : next;
                return next;
            }
            busy = true;
        }
        begin(true, taken);
        return taken;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Both ends of it are passed on.
    private void begin(boolean awaited, CompletableFuture<DataAccess.WrittenSnapshot> taken) {
        long history = changes.current();
        (awaited ? captureForOperator : capture)
                .get()
                .thenApplyAsync(image -> write(image, history), executor)
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        LOG.error("Unexpected error in the snapshot thread", failure);
                    }
                    if (!awaited) {
                        onFinished.accept(done != null);
                    }
                    CompletableFuture<DataAccess.WrittenSnapshot> waiting = takeNext();
                    taken.complete(done);
                    if (waiting != null && executor.isShutdown()) {
                        waiting.complete(null);
                    } else if (waiting != null) {
                        begin(true, waiting);
                    }
                });
    }

    synchronized boolean isBusy() {
        return busy;
    }

    private synchronized CompletableFuture<DataAccess.WrittenSnapshot> takeNext() {
        CompletableFuture<DataAccess.WrittenSnapshot> waiting = next;
        next = null;
        busy = waiting != null;
        urgent = busy;
        return waiting;
    }

    /** Null if there is none; the log says why. */
    private DataAccess.WrittenSnapshot write(TreeCapture image, long history) {
        if (image == null) {
            LOG.info("Skipping the requested snapshot: this server has stopped serving");
            return null;
        }
        long startNanos = System.nanoTime();
        try (image) {
            Path file;
            synchronized (files) {
                requireUnchanged(history);
                image.readOnce(MEMORY.treeAndSnapshotBytes(), MEMORY.snapshotCopyBytes());
                BooleanSupplier givesWay = () -> {
                    requireUnchanged(history);
                    return !urgent && image.keptBytes() < MEMORY.pacedSnapshotBytes() && hasTime.getAsBoolean();
                };
                SnapshotThrottle pace = new SnapshotThrottle(givesWay, LockSupport::parkNanos);
                file = writer.writePaced(image, pace);
                if (neededFiles != null) {
                    neededFiles.onSnapshotWritten(file);
                }
                if (purges) {
                    retention.onWritten(file);
                }
            }
            counters.record(Metric.SNAPSHOTTIME, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
            if (rule != null) {
                runLater(0, () -> purge(false));
            }
            return new DataAccess.WrittenSnapshot(file, image.zxid());
        } catch (HistoryChanged e) {
            LOG.info(
                    "Skipping snapshot {}: the log was truncated or replaced in the meantime.",
                    Zxid.toHex(image.zxid()));
            return null;
        } catch (TreeCapture.Outgrown e) {
            LOG.warn(
                    "Snapshot {} was aborted: {}. {}. The server retries later. Give this server a heap of"
                            + " three times its data size (ZK_SERVER_HEAP).",
                    Zxid.toHex(image.zxid()),
                    e.getMessage(),
                    consequence());
            return null;
        } catch (IOException e) {
            LOG.warn(
                    "Cannot write snapshot 0x{}: {}. {}. The server retries later. Check whether the disk of"
                            + " dataDir is full or failing.",
                    Long.toHexString(image.zxid()),
                    e.getMessage(),
                    consequence());
            return null;
        }
    }

    private String consequence() {
        String missing = neededFiles == null ? null : neededFiles.firstMissing();
        return missing == null
                ? "No data is lost, because the transaction log is complete"
                : "Keep this server running, because its next start would need the deleted file " + missing;
    }

    /** Checked after every piece too: a change of the history waits for the files, and a large snapshot would hold them for minutes. */
    private void requireUnchanged(long history) {
        if (!changes.isStill(history)) {
            throw new HistoryChanged();
        }
    }

    private static final class HistoryChanged extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** The snapshots that stay are read without the lock: a leader's snapshot would wait for it, and the leader not for that. */
    private void purge(boolean periodic) {
        long history = changes.current();
        try {
            if (periodic) {
                retention.distrustNewest();
            }
            List<Path> removable = history == HistoryChanges.CHANGING
                    ? List.of()
                    : rule != null
                            ? retention.removableBeyond(keep, rule, System.currentTimeMillis())
                            : retention.removable(keep);
            if (tryRemove(removable, history)) {
                return;
            }
        } catch (IOException | RuntimeException e) {
            if (changes.isStill(history)) {
                LOG.warn("Cannot purge old snapshots and logs: {}", e.getMessage());
                return;
            }
        }
        runLater(PURGE_AGAIN_MS, () -> purge(periodic)); // The history was truncated or replaced meanwhile.
    }

    /** Purges as {@link Retention#removableForSpace} says, on this thread. If {@code snapshots} is 0 it only lists the files, on any thread. */
    DiskEvent purgeForSpace(int snapshots, LongPredicate isClosed) throws IOException {
        return new DiskEvent.Purged(snapshots > 0 && tryPurgeForSpace(snapshots, isClosed), retention.inventory());
    }

    private boolean tryPurgeForSpace(int snapshots, LongPredicate isClosed) {
        long history = changes.current();
        try {
            List<Path> removable =
                    history == HistoryChanges.CHANGING ? List.of() : retention.removableForSpace(snapshots, isClosed);
            return !removable.isEmpty() && tryRemove(removable, history);
        } catch (IOException | RuntimeException e) {
            if (changes.isStill(history)) {
                LOG.warn("Cannot purge old snapshots and logs: {}", e.getMessage());
            }
            return false;
        }
    }

    /** False if the history has changed. A few at a time: years of files take longer than a leader waits for its learner. */
    private boolean tryRemove(List<Path> removable, long history) throws IOException {
        int from = 0;
        do {
            int to = Math.min(removable.size(), from + REMOVED_TOGETHER);
            synchronized (files) {
                if (!changes.isStill(history)) {
                    return false;
                }
                retention.remove(removable.subList(from, to));
            }
            from = to;
        } while (from < removable.size());
        return true;
    }

    /** Runs the task on this thread, unless the thread stops first. */
    @SuppressWarnings("FutureReturnValueIgnored") // The tasks handle their failures.
    void runLater(long delayMs, Runnable task) {
        try {
            executor.schedule(task, delayMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException stopped) {
            // The next start purges.
        }
    }

    /** Lets a snapshot that is being written come to its end. False if that takes too long: it may still write. */
    public boolean stop() throws InterruptedException {
        executor.shutdown();
        return executor.awaitTermination(10, TimeUnit.SECONDS);
    }
}
