package io.paddock.server.peerport.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class CollectedTest {

    private static final int READ_BYTES = 1_000;

    @Test
    void consumedBytesAreDiscardedEvenIfNoReadEndsAtAMessageBoundary() {
        EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        ChannelHandlerContext context = channel.pipeline().firstContext();
        Collected collected = new Collected();
        int written = 0;
        int read = 0;
        for (int i = 0; i < 1_000; i++) {
            ByteBuf incoming = context.alloc().buffer(READ_BYTES);
            while (incoming.readableBytes() < READ_BYTES) {
                incoming.writeInt(written++);
            }
            ByteBuf all = collected.add(context, incoming);
            while (all.readableBytes() > Integer.BYTES) {
                assertThat(all.readInt()).isEqualTo(read++);
            }
            collected.trim();
            assertThat(all.capacity()).isLessThan(8 * READ_BYTES);
        }

        assertThat(collected.release()).isTrue();
        assertThat(channel.finish()).isFalse();
    }
}
