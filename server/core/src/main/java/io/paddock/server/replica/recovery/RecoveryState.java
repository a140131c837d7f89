package io.paddock.server.replica.recovery;

import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.JoinedRecovery;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.peer.EnsembleEffects;

/**
 * Tracks which recovery (run of {@code paddock recover}) this server's data descends from. If the server has learned of a newer recovery
 * and is waiting for its data, this class tracks that recovery too.
 *
 * <p>Owned by the replica thread.
 */
public final class RecoveryState {

    private final History history;
    private RecoveryId id = RecoveryId.NONE;
    private long recoveredEpoch;
    private JoinedRecovery joined = JoinedRecovery.NONE;

    RecoveryState(History history) {
        this.history = history;
    }

    /** Returns the recovery that this server's tree descends from. */
    public RecoveryId id() {
        return id;
    }

    /**
     * Returns the epoch of the newest known recovery, or 0 if there is none. The server knows a recovery from its own tree or from another
     * server.
     */
    public long recoveredEpoch() {
        return recoveredEpoch;
    }

    /** Returns the recovery whose data this server is waiting for, or {@link JoinedRecovery#NONE} once it has the data. */
    public JoinedRecovery joined() {
        return joined.isPendingAt(history.acceptedEpoch()) ? joined : JoinedRecovery.NONE;
    }

    boolean isSuperseded() {
        return history.acceptedEpoch() < recoveredEpoch;
    }

    void load(JoinedRecovery found) {
        joined = found;
        recoveredEpoch = Math.max(recoveredEpoch, joined().recovery().epoch());
    }

    /** Adopts the recovery of a new tree, and forgets any recovery that this server knows only from notifications. */
    void onNewTree(RecoveryId treeRecovery) {
        id = treeRecovery;
        recoveredEpoch = treeRecovery.epoch();
    }

    void onRecoveryReported(long epoch) {
        recoveredEpoch = epoch;
    }

    /** Records that this server must not vote until it has the given recovery's data. The record is durable once the disk is idle again. */
    void join(RecoveryId other, EnsembleEffects effects) {
        joined = new JoinedRecovery(other, false);
        recoveredEpoch = other.epoch();
        effects.persistJoin(other.epoch(), other.stamp());
        history.awaitEarlierWrites(effects);
    }
}
