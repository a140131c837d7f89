package io.paddock.server.storage.space;

import io.paddock.server.space.DiskLevel;
import io.paddock.server.space.DiskUsage;
import io.paddock.server.space.DiskUsage.Volume;
import io.paddock.server.space.SizeText;
import io.paddock.server.storage.space.DiskSpace.FileSystem;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the free disk space, and derives the {@link DiskLevel}, which says which writes the server still accepts. It publishes the level
 * to the replica thread, and logs level changes. {@link DiskLimits} defines the thresholds, such as the <em>reserve</em>, below which the
 * tree may not grow.
 *
 * <p>A timer alone could not keep up with a client that fills a small disk in a fraction of a second. So the policy measures between two
 * batches whenever the log has used a fraction of the remaining space. The leader also keeps fewer writes in flight as the space shrinks.
 *
 * <p>Slowing clients down is better than refusing their writes. So before the level gets worse, the policy pauses the log while
 * {@link SpaceReclaimer} frees space. Such a pause is called a hold. A hold lasts at most 1 s, but a busy machine may need much longer to
 * free the space. So when the free space is near the reserve, the log is held again each time it has grown by 1/8 of the margin, provided
 * that the reclaimer is likely to free space.
 *
 * <p>Owned by the log thread, except where a method says otherwise.
 */
public final class DiskPolicy {

    private static final Logger LOG = LoggerFactory.getLogger(DiskPolicy.class);

    private static final long IDLE_MS = 1_000;
    private static final long HOLD_MS_MAX = 1_000;
    private static final long LOW_WARNING_INTERVAL_MS = 3_600_000;
    private static final long REFUSAL_WARNING_INTERVAL_MS = 60_000;
    private static final long STRIDE_BYTES_MIN = 32 << 10;
    private static final long STRIDE_BYTES_MAX = 4 << 20;

    /** The reclaimer's first run may have made its decision before the last batches were logged, so a hold allows a second run. */
    private static final int RUNS_PER_HOLD = 2;

    private final DiskSpace space;
    private final DiskEffects effects;
    private final SpaceReclaimer reclaimer;
    private final long holdMsMax;
    private final String remedy;

    private volatile DiskUsage usage = DiskUsage.UNKNOWN;

    private long checkedMs;
    private long nextCheckBytes;

    /** The number of reclaimer runs that the current hold has requested; 0 if the log is not held. */
    private int heldRuns;

    private long heldAtBytes;
    private long holdEndMs;
    private long nextLowWarningMs = Long.MIN_VALUE;
    private long nextRefusalWarningMs = Long.MIN_VALUE;
    private long nextExhaustedWarningMs = Long.MIN_VALUE;

    /**
     * Creates the policy.
     *
     * @param retain {@code autopurge.snapRetainCount}, or 0 if purging is not allowed
     * @param tickMs the tick time. A hold lasts at most one tick, which is well below the time after which a leader with a slow disk
     *     resigns.
     * @param serves whether the tree holds only committed transactions, so that a snapshot may be taken
     */
    public DiskPolicy(DiskSpace space, int retain, long tickMs, BooleanSupplier serves, DiskEffects effects) {
        this.space = space;
        this.effects = effects;
        this.reclaimer = new SpaceReclaimer(space, retain, serves, effects);
        this.holdMsMax = Math.min(HOLD_MS_MAX, tickMs);
        this.remedy = retain > 0
                ? "Delete znodes, free disk space or enlarge the disk"
                : "Autopurge is off, so run bin/zkCleanup.sh --keep-one. If that is not enough, delete znodes and run"
                        + " it again, or enlarge the disk";
    }

    /** Returns the usage at the last check. Any thread may call this. */
    public DiskUsage usage() {
        return usage;
    }

    /** Call before the log thread and the replica thread start, so that the level applies to the first request. */
    public void start(long nowMs) {
        space.prepareReserveFiles();
        publish(measure(), 0, nowMs);
    }

    /** Call between two batches, and then call {@link #step}. */
    public void onEvent(DiskEvent event, long nowMs) {
        if (event instanceof DiskEvent.Refused refused && nowMs >= nextRefusalWarningMs) {
            nextRefusalWarningMs = nowMs + REFUSAL_WARNING_INTERVAL_MS;
            LOG.warn(
                    "No disk space for the leader's {}: the file system of {} has {} free. This server stays out of the"
                            + " quorum, and rejoins by itself when the data fits. Delete znodes, free disk space or"
                            + " enlarge the disk",
                    refused.what(),
                    refused.full().directory(),
                    SizeText.of(refused.full().reserveFile().freeBytes()));
        }
        reclaimer.onEvent(event, nowMs);
    }

    /**
     * Call after each batch, task and event of the log thread, and at {@link #nextStepMs}. The log must be fully fsynced.
     *
     * @param appendedBytes the length of all records that this process has logged
     * @param filesChanged whether a task may have written or removed files since the last step
     */
    public void step(long nowMs, long appendedBytes, boolean filesChanged) {
        space.budget().onLogged(appendedBytes);
        reclaimer.step(nowMs, appendedBytes);
        if (!holdsLog() && !filesChanged && appendedBytes < nextCheckBytes && nowMs - checkedMs < IDLE_MS / 2) {
            return;
        }
        while (!holdsLog() || !reclaimer.isRunning() || nowMs >= holdEndMs) {
            DiskUsage measured = measure();
            if (heldRuns == RUNS_PER_HOLD || !measured.level().isWorseThan(usage.level())) {
                boolean grew = !holdsLog()
                        && appendedBytes - heldAtBytes
                                >= space.limits(space.log()).marginBytes() / 8;
                heldRuns = 0;
                publish(measured, appendedBytes, nowMs);
                reclaimer.onChecked(measured, nowMs);
                if (grew && reclaimer.promisesSpace() && isNearReserve(measured.log())) {
                    heldRuns = 1;
                    heldAtBytes = appendedBytes;
                    holdEndMs = nowMs + holdMsMax;
                }
                return;
            }
            if (heldRuns++ == 0) {
                holdEndMs = nowMs + holdMsMax;
            }
            reclaimer.request(nowMs);
        }
    }

