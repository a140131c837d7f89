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
    private static final int REMOVAL_BATCH_FILES = 16;

    private final ScheduledThreadPoolExecutor executor;
    private final SnapshotWriter writer;
    private final Retention retention;
    private final int keep;
    private final Supplier<CompletableFuture<TreeCapture>> capture;
    private final Counters counters;
    private final Object files;
    private final HistoryChanges changes;

    /** True while a snapshot is being written. Guarded by this, as is {@link #next}. */
    private boolean busy;

    /** The result shared by all callers that requested a snapshot during the current one; null if there are none. */
    private CompletableFuture<DataAccess.WrittenSnapshot> next;

    private Supplier<CompletableFuture<TreeCapture>> captureForOperator;
    private BooleanSupplier hasTime = () -> false;
    private Consumer<Boolean> onFinished = written -> {};
    /** Null if the needed files are not tracked. */
    private NeededFiles neededFiles;

    private volatile boolean purges;
    /** Null if a purge keeps only the configured number of snapshots. */
    private volatile PurgeRule rule;

    /** True if a caller waits for the current snapshot, or has requested the next one. Written by any thread. */
    private volatile boolean urgent;

    /**
     * @param counters this thread's counters
     * @param files the lock that a thread holds while it removes or replaces history files
     * @param changes tracks changes of the history; a tree that was captured before a change is not written after it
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

    @SuppressWarnings("FutureReturnValueIgnored") // The task does not throw, and stops with the thread.
    public void startPurging(Duration interval) {
        purges = true;
        executor.scheduleWithFixedDelay(() -> purge(true), 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Purges by this rule, and also after each snapshot. Call before {@link #startPurging}. */
    public void purgeBy(PurgeRule newRule) {
        rule = newRule;
    }

    /** Sets the listener that is notified whether each snapshot from {@link #tryRequest} was written. Call before the first snapshot. */
    void reportTo(Consumer<Boolean> listener) {
        onFinished = listener;
    }

    /** Sets the tracker that is notified of every written snapshot, before any purge. Call before the first snapshot. */
    void reportFilesTo(NeededFiles tracker) {
        neededFiles = tracker;
    }

    /**
     * While the condition is true, snapshots that no caller waits for are throttled in favor of the log. Call before the first
     * snapshot.
     */
    void giveWayWhile(BooleanSupplier condition) {
        hasTime = condition;
    }

    /**
     * Sets how the tree is captured for snapshots that a caller waits for. Call before the first snapshot.
     *
     * @param ifShown yields null if clients must not see the tree, because it may contain transactions that are never committed
     */
    void captureForOperatorBy(Supplier<CompletableFuture<TreeCapture>> ifShown) {
        captureForOperator = ifShown;
    }

    /** Starts a snapshot. Returns false if another snapshot is being written. Does not block; any thread may call this. */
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
     * Writes a snapshot for a caller that waits for it. A snapshot that is already in progress may lack writes that the caller has
     * seen, so a new one starts after it. The result is null if the snapshot could not be written. Does not block; any thread may call
     * this.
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

    @SuppressWarnings("FutureReturnValueIgnored") // whenComplete handles both success and failure.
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

    /** Returns null, and logs the reason, if no snapshot was written. */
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
                BooleanSupplier shouldThrottle = () -> {
                    requireUnchanged(history);
                    return !urgent && image.keptBytes() < MEMORY.pacedSnapshotBytes() && hasTime.getAsBoolean();
                };
                SnapshotThrottle pace = new SnapshotThrottle(shouldThrottle, LockSupport::parkNanos);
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

    /**
     * Also called after every chunk. A change of the history waits for the file lock, which a large snapshot would otherwise hold for
     * minutes.
     */
    private void requireUnchanged(long history) {
        if (!changes.isStill(history)) {
            throw new HistoryChanged();
        }
    }

    private static final class HistoryChanged extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /**
     * Reads the retained snapshots without the file lock. Otherwise a snapshot from the leader would have to wait for the lock, and
     * the leader would time out.
     */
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

    /**
     * Purges the files that {@link Retention#removableForSpace} selects. Call on the snapshot thread. If {@code snapshots} is 0, this
     * only lists the files, and any thread may call it.
     */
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

    /**
     * Returns false if the history has changed. Takes the lock for a few files at a time, because deleting years of files takes longer
     * than a leader waits for its learner.
     */
    private boolean tryRemove(List<Path> removable, long history) throws IOException {
        int from = 0;
        do {
            int to = Math.min(removable.size(), from + REMOVAL_BATCH_FILES);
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
            // The server is stopping, and purges again at its next start.
        }
    }

    /** Waits for the snapshot in progress to finish. Returns false on timeout; the thread may then still be writing. */
    public boolean stop() throws InterruptedException {
        executor.shutdown();
        return executor.awaitTermination(10, TimeUnit.SECONDS);
    }
}
