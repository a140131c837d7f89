package io.paddock.server.replica.recovery;

import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.JoinedRecovery;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.peer.EnsembleEffects;

/**
 * The recovery that this server's data descends from, and a newer one whose data it waits for.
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

    /** Returns the epoch of the newest recovery that this server's tree descends from, or that it has heard of; 0 without one. */
    public long recoveredEpoch() {
        return recoveredEpoch;
    }

    /** Returns {@link JoinedRecovery#NONE} once this server has the data. */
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

    /** This server forgets any recovery that it has only heard of. */
    void onNewTree(RecoveryId ofTree) {
        id = ofTree;
        recoveredEpoch = ofTree.epoch();
    }

    void onHeardOf(long epoch) {
        recoveredEpoch = epoch;
    }

    /** Gives up this server's vote until it has that recovery's data. This is durable when the disk is at rest again. */
    void join(RecoveryId other, EnsembleEffects effects) {
        joined = new JoinedRecovery(other, false);
        recoveredEpoch = other.epoch();
        effects.persistJoin(other.epoch(), other.stamp());
        history.awaitEarlierWrites(effects);
    }
}
