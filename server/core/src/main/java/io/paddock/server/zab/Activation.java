package io.paddock.server.zab;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.Arrays;

/**
 * The commit of a change of the members: it says who leads them, int64, and brings observers the transaction behind that
 * (specification, quorum protocol 7.2).
 */
final class Activation {

    private Activation() {}

    static QuorumPacket forFollowers(Proposal proposal, long leader) {
        byte[] data = new WireOutput(Long.BYTES).int64(leader).toByteArray();
        return QuorumPacket.of(PacketType.COMMIT_AND_ACTIVATE, proposal.zxid(), data);
    }

    static QuorumPacket forObservers(Proposal proposal, long leader) {
        byte[] txn = proposal.payload();
        byte[] data = Arrays.copyOf(new WireOutput(Long.BYTES).int64(leader).toByteArray(), Long.BYTES + txn.length);
        System.arraycopy(txn, 0, data, Long.BYTES, txn.length);
        return QuorumPacket.of(PacketType.INFORM_AND_ACTIVATE, proposal.zxid(), data);
    }

    /** Throws {@link ProtocolViolation} if the packet names nobody. */
    static long leader(QuorumPacket packet) {
        if (packet.data() == null || packet.data().length < Long.BYTES) {
            throw new ProtocolViolation(packet + " does not say who leads");
        }
        return new WireInput(packet.data()).int64();
    }

    /**
     * These members are in force for a learner.
     *
     * @param appointed who leads them
     * @param asVoter how it has come to its leader
     * @return null if it goes on as it is: it has the same part as before, and the same leader
     */
    static Looking carryOut(
            Ensemble members,
            long appointed,
            Self self,
            boolean asVoter,
            long leaderSid,
            long link,
            EnsembleEffects effects) {
        self.configuration().activate(members, effects);
        if (appointed == leaderSid && self.voter() == asVoter) {
            return null;
        }
        String why = appointed == leaderSid
                ? "this server has a different role in " + members
                : "the membership changed, and server " + appointed + " is the new leader";
        effects.unlink(link, why);
        return Looking.forAppointed(appointed, why);
    }

    /** What an observer would have got without the change: the transaction. */
    static QuorumPacket inform(QuorumPacket packet) {
        leader(packet);
        byte[] txn = Arrays.copyOfRange(packet.data(), Long.BYTES, packet.data().length);
        return QuorumPacket.of(PacketType.INFORM, packet.zxid(), txn);
    }
}
