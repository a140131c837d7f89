package io.paddock.server.zab.leader;

import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.OwnCapacity;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a leader must step down because its own disk is stuck or too slow (hazards H32, H47). The leader keeps its role if the
 * followers can commit without that disk, or if the other voters could not elect another leader. In both cases, stepping down would only
 * disconnect its clients.
 *
 * <p>Owned by the replica thread.
 */
public final class LeaderDisk {

    /** A disk is too slow if it needs longer than this, and longer than a tick, to write one batch of a backlog. */
    private static final long BATCH_MS_MAX = 2_000;

    /** A disk must write this much, or its whole backlog, within {@code syncLimit}. The cap keeps a larger heap from requiring a faster disk. */
    private static final long ENOUGH_BYTES = 256 << 20;

    /** The minimum time allowed for a backlog, so that a short {@code syncLimit} does not require a faster disk. */
    private static final long BACKLOG_MS_MIN = 10_000;

    private final History history;
    private final ZabOptions options;
    private final OwnCapacity capacity;

    /** When the disk last made progress or was idle. */
    private long progressMs;

    /** The time since the disk's last progress. Pauses of this process are excluded, because they also pause the log thread. */
    private long stalledMs;

    private long lastCheckMs;
    private long durableSeen;
    private long committedSeen;
    /** The last time that a transaction was committed, or that no transaction was waiting for a commit. */
    private long committedMs;

    /** The transaction whose time to reach the disk is being measured. Only one transaction is measured at a time. */
    private long timedZxid;

    /** How long the measured transaction has waited so far, excluding pauses of this process. */
    private long timedMs;

    private long writtenBeforeBytes;

    public LeaderDisk(Self self, long nowMs) {
        this.history = self.history();
        this.options = self.options();
        this.capacity = self.capacity();
        this.committedMs = nowMs;
        this.progressMs = nowMs;
        this.lastCheckMs = nowMs;
        this.durableSeen = history.durable();
        this.timedZxid = history.durable();
    }

    /** Call before the proposal is appended. */
    public void onProposed(long nowMs) {
        if (history.end() == history.durable()) {
            progressMs = nowMs;
        }
    }

    /** Called when an fsync has finished. */
    public void onMoved(long nowMs) {
        progressMs = nowMs;
    }

    /** Returns why the leader must step down, or null if it may continue. */
    public String onTick(long nowMs, BooleanSupplier othersMayElect) {
        boolean writesWait =
                history.oldestOutstanding() != null || capacity.log().awaitsMeasurement();
        if (history.committed() != committedSeen || !writesWait) {
            committedSeen = history.committed();
            committedMs = nowMs;
        }
        if (history.durable() != durableSeen || history.end() == history.durable()) {
            durableSeen = history.durable();
            progressMs = nowMs;
        }
        long elapsedMs = options.watchedMs(nowMs - lastCheckMs);
        lastCheckMs = nowMs;
        stalledMs = Math.min(stalledMs + elapsedMs, nowMs - progressMs);
        timedMs += elapsedMs;
        long writtenBytes = history.lag().writtenBytes();
        if (history.durable() >= timedZxid || writtenBytes - writtenBeforeBytes >= ENOUGH_BYTES) {
            writtenBeforeBytes = writtenBytes;
            timedZxid = history.end();
            timedMs = 0;
        }
        if (nowMs - Math.max(progressMs, committedMs) > options.syncLimitMs() && othersMayElect.getAsBoolean()) {
            return "the disk wrote nothing for " + (nowMs - progressMs) + " ms";
        }
        // If too many committed transactions are queued for this disk (see DiskLag), all new writes wait for it. That
        // is tolerated only while this disk is slightly slower than the other disks.
        boolean isSlow = stalledMs > Math.max(BATCH_MS_MAX, options.tickMs())
                || timedMs > Math.max(BACKLOG_MS_MIN, options.syncLimitMs());
        return isSlow && history.lag().holdsWritesBack() ? history.lag().toString() : null;
    }
}
