package io.paddock.server.peerport.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import org.junit.jupiter.api.Test;

class PacketCodecTest {

    @Test
    void aSmallPacketLimitDoesNotApplyToTheSessionsInAPing() {
        assertThat(read(PacketType.PING, 64 << 10).data()).hasSize(64 << 10);
        assertThatThrownBy(() -> read(PacketType.PROPOSAL, 64 << 10)).isInstanceOf(MalformedRecord.class);
        assertThatThrownBy(() -> read(PacketType.PING, 3 << 20)).isInstanceOf(MalformedRecord.class);
    }

    private static QuorumPacket read(PacketType type, int bytes) {
        ByteBuf buffer = Unpooled.buffer();
        PacketCodec.write(QuorumPacket.of(type, 1, new byte[bytes]), buffer);
        return new PacketCodec(4_096).tryRead(buffer);
    }
}
