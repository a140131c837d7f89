package io.paddock.server.runtime.history;

import io.paddock.server.runtime.history.DiskSpace.FileSystem;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.DiskUsage;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.recovery.Retention;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees disk space when it is low. A run purges, and then compacts if that gains enough: it ends the log file, takes a snapshot and purges again.
 * Where purging is not allowed it only takes the snapshot, so that {@code zkCleanup.sh} has something to remove.
 *
 * <p>It keeps fewer snapshots than {@code autopurge.snapRetainCount} only while writes are about to be refused, and after the deletes that end
 * such a shortage.
 *
 * <p>Each run has a thread of its own, which waits for the log, replica and snapshot threads in turn. The log thread calls the methods, except
 * where they say otherwise.
 */
final class SpaceReclaimer {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final long COMMIT_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long ANSWER_WAIT_MS = 10_000;

    /** More than a new log file preallocates, so that compactions without a purge do not cause each other. */
    private static final long UNPURGED_GAIN_MIN = 512 << 10;

    /**
     * What a run works with.
     *
     * @param retain {@code autopurge.snapRetainCount}, or 0 if purging is not allowed
     * @param isClosed whether the log file with that zxid in its name will never be written again
     */
    record Parts(
            DiskSpace space,
            Retention retention,
            int retain,
            SnapshotThread snapshots,
            SnapshotSchedule schedule,
            ReplicaThread replicaThread,
            LongPredicate isClosed,
            Runnable wakeLog) {}

    private final Parts parts;
    private final DiskSpace space;
    private final AtomicBoolean running = new AtomicBoolean();

    /** Completed by the log thread with the last zxid of the file that it has ended. */
    private volatile CompletableFuture<Long> logEnd;

    /** Whether this server could not take what its leader sent. Set by any thread, cleared by a run. */
    private volatile boolean starved;

    /** The snapshot size when growth was last refused, or at the last compaction since then. */
    private volatile long shortageSnapshotBytes;

    private volatile long appendedBytes;
    private volatile boolean stopped;
    private volatile Thread thread;

    // Owned by the log thread.
    private long requestedNanos = System.nanoTime() - RETRY_NANOS;
    private long requestedBytes;
    private long requestedSnapshotBytes;

    // Owned by the run.
    private long compactedAtBytes = -1;
    private long nextCompactionNanos = System.nanoTime();
    private long nextWarningNanos = System.nanoTime();

    SpaceReclaimer(Parts parts) {
        this.parts = parts;
        this.space = parts.space;
    }

    /** Any thread. */
    void onStarved() {
        starved = true;
    }

    boolean isRunning() {
        return running.get();
    }

    /** Ends the log file if a run waits for that. */
    void serve(TxnLog log) {
        CompletableFuture<Long> waiting = logEnd;
        if (waiting != null && !waiting.isDone()) {
            log.endFile();
            waiting.complete(log.lastZxid());
        }
    }

    /** Starts a run if there may be work for one. */
    void onChecked(DiskUsage usage, long nowAppendedBytes) {
        appendedBytes = nowAppendedBytes;
        if (!space.isEnforced()) {
            return;
        }
        if (usage.level() != DiskLevel.NORMAL) {
            shortageSnapshotBytes = Math.max(shortageSnapshotBytes, space.snapshotBytes());
        }
        boolean wanted = usage.data().low()
                || usage.log().low()
                || starved
                || hasShrunk()
                || lacksReserveFile(space.log(), usage.log())
                || lacksReserveFile(space.data(), usage.data());
        if (wanted && isDue(usage.log())) {
            request(nowAppendedBytes);
        }
    }

    private boolean lacksReserveFile(FileSystem fileSystem, DiskUsage.Volume volume) {
        long target = space.reserveFileTarget(fileSystem, space.limits(fileSystem), volume.freeBytes());
        return fileSystem.reserveFile().bytes() < target;
    }

    private boolean isDue(DiskUsage.Volume log) {
        long grownBytes = appendedBytes - requestedBytes;
        boolean changed = grownBytes > 0 || space.snapshotBytes() != requestedSnapshotBytes;
        return grownBytes >= Math.max(marginBytes() / 4, (log.freeBytes() - log.reserveBytes()) / 8)
                || System.nanoTime() - requestedNanos >= (changed ? INTERVAL_NANOS : RETRY_NANOS);
    }

    /** Starts a run, unless one is in progress. */
    void request(long nowAppendedBytes) {
        appendedBytes = nowAppendedBytes;
        if (!stopped && running.compareAndSet(false, true)) {
            requestedNanos = System.nanoTime();
            requestedBytes = appendedBytes;
            requestedSnapshotBytes = space.snapshotBytes();
            Thread started = new Thread(this::run, "paddock-disk");
            started.setDaemon(true);
            thread = started;
            started.start();
        }
    }

    /** Call after the log and snapshot threads have stopped. Returns false if a run may still write. Any thread. */
    boolean stop() throws InterruptedException {
        stopped = true;
        Thread last = thread;
        if (last == null) {
            return true;
        }
        last.interrupt();
        last.join(ANSWER_WAIT_MS);
        return !last.isAlive();
    }

