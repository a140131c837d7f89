package io.paddock.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.DefaultPromise;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import org.junit.jupiter.api.Test;

class HandshakeLimitTest {

    private final Promise<Void> handshake = new DefaultPromise<>(ImmediateEventExecutor.INSTANCE);
    private int reads;

    /** Stands for the socket. */
    private final EmbeddedChannel channel = new EmbeddedChannel(
            new ChannelOutboundHandlerAdapter() {
                @Override
                public void read(ChannelHandlerContext ctx) throws Exception {
                    reads++;
                    super.read(ctx);
                }
            },
            new HandshakeLimit(handshake));

    private int readsNow() {
        int before = reads;
        channel.read();
        return reads - before;
    }

    @Test
    void bytesBeforeTheEndOfTheHandshakeAreReadUpToALimit() {
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[HandshakeLimit.BYTES_MAX]));
        assertThat(channel.config().isAutoRead()).isTrue();
        assertThat(readsNow()).isEqualTo(1);
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
        assertThat(channel.config().isAutoRead()).isFalse();
        assertThat(readsNow()).isZero();

        handshake.setSuccess(null);
        assertThat(channel.config().isAutoRead()).isTrue();
        assertThat(readsNow()).isEqualTo(1);
        assertThat(channel.pipeline().get(HandshakeLimit.class)).isNull();
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[2 * HandshakeLimit.BYTES_MAX]));
        assertThat(channel.config().isAutoRead()).isTrue();
        channel.finishAndReleaseAll();
    }
}
