package io.paddock.server.runtime.history;

import io.paddock.server.runtime.history.DiskSpace.FileSystem;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.DiskUsage;
import io.paddock.server.space.DiskUsage.Volume;
import io.paddock.server.storage.io.ReserveFile;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.space.DiskLimits;
import io.paddock.server.storage.space.TreeSize;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the free disk space and gives the replica its level.
 *
 * <p>A timer alone could not keep up with a client that fills a small disk in a fraction of a second. So the log thread measures between two
 * batches, whenever the log has taken a part of the remaining space, and the leader keeps fewer writes in flight as the space shrinks.
 *
 * <p>Owned by the log thread, except where a method says otherwise.
 */
final class DiskMonitor {

    /** An idle log thread wakes once a second. */
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long STRIDE_BYTES_MIN = 32 << 10;
    private static final long STRIDE_BYTES_MAX = 4 << 20;

    private final DiskSpace space;
    private final SpaceReclaimer reclaimer;
    private final ReplicaThread replicaThread;
    private final HistoryChanges changes;
    private final DiskMessages messages;
    private final long waitNanosMax;

    private volatile DiskUsage usage = DiskUsage.UNKNOWN;
    private volatile long logLimitBytes = Long.MAX_VALUE;

    private long checkedNanos;
    private long nextCheckBytes;

    /** Creates the monitor. The log waits at most {@code waitMsMax} for a purge before writes are refused. */
    DiskMonitor(
            DiskSpace space,
            SpaceReclaimer reclaimer,
            ReplicaThread replicaThread,
            HistoryChanges changes,
            DiskMessages messages,
            long waitMsMax) {
        this.space = space;
        this.reclaimer = reclaimer;
        this.replicaThread = replicaThread;
        this.changes = changes;
        this.messages = messages;
        this.waitNanosMax = TimeUnit.MILLISECONDS.toNanos(waitMsMax);
    }

    /** Any thread. */
    DiskUsage usage() {
        return usage;
    }

    /** The value of {@link LogThread#appendedBytes} at which a learner must stop. Any thread. */
    long logLimitBytes() {
        return logLimitBytes;
    }

    /** Call before the log thread and the replica thread start, so that the level applies to the first request. */
    void start() {
        publish(measure(), 0);
    }

    /** Runs after each batch and each task of the log thread, and once a second when it is idle. */
    void betweenBatches(TxnLog log, long appendedBytes, boolean filesChanged) {
        reclaimer.serve(log);
        if (!filesChanged && appendedBytes < nextCheckBytes && System.nanoTime() - checkedNanos < INTERVAL_NANOS) {
            return;
        }
        DiskUsage measured = measure();
        long deadlineNanos = System.nanoTime() + waitNanosMax;
        // Backpressure is better than an error. The first run may have made its decision before the last batches.
        for (int runs = 0; runs < 2 && measured.level().isWorseThan(usage.level()); runs++) {
            reclaimer.request(appendedBytes);
            while (reclaimer.isRunning() && System.nanoTime() - deadlineNanos < 0) {
                reclaimer.serve(log);
                LockSupport.parkNanos(POLL_NANOS);
            }
            measured = measure();
        }
        publish(measured, appendedBytes);
        reclaimer.onChecked(measured, appendedBytes);
    }

    private DiskUsage measure() {
        Volume log = measure(space.log(), usage.log());
        return new DiskUsage(space.isShared() ? log : measure(space.data(), usage.data()), log);
    }

    private Volume measure(FileSystem fileSystem, Volume before) {
        long totalBytes = space.totalBytes(fileSystem);
        // Read before and after, because a snapshot and a purge may run meanwhile.
        long borrowed = space.borrowedBytes(fileSystem);
        long freeBytes = fileSystem.reserveFile().freeBytes();
        borrowed = Math.max(borrowed, space.borrowedBytes(fileSystem));
        if (totalBytes == 0 || freeBytes > totalBytes) {
            return Volume.UNKNOWN;
        }
        DiskLimits limits = space.limits(fileSystem);
        DiskLevel level =
                limits.level(before.level(), freeBytes + borrowed, freeBytes - space.promisedBytes(fileSystem));
        if (borrowed > 0 && before.level().isWorseThan(level)) {
            level = before.level(); // Only the end of the purge shows what was gained.
        }
        boolean low = level != DiskLevel.NORMAL || limits.isLow(before.low(), freeBytes + borrowed);
        return new Volume(freeBytes, totalBytes, limits.reserveBytes(), low, level);
    }

    private void publish(DiskUsage measured, long appendedBytes) {
        messages.onChange(usage, measured);
        usage = measured;
        checkedNanos = System.nanoTime();
        if (!space.isEnforced() || measured.log().totalBytes() == 0) {
            nextCheckBytes = Long.MAX_VALUE;
            logLimitBytes = Long.MAX_VALUE;
            post(measured.level(), Long.MAX_VALUE);
            return;
        }
        DiskLimits limits = space.limits(space.log());
        ReserveFile reserveFile = space.log().reserveFile();
        long freeBytes = measured.log().freeBytes() - space.promisedBytes(space.log());
        long aboveReserve = Math.min(
                freeBytes - limits.reserveBytes(),
                measured.data().freeBytes() - measured.data().reserveBytes());
        nextCheckBytes = appendedBytes + Math.max(STRIDE_BYTES_MIN, Math.min(STRIDE_BYTES_MAX, aboveReserve / 16));
        logLimitBytes = appendedBytes + freeBytes + reserveFile.bytes() - space.rejoinBytes();
        long inFlightBytes = Math.min(limits.marginBytes(), freeBytes + reserveFile.bytes());
        post(
                measured.level(),
                Math.max(STRIDE_BYTES_MIN, Math.max(inFlightBytes, freeBytes - limits.floorBytes()) / 8));
    }

    /** Posts after every check, because a restore replaces the replica. */
    private void post(DiskLevel level, long uncommittedBytes) {
        replicaThread.post(() -> {
            replicaThread.onDiskSpace(level, uncommittedBytes);
            if (!changes.isUnderWay()) {
                space.onTreeSize(TreeSize.of(replicaThread.replica().tree()));
            }
        });
    }
}
