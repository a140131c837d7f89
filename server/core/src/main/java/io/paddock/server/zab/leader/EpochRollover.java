package io.paddock.server.zab.leader;

import io.paddock.common.Zxid;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.QuorumPacket;

/**
 * Holds a leader's epoch, and handles the zxid rollover at its end (hazard H20). The leader moves its learners to the {@link NextEpoch} if
 * all of them support that. Otherwise it steps down, and an election starts the next epoch.
 *
 * <p>Owned by the replica thread.
 */
public final class EpochRollover {

    private final Self self;
    private final Learners learners;
    private final Broadcast broadcast;
    private long epoch;

    /** Null unless a rollover is in progress. */
    private NextEpoch next;

    public EpochRollover(Self self, Learners learners, Broadcast broadcast, long epoch) {
        this.self = self;
        this.learners = learners;
        this.broadcast = broadcast;
        this.epoch = epoch;
    }

    public long epoch() {
        return epoch;
    }

    public boolean isInProgress() {
        return next != null;
    }

    /** Call only while {@link #isInProgress}. */
    public long nextEpoch() {
        return next.epoch();
    }

    public boolean hasZxids() {
        return next == null
                && Zxid.counter(broadcast.lastZxid()) < self.options().counterMax();
    }

    private boolean isDue() {
        return next == null && !hasZxids() && broadcast.isIdle();
    }

    /** Starts the rollover if the epoch's last transaction is committed. Waiting for the next tick would delay writes. */
    public void onCommitted(long nowMs, EnsembleEffects effects) {
        if (isDue() && NextEpoch.isUnderstoodBy(learners)) {
            next = new NextEpoch(self, learners, nowMs, effects);
        }
    }

    public void onEpochsPersisted(long nowMs, EnsembleEffects effects) {
        if (next != null) {
            next.onEpochsPersisted(effects);
            tryFinish(nowMs, effects);
        }
    }

    /** Returns whether the packet belonged to the rollover. */
    public boolean onPacket(Learner learner, QuorumPacket packet, long nowMs, EnsembleEffects effects) {
        if (next == null || !next.onPacket(learner, packet, effects)) {
            return false;
        }
        tryFinish(nowMs, effects);
        return true;
    }

    /** Returns null unless the leader must step down. */
    public Resignation onTick(long nowMs, EnsembleEffects effects) {
        if (next != null) {
            next.onTick(effects);
            tryFinish(nowMs, effects);
        }
        if (next != null && next.takesTooLong(nowMs)) {
            return Resignation.failure("epoch " + next.epoch() + " did not start in time");
        }
        if (isDue()) {
            if (!NextEpoch.isUnderstoodBy(learners)) {
                return Resignation.planned("zxid rollover in epoch " + epoch);
            }
            next = new NextEpoch(self, learners, nowMs, effects);
        }
        return null;
    }

    private void tryFinish(long nowMs, EnsembleEffects effects) {
        if (next.hasBegun(nowMs)) {
            epoch = next.epoch();
            broadcast.beginEpoch(epoch);
            next.begin(nowMs, effects);
            next = null;
        }
    }
}
