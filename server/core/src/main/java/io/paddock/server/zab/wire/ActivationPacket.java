package io.paddock.server.zab.wire;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.Arrays;

/**
 * Encodes and decodes the packets that commit a membership change. The data starts with the ID of the new leader (int64). In the packet for
 * an observer, the transaction follows that ID (specification, quorum protocol 7.2).
 */
public final class ActivationPacket {

    private ActivationPacket() {}

    public static QuorumPacket forFollowers(Proposal proposal, long leader) {
        byte[] data = new WireOutput(Long.BYTES).int64(leader).toByteArray();
        return QuorumPacket.of(PacketType.COMMIT_AND_ACTIVATE, proposal.zxid(), data);
    }

    public static QuorumPacket forObservers(Proposal proposal, long leader) {
        byte[] txn = proposal.payload();
        byte[] data = Arrays.copyOf(new WireOutput(Long.BYTES).int64(leader).toByteArray(), Long.BYTES + txn.length);
        System.arraycopy(txn, 0, data, Long.BYTES, txn.length);
        return QuorumPacket.of(PacketType.INFORM_AND_ACTIVATE, proposal.zxid(), data);
    }

    /** Throws {@link ProtocolViolation} if the packet names no leader. */
    public static long leader(QuorumPacket packet) {
        if (packet.data() == null || packet.data().length < Long.BYTES) {
            throw new ProtocolViolation(packet + " does not name the new leader");
        }
        return new WireInput(packet.data()).int64();
    }

    /** Returns the transaction in an observer's packet as a plain INFORM. */
    public static QuorumPacket inform(QuorumPacket packet) {
        leader(packet);
        byte[] txn = Arrays.copyOfRange(packet.data(), Long.BYTES, packet.data().length);
        return QuorumPacket.of(PacketType.INFORM, packet.zxid(), txn);
    }
}