    private void run() {
        try {
            if (isLow() || mustFree()) {
                reclaim();
            }
            space.growReserveFiles(Long.MAX_VALUE);
        } catch (IOException | ExecutionException | TimeoutException e) {
            nextCompactionNanos = System.nanoTime() + RETRY_NANOS;
            LOG.debug("Cannot reclaim disk space now", e); // The purge and the snapshot log their own failures.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            running.set(false);
        }
    }

    private void reclaim() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        boolean hadToFree = mustFree();
        purge(hasShrunk());
        if (isCompactionWorthwhile()) {
            compact(hasShrunk());
        } else if (hadToFree && hasShrunk() && gainBytes() < marginBytes() / 2) {
            shortageSnapshotBytes = space.snapshotBytes();
        }
        starved = false;
    }

    private long marginBytes() {
        return space.limits(space.log()).marginBytes();
    }

    private boolean isLow() {
        return space.fileSystems().stream()
                .anyMatch(each ->
                        space.limits(each).isLow(true, each.reserveFile().freeBytes()));
    }

    /** Whether the tree has halved since a shortage. The files of the large tree would otherwise stay until the next shortage. */
    private boolean hasShrunk() {
        long snapshotBytes = space.snapshotBytes();
        return shortageSnapshotBytes - snapshotBytes >= Math.max(snapshotBytes, marginBytes() / 2);
    }

    private boolean mustFree() {
        return starved || hasShrunk() || space.fileSystems().stream().anyMatch(space::isCritical);
    }

    private void purge(boolean allButOne) throws IOException, InterruptedException, ExecutionException {
        if (parts.retain == 0) {
            return;
        }
        parts.snapshots.purgeForSpace(parts.retain, parts.isClosed).get();
        int keep = Math.min(parts.retain, parts.retention.snapshotCount());
        while (keep > 1 && (allButOne || mustFree())) {
            keep /= 2; // Each purge reads snapshots, so there are few steps.
            if (parts.snapshots.purgeForSpace(keep, parts.isClosed).get()
                    && System.nanoTime() - nextWarningNanos >= 0) {
                nextWarningNanos = System.nanoTime() + WARNING_INTERVAL_NANOS;
                LOG.warn(
                        "Purged all but {} verified snapshot(s) to free disk space, although autopurge.snapRetainCount is"
                                + " {}. Enlarge the disk to keep more",
                        keep,
                        parts.retain);
            }
        }
    }

    /** What a snapshot of the present tree would save, compared with the files that recovery reads now. */
    private long gainBytes() throws IOException {
        Retention.Needed needed = parts.retention.neededBytes();
        long gain = needed.snapshotBytes() + needed.logBytes() - space.snapshotBytes();
        return !space.isShared() && space.isCritical(space.log()) ? Math.max(gain, needed.logBytes()) : gain;
    }

    private boolean isCompactionWorthwhile() throws IOException {
        boolean purges = parts.retain > 0;
        if (compactedAtBytes == appendedBytes && !hasShrunk()) {
            return false;
        } else if (System.nanoTime() - nextCompactionNanos < 0 || !parts.schedule.isAgreed()) {
            return false;
        }
        long worthBytes;
        if (mustFree()) {
            worthBytes = Math.max(marginBytes() / 2, purges ? 0 : Math.max(UNPURGED_GAIN_MIN, space.snapshotBytes()));
        } else if (purges && isLow()) {
            long freeBytes = space.log().reserveFile().freeBytes();
            worthBytes = Math.max(Math.max(marginBytes(), space.snapshotBytes()), freeBytes / 4);
        } else {
            return false;
        }
        return gainBytes() >= worthBytes && space.snapshotFits(purges);
    }

    private void compact(boolean shrunk)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        compactedAtBytes = appendedBytes;
        CompletableFuture<Long> ended = new CompletableFuture<>();
        logEnd = ended;
        parts.wakeLog.run();
        awaitApplied(ended.get(ANSWER_WAIT_MS, TimeUnit.MILLISECONDS));
        long snapshotBytes = space.snapshotBytes();
        if (parts.retain > 0) {
            space.beginCompaction();
        }
        try {
            if (parts.snapshots.take().get() == null) {
                throw new IOException("the snapshot was not written");
            }
            purge(shrunk);
        } finally {
            space.endCompaction();
        }
        if (shrunk) {
            shortageSnapshotBytes = snapshotBytes;
        }
    }

    /** The ended log file can go only if the snapshot holds its last transaction, which may not be committed yet. */
    private void awaitApplied(long zxid) throws InterruptedException, ExecutionException, TimeoutException {
        long deadlineNanos = System.nanoTime() + COMMIT_WAIT_NANOS;
        while (appliedZxid() < zxid && System.nanoTime() - deadlineNanos < 0) {
            Thread.sleep(1);
        }
    }

    private long appliedZxid() throws InterruptedException, ExecutionException, TimeoutException {
        return parts.replicaThread.ask(replica -> replica.tree().lastZxid()).get(ANSWER_WAIT_MS, TimeUnit.MILLISECONDS);
    }
}
