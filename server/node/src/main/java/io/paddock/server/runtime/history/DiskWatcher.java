package io.paddock.server.runtime.history;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.recovery.HistoryChanges;
import io.paddock.server.storage.recovery.NeededFiles;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import io.paddock.server.storage.space.DiskEffects;
import io.paddock.server.storage.space.DiskEvent;
import io.paddock.server.storage.space.DiskEvent.Result;
import io.paddock.server.storage.space.DiskPolicy;
import io.paddock.server.storage.space.DiskSpace;
import io.paddock.server.storage.space.LogSpace;
import io.paddock.server.storage.space.TreeSize;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs two checks on the log thread, between batches of writes: the {@link DiskPolicy}, which watches the free disk space, and
 * {@link NeededFiles}, which detects deleted files. Passes the actions that the policy requests, such as a purge or a snapshot, to other
 * threads. Owned by the log thread.
 */
final class DiskWatcher implements LogThread.Watcher, DiskEffects {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatcher.class);

    private static final long STOP_SECONDS = 10;

    /** @param counters the log thread's counters */
    record Parts(
            DiskSpace space,
            LogSpace logSpace,
            LogThread logThread,
            SnapshotThread snapshots,
            SnapshotSchedule schedule,
            NeededFiles neededFiles,
            ReplicaThread replicaThread,
            HistoryChanges changes,
            Counters counters) {}

    private final Parts parts;
    private final DiskPolicy policy;

    /**
     * The events for the policy. They do not use the log thread's mailbox, because the policy may pause the log while it waits for an
     * event. In the mailbox, that event would be stuck behind the paused writes.
     */
    private final BlockingQueue<DiskEvent> events = new LinkedBlockingQueue<>();

    /** Runs short tasks, which must not wait behind a snapshot of several minutes. Its thread exists only while there is work. */
    private final ExecutorService shortWork = new ThreadPoolExecutor(
            0,
            1,
            1,
            SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("paddock-disk", true),
            new ThreadPoolExecutor.DiscardPolicy());

    private TxnLog log;

    /**
     * The last zxid of the log file that {@link #endLogFile} has closed. The policy is notified when the tree has reached this zxid.
     * {@code Long.MAX_VALUE} if no zxid is awaited. Accessed only by the replica thread.
     */
    private long awaitedZxid = Long.MAX_VALUE;

    DiskWatcher(Parts parts, Function<DiskEffects, DiskPolicy> newPolicy) {
        this.parts = parts;
        this.policy = newPolicy.apply(this);
    }

    DiskPolicy policy() {
        return policy;
    }

    /** Call before the log thread and the replica thread start. */
    void start() {
        parts.logThread.setWatcher(this);
        policy.start(nowMs());
    }

    /**
     * Stops the thread for short tasks. Returns false if it may still be writing a reserve file, a placeholder that sets disk space aside.
     * Any thread may call this.
     */
    boolean stop() throws InterruptedException {
        shortWork.shutdown();
        return shortWork.awaitTermination(STOP_SECONDS, SECONDS);
    }

    /** Any thread may call this. */
    void post(DiskEvent event) {
        events.add(event);
        parts.logThread.runLater(current -> current); // Wakes the thread.
    }

    @Override
    public long betweenBatches(TxnLog current, long appendedBytes, boolean afterTask) throws InterruptedException {
        log = current;
        parts.neededFiles.step(log, nowMs());
        step(events.poll(), appendedBytes, afterTask);
        if (policy.holdsLog()) {
            long startMs = nowMs();
            while (policy.holdsLog()) {
                step(events.poll(policy.nextStepMs() - nowMs(), MILLISECONDS), appendedBytes, false);
            }
            parts.counters.record(Metric.DISK_RECLAIM_DELAY_MS, nowMs() - startMs);
        }
        return MILLISECONDS.toNanos(policy.nextStepMs() - nowMs());
    }

    private void step(DiskEvent first, long appendedBytes, boolean afterTask) {
        for (DiskEvent event = first; event != null; event = events.poll()) {
            policy.onEvent(event, nowMs());
        }
        policy.step(nowMs(), appendedBytes, afterTask);
    }

    private static long nowMs() {
        return NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void publish(DiskLevel level, long uncommittedBytes) {
        parts.replicaThread.post(() -> {
            parts.replicaThread.replica().limitLog(parts.space.budget());
            parts.replicaThread.onDiskSpace(level, uncommittedBytes);
            if (!parts.changes.isUnderWay()) {
                TreeSize size = TreeSize.of(parts.replicaThread.replica().tree());
                parts.space.onTreeSize(size);
                parts.schedule.onTreeSize(size.snapshotBytes());
            }
        });
    }

    @Override
    public void purge(int keep) {
        Executor executor = keep == 0 ? shortWork : work -> parts.snapshots.runLater(0, work);
        submit(executor, () -> parts.snapshots.purgeForSpace(keep, parts.logSpace::isClosed));
    }

    @Override
    public void endLogFile() {
        log.endFile();
        long zxid = log.lastZxid();
        parts.replicaThread.post(() -> {
            awaitedZxid = zxid;
            onApplied();
        });
    }

    /** Called by the replica thread after it has applied transactions. */
    void onApplied() {
        if (awaitedZxid != Long.MAX_VALUE
                && parts.replicaThread.replica().tree().lastZxid() >= awaitedZxid) {
            awaitedZxid = Long.MAX_VALUE;
            post(Result.LOG_APPLIED);
        }
    }

    @Override
    @SuppressWarnings(
            "FutureReturnValueIgnored") // The snapshot thread logs a failure, and completes the future with null.
    public void takeSnapshot() {
        parts.replicaThread.post(
                () -> awaitedZxid = Long.MAX_VALUE); // Cancel a wait that has timed out, so that it cannot fire later.
        parts.snapshots.take().thenAccept(taken -> post(taken == null ? Result.FAILED : Result.SNAPSHOT_WRITTEN));
    }

    @Override
    public void growReserveFiles() {
        submit(shortWork, () -> {
            parts.space.growReserveFiles(Long.MAX_VALUE);
            return Result.RESERVE_FILES_GROWN;
        });
    }

    private void submit(Executor executor, Callable<DiskEvent> work) {
        executor.execute(() -> {
            DiskEvent result = Result.FAILED;
            try {
                result = work.call();
            } catch (Exception e) {
                LOG.debug("Cannot reclaim disk space now", e); // A purge logs its own failures.
            } finally {
                post(result);
            }
        });
    }
}
