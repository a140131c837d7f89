package io.paddock.server.zab.leader;

import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.zab.peer.ClientSide;

/**
 * The capacity that a leader enforces and announces (decision 0033). It follows the {@link EnsembleCapacity}, except that a worse disk level takes
 * effect late if a leadership transfer or a voter that joins could avoid it. Requests wait meanwhile, so the full disk gets no more of them.
 *
 * <p>Owned by the replica thread.
 */
public final class EnforcedCapacity {

    /** Deletes and new sessions wait behind the other requests, so the wait must be short. */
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
        // A level that is enforced already starts no wait, so a voter that stays away delays requests only once.
        DiskLevel accepted = attainable.isWorseThan(capacity.disk()) ? attainable : capacity.disk();
        long sinceMs = isWaiting() ? waitingSinceMs : nowMs;
        boolean waits = present.disk().isWorseThan(accepted) && nowMs - sinceMs < waitMs(clients);
        waitingSinceMs = waits ? sinceMs : NEVER;
        capacity = waits ? new Capacity(present.treeBytes(), accepted) : present;
    }

    /**
     * A client may have been idle for a third of its session timeout when it sends a write, and gives up its connection after two thirds. The write
     * itself needs some of the third between.
     */
    private static long waitMs(ClientSide clients) {
        return Math.min(WAIT_MS_MAX, clients.shortestSessionTimeoutMs() / 4);
    }
}