    private boolean isNearReserve(Volume log) {
        long spareBytes = log.freeBytes() + space.borrowedBytes(space.log()) - log.reserveBytes();
        return log.level() != DiskLevel.DELETES_ONLY
                && spareBytes < 4 * space.limits(space.log()).marginBytes();
    }

    /** While this is true, the log thread writes nothing. It only delivers events and calls {@link #step}. */
    public boolean holdsLog() {
        return heldRuns > 0;
    }

    public long nextStepMs() {
        return Math.min(holdsLog() ? holdEndMs : checkedMs + IDLE_MS, reclaimer.nextStepMs());
    }

    /**
     * Measures the disks. Updates the {@link LogBudget} at once, even if the new level is not published yet, because a learner accepts
     * transactions during a hold.
     */
    private DiskUsage measure() {
        long usedBytes = space.budget().usedBytes();
        Volume log = measure(space.log(), usage.log());
        long availableBytes = log.freeBytes()
                - space.promisedBytes(space.log())
                + space.log().reserveFile().bytes();
        space.budget().fullAt(space.isEnforced() && log.totalBytes() > 0 ? usedBytes + availableBytes : Long.MAX_VALUE);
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
            level = before.level(); // The space gained is known only when the purge has finished.
        }
        boolean low = level != DiskLevel.NORMAL || limits.isLow(before.low(), freeBytes + borrowed);
        return new Volume(freeBytes, totalBytes, limits.reserveBytes(), low, level);
    }

    private void publish(DiskUsage measured, long appendedBytes, long nowMs) {
        logChange(space.log(), usage.log(), measured.log(), nowMs);
        if (!space.isShared()) {
            logChange(space.data(), usage.data(), measured.data(), nowMs);
        }
        usage = measured;
        checkedMs = nowMs;
        if (!space.isEnforced() || measured.log().totalBytes() == 0) {
            nextCheckBytes = Long.MAX_VALUE;
            space.budget().waitAt(Long.MAX_VALUE);
            effects.publish(measured.level(), Long.MAX_VALUE);
            return;
        }
        DiskLimits limits = space.limits(space.log());
        long freeBytes = measured.log().freeBytes() - space.promisedBytes(space.log());
        long availableBytes = freeBytes + space.log().reserveFile().bytes();
        long aboveReserve = Math.min(
                freeBytes - limits.reserveBytes(),
                measured.data().freeBytes() - measured.data().reserveBytes());
        nextCheckBytes = appendedBytes + Math.max(STRIDE_BYTES_MIN, Math.min(STRIDE_BYTES_MAX, aboveReserve / 16));
        // A snapshot may begin before the writes in flight arrive, so its space is not available for them.
        long neededBytes = limits.floorBytes() + (space.isShared() ? space.snapshotBytes() : 0);
        long spareBytes = Math.max(Math.min(limits.marginBytes(), availableBytes), freeBytes - neededBytes);
        space.budget().waitAt(nextCheckBytes + Math.max(0, spareBytes / 4));
        space.budget().onMeasured(freeBytes, limits);
        if (space.budget().takeExhausted() && nowMs >= nextExhaustedWarningMs) {
            nextExhaustedWarningMs = nowMs + REFUSAL_WARNING_INTERVAL_MS;
            LOG.warn(
                    "No disk space for the next transaction: {}. This server keeps the rest for its next start, so deletes and"
                            + " connects wait too. Run bin/zkCleanup.sh --keep-one, remove other files or enlarge the disk."
                            + " The server then continues by itself",
                    text(space.log(), measured.log()));
        }
        // Publish even if nothing has changed, because a restore creates a new Replica object, which does not know the
        // level.
        effects.publish(measured.level(), Math.max(STRIDE_BYTES_MIN, spareBytes / 8));
    }

    private void logChange(FileSystem fileSystem, Volume before, Volume now, long nowMs) {
        if (now.level() != before.level() && now.level() == DiskLevel.NORMAL) {
            LOG.info("Disk space has recovered: {}. This server has space for all writes again", text(fileSystem, now));
        } else if (now.level() != before.level()) {
            LOG.warn(
                    "Disk level {}: {}. {}, unless a quorum of other servers has space. {}",
                    now.level(),
                    text(fileSystem, now),
                    now.level() == DiskLevel.NO_GROWTH
                            ? "Writes that grow the data tree fail"
                            : "All writes except deletes fail",
                    remedy);
        } else if (now.low() && !before.low() && nowMs >= nextLowWarningMs) {
            nextLowWarningMs = nowMs + LOW_WARNING_INTERVAL_MS;
            LOG.warn("Disk space is low: {}. {}", text(fileSystem, now), remedy);
        }
    }

    private static String text(FileSystem fileSystem, Volume volume) {
        String reserve = volume.reserveBytes() == 0
                ? ""
                : ", and the reserve (diskReserveBytes) is " + SizeText.of(volume.reserveBytes());
        return "the file system of " + fileSystem.directory() + " has " + SizeText.of(volume.freeBytes()) + " of "
                + SizeText.of(volume.totalBytes()) + " free" + reserve;
    }
}
