package io.paddock.server.runtime.history;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.recovery.HistoryChanges;
import io.paddock.server.storage.space.DiskEffects;
import io.paddock.server.storage.space.DiskEvent;
import io.paddock.server.storage.space.DiskEvent.Result;
import io.paddock.server.storage.space.DiskPolicy;
import io.paddock.server.storage.space.DiskSpace;
import io.paddock.server.storage.space.LogSpace;
import io.paddock.server.storage.space.TreeSize;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Steps the {@link DiskPolicy} on the log thread, and hands its effects to the replica and snapshot threads. Owned by the log thread. */
final class DiskWatcher implements LogThread.Watcher, DiskEffects {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatcher.class);

    /** @param counters of the log thread */
    record Parts(
            DiskSpace space,
            LogSpace logSpace,
            LogThread logThread,
            SnapshotThread snapshots,
            ReplicaThread replicaThread,
            HistoryChanges changes,
            Counters counters) {}

    private final Parts parts;
    private final DiskPolicy policy;

    /** Separate from the log thread's mailbox, where events would wait behind the writes that a hold delays. */
    private final BlockingQueue<DiskEvent> events = new LinkedBlockingQueue<>();

    private TxnLog log;

    /** The end of the log file that {@link #endLogFile} has closed, until it is applied. Accessed only by the replica thread. */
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
        parts.logThread.watchBy(this);
        policy.start(nowMs());
    }

    /** Any thread. */
    void post(DiskEvent event) {
        events.add(event);
        parts.logThread.runLater(current -> current); // Wakes the thread.
    }

    @Override
    public long betweenBatches(TxnLog current, long appendedBytes, boolean afterTask) throws InterruptedException {
        log = current;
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
            parts.replicaThread.onDiskSpace(level, uncommittedBytes);
            if (!parts.changes.isUnderWay()) {
                parts.space.onTreeSize(TreeSize.of(parts.replicaThread.replica().tree()));
            }
        });
    }

    @Override
    public void purge(int keep) {
        submit(() -> parts.snapshots.purgeForSpace(keep, parts.logSpace::isClosed));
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

    /** Called by the replica thread. */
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
        parts.snapshots.take().thenAccept(taken -> post(taken == null ? Result.FAILED : Result.SNAPSHOT_WRITTEN));
    }

    @Override
    public void growReserveFiles() {
        submit(() -> {
            parts.space.growReserveFiles(Long.MAX_VALUE);
            return Result.RESERVE_FILES_GROWN;
        });
    }

    private void submit(Callable<DiskEvent> work) {
        parts.snapshots.runLater(0, () -> {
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
