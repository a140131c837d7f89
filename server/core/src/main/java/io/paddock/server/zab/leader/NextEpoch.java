package io.paddock.server.zab.leader;

import io.paddock.common.Zxid;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Moves an established Paddock leader and its learners to the next epoch at a zxid rollover. The connections to
 * learners and clients stay open. The servers make the same promises as in {@code Establishing}, in the same order.
 *
 * <ol>
 *   <li>Nothing is in flight: all proposals are committed. The leader has persisted its promise of the next epoch.
 *   <li>LEADERINFO asks the learners for their promises, which they give in ACKEPOCH. No learner can be ahead, because
 *       all have followed this leader until now.
 *   <li>With promises from a quorum, the leader persists the epoch, and sends NEWLEADER so that the learners do the
 *       same. A learner acknowledges once the epoch is on its disk, after every transaction that it has received.
 *   <li>With acknowledgements from a quorum, the epoch has begun. The leader waits briefly for the other learners. A
 *       learner that is too late must reconnect and synchronize as usual.
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
public final class NextEpoch {

    private static final long LATE_MS_MAX = 25;
    private static final long NEVER = Long.MAX_VALUE;

    private enum Step {
        /** The leader is persisting its promise. */
        PROMISING,
        /** The leader is waiting for the promises of a quorum. */
        AWAITING_PROMISES,
        /** The leader is persisting the epoch as its current epoch. A quorum may acknowledge the epoch before that finishes. */
        WRITING,
        /** The leader is waiting for a quorum to acknowledge the epoch. */
        WAITING
    }

    private final Self self;
    private final Learners learners;
    private final long epoch;
    private final long beganMs;
    private Step step = Step.PROMISING;
    /** The time at which a quorum had first acknowledged the epoch. */
    private long quorumMs = NEVER;
    /** The learners that have promised the epoch. This set and the next two identify a learner by its connection ID. */
    private final Set<Long> promised = new TreeSet<>();

    private final Set<Long> sentNewLeader = new TreeSet<>();
    private final Set<Long> acknowledged = new TreeSet<>();

    public NextEpoch(Self self, Learners learners, long nowMs, EnsembleEffects effects) {
        this.self = self;
        this.learners = learners;
        this.epoch = self.oracle()
                .epochAfter(self.history().acceptedEpoch(), self.configuration().current());
        this.beganMs = nowMs;
        for (Learner learner : List.copyOf(learners.all())) {
            if (learner.phase() != Learner.Phase.SERVING) {
                learners.drop(learner, learner + " has not caught up, and the next epoch begins", effects);
            }
        }
        self.history().persistEpochs(epoch, self.history().currentEpoch(), effects);
    }

    /** True if all learners support a rollover without an election. ZooKeeper servers do not. */
    public static boolean isUnderstoodBy(Learners learners) {
        return learners.all().stream()
                .allMatch(learner -> learner.isOurs() || learner.phase() == Learner.Phase.UNIDENTIFIED);
    }

    public long epoch() {
        return epoch;
    }

    public boolean takesTooLong(long nowMs) {
        return nowMs - beganMs > self.options().syncLimitMs();
    }

    public void onEpochsPersisted(EnsembleEffects effects) {
        if (step == Step.PROMISING) {
            step = Step.AWAITING_PROMISES;
            for (Learner learner : learners.all()) {
                effects.send(
                        learner.link(),
                        QuorumPacket.of(
                                PacketType.LEADER_INFO, Zxid.of(epoch, 0), new LeaderInfo(true, null).toBytes()));
            }
            tryWrite(effects);
        } else if (step == Step.WRITING) {
            step = Step.WAITING;
        }
    }

    /** Returns false if the packet is not part of the rollover. */
    public boolean onPacket(Learner learner, QuorumPacket packet, EnsembleEffects effects) {
        if (packet.type() == PacketType.ACK_EPOCH) {
            promised.add(learner.link());
            if (step == Step.AWAITING_PROMISES) {
                tryWrite(effects);
            } else {
                sendNewLeader(learner.link(), effects);
            }
            return true;
        } else if (packet.type() == PacketType.ACK && packet.zxid() == Zxid.of(epoch, 0)) {
            acknowledged.add(learner.link());
            return true;
        }
        return false;
    }

    /** Checks the promises again, because the oracle may now let the leader continue without a missing promise. */
    public void onTick(EnsembleEffects effects) {
        if (step == Step.AWAITING_PROMISES) {
            tryWrite(effects);
        }
    }

    private void tryWrite(EnsembleEffects effects) {
        if (isQuorumOf(promised)) {
            step = Step.WRITING;
            self.history().persistEpochs(epoch, epoch, effects);
            promised.stream()
                    .filter(connectionId -> learners.of(connectionId) != null)
                    .forEach(connectionId -> sendNewLeader(connectionId, effects));
        }
    }

    private void sendNewLeader(long connectionId, EnsembleEffects effects) {
        sentNewLeader.add(connectionId);
        effects.send(connectionId, QuorumPacket.of(PacketType.NEW_LEADER, Zxid.of(epoch, 0)));
    }

    private boolean isQuorumOf(Set<Long> connectionIds) {
        return learners.deciders(self.quorums())
                .isQuorum(sid ->
                        sid == self.sid() || learners.follows(sid, learner -> connectionIds.contains(learner.link())));
    }

    public boolean hasBegun(long nowMs) {
        if (step == Step.WAITING && isQuorumOf(acknowledged)) {
            quorumMs = Math.min(quorumMs, nowMs);
            return nowMs - quorumMs > LATE_MS_MAX
                    || learners.all().stream().allMatch(learner -> sentNewLeader.contains(learner.link()));
        }
        return false;
    }

    /** Completes the rollover. From now on, transactions get zxids of the new epoch. */
    public void begin(long nowMs, EnsembleEffects effects) {
        for (Learner learner : List.copyOf(learners.all())) {
            if (sentNewLeader.contains(learner.link())) {
                learner.goesOn(epoch, nowMs);
                if (acknowledged.contains(learner.link())) {
                    learner.acked(Zxid.of(epoch, 0), nowMs);
                }
                effects.send(learner.link(), QuorumPacket.of(PacketType.UP_TO_DATE, -1));
            } else {
                learners.drop(learner, learner + " did not join epoch " + epoch, effects);
            }
        }
    }
}
