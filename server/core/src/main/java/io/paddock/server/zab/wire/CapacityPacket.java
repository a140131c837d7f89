package io.paddock.server.zab.wire;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.space.Capacity;

/**
 * The CAPACITY packet. A leader sends the ensemble's storage capacity to each serving learner whose {@link LearnerInfo} included a
 * capacity. A learner sends its own capacity only after it has received this packet. So ZooKeeper never receives the
 * packet.
 */
public final class CapacityPacket {

    private CapacityPacket() {}

    public static QuorumPacket of(Capacity capacity) {
        WireOutput out = new WireOutput(Capacity.BYTES + Long.BYTES);
        capacity.write(out);
        capacity.writeWindow(out);
        return QuorumPacket.of(PacketType.CAPACITY, 0, out.toByteArray());
    }

    /** Throws {@link io.paddock.common.wire.MalformedRecord}. */
    public static Capacity read(QuorumPacket packet) {
        WireInput in = new WireInput(packet.data() == null ? new byte[0] : packet.data());
        return Capacity.read(in).readWindow(in);
    }
}
