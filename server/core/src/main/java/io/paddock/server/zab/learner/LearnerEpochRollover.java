package io.paddock.server.zab.learner;

import io.paddock.common.Zxid;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.leader.Learners;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;

/**
 * The learner's side of a zxid rollover, in which the same leader starts the next epoch without an election. {@code NextEpoch} is the
 * leader's side. Owned by the replica thread.
 */
public final class LearnerEpochRollover {

    private enum Step {
        PROMISING,
        PROMISED,
        WRITING,
        WRITTEN
    }

    private final History history;
    private final long connectionId;
    private final long epoch;
    private Step step = Step.PROMISING;
    private boolean begun;

    /** @param leaderInfo the leader's LEADERINFO packet */
    public LearnerEpochRollover(History history, long connectionId, QuorumPacket leaderInfo, EnsembleEffects effects) {
        this.history = history;
        this.connectionId = connectionId;
        this.epoch = Zxid.epoch(leaderInfo.zxid());
        checkOffer(leaderInfo, history.acceptedEpoch());
        history.persistEpochs(epoch, history.currentEpoch(), effects);
    }

    /** Throws a {@link ProtocolViolation} unless the packet offers a valid successor to the epoch that this server has promised. */
    public static void checkOffer(QuorumPacket leaderInfo, long promised) {
        long increase = Zxid.epoch(leaderInfo.zxid()) - promised;
        if (leaderInfo.type() != PacketType.LEADER_INFO || increase <= 0 || increase > Learners.EPOCH_LEAP_MAX) {
            throw ProtocolViolation.unexpected(leaderInfo, "for a server that has promised epoch " + promised);
        }
    }

    public long epoch() {
        return epoch;
    }

    /** True once the leader has sent its last packet for this epoch. Further rollover packets belong to a later epoch. */
    public boolean isSaid() {
        return begun;
    }

    /** Handles the leader's NEWLEADER and UPTODATE packets. */
    public void onPacket(QuorumPacket packet, EnsembleEffects effects) {
        if (packet.type() == PacketType.NEW_LEADER && step == Step.PROMISED && Zxid.epoch(packet.zxid()) == epoch) {
            step = Step.WRITING;
            history.persistEpochs(epoch, epoch, effects);
        } else if (packet.type() == PacketType.UP_TO_DATE && step.compareTo(Step.WRITING) >= 0) {
            begun = true;
        } else {
            throw ProtocolViolation.unexpected(packet, "during the rollover to epoch " + epoch);
        }
    }

    public void onEpochsPersisted(EnsembleEffects effects) {
        if (step == Step.PROMISING) {
            step = Step.PROMISED;
            byte[] current = new WireOutput(Integer.BYTES)
                    .int32((int) history.currentEpoch())
                    .toByteArray();
            effects.send(connectionId, QuorumPacket.of(PacketType.ACK_EPOCH, history.end(), current));
        } else if (step == Step.WRITING) {
            step = Step.WRITTEN;
            effects.send(connectionId, QuorumPacket.of(PacketType.ACK, Zxid.of(epoch, 0)));
        }
    }

    /** True if the leader has announced the start of the epoch, and the epoch is on this server's disk. */
    public boolean hasBegun() {
        return begun && step == Step.WRITTEN;
    }
}
