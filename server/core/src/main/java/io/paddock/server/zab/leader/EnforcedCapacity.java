package io.paddock.server.zab.leader;

import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.zab.peer.ClientSide;

/**
 * The storage capacity that a leader enforces and announces (decision 0033). It normally equals the {@link EnsembleCapacity}. If the
 * {@link DiskLevel} gets worse, the leader would start to refuse writes. The leader delays that change if a leadership transfer or a
 * joining voter could avoid it. Requests wait during the delay, so nothing more is written to the full disk.
 *
 * <p>Owned by the replica thread.
 */
public final class EnforcedCapacity {

    /** The longest delay. It must be short, because deletes and new sessions are queued after the waiting requests. */
    private static final long WAIT_MS_MAX = 3_000;

    private static final long NEVER = Long.MIN_VALUE;

    private final EnsembleCapacity ensemble;
    private Capacity capacity = Capacity.UNLIMITED;
    private long waitingSinceMs = NEVER;

    public EnforcedCapacity(EnsembleCapacity ensemble, long nowMs) {
        this.ensemble = ensemble;
        update(nowMs, ClientSide.NOBODY);
    }

    public Capacity get() {
        return capacity;
    }

    /** Whether requests must wait for a quorum with more disk space. */
    public boolean isWaiting() {
        return waitingSinceMs != NEVER;
    }

    public void update(long nowMs, ClientSide clients) {
        Capacity present = ensemble.decide();
        DiskLevel attainable = ensemble.attainableLevel();
        // A level that is already enforced starts no wait, so an absent voter delays requests only once.
        DiskLevel accepted = attainable.isWorseThan(capacity.disk()) ? attainable : capacity.disk();
        long sinceMs = isWaiting() ? waitingSinceMs : nowMs;
        boolean waits = present.disk().isWorseThan(accepted) && nowMs - sinceMs < waitMs(clients);
        waitingSinceMs = waits ? sinceMs : NEVER;
        capacity = waits ? new Capacity(present.treeBytes(), accepted) : present;
    }

    /**
     * Returns the longest delay in ms for the current sessions. A client may have been idle for a third of its session timeout when it
     * sends a write, and drops its connection after two thirds. That leaves one third for both the wait and the write itself.
     */
    private static long waitMs(ClientSide clients) {
        return Math.min(WAIT_MS_MAX, clients.shortestSessionTimeoutMs() / 4);
    }
}
