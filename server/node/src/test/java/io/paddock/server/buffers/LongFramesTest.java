package io.paddock.server.buffers;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LongFramesTest {

    private static final int FRAME_BYTES = 30_000_000;
    private static final int READ_BYTES = 64 << 10;

    @Test
    void aBufferGrowsOnceAfterAnEighthOfTheFrameAndKeepsItsContent() {
        ByteBuf buffer = Unpooled.buffer().writeInt(1).writeInt(2).skipBytes(Integer.BYTES);
        Set<Integer> laterCapacities = new HashSet<>();
        while (buffer.readableBytes() < FRAME_BYTES) {
            LongFrames.makeRoom(buffer, FRAME_BYTES);
            if (buffer.readableBytes() < FRAME_BYTES / 8) {
                assertThat(buffer.capacity()).isLessThan(FRAME_BYTES / 4);
            } else {
                laterCapacities.add(buffer.capacity());
            }
            buffer.writeZero(READ_BYTES);
        }
        assertThat(laterCapacities).containsExactly(buffer.capacity());
        assertThat(buffer.readInt()).isEqualTo(2);
    }

    @Test
    void aSharedOrFixedSizeBufferIsNotResized() {
        ByteBuf shared =
                Unpooled.buffer(FRAME_BYTES / 4).writeZero(FRAME_BYTES / 4).retain();
        ByteBuf fixed = Unpooled.wrappedBuffer(new byte[FRAME_BYTES / 4]);
        LongFrames.makeRoom(shared, FRAME_BYTES);
        LongFrames.makeRoom(fixed, FRAME_BYTES);
        assertThat(shared.capacity()).isEqualTo(fixed.capacity()).isEqualTo(FRAME_BYTES / 4);
    }
}
