package io.paddock.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.Supplier;

/**
 * Accepts both TLS and plaintext on one port. The first byte decides: a TLS handshake begins with the byte 22. Neither a four-letter
 * command nor a frame with a valid length begins with that byte.
 *
 * <p>Owned by the event loop of its connection.
 */
public final class TlsDetector extends ChannelInboundHandlerAdapter {

    /** The type of a TLS record that holds a part of a handshake (RFC 8446, 5.1). */
    public static final int HANDSHAKE = 22;

    private final Supplier<? extends ChannelHandler> tls;

    /** @param tls creates the TLS handler for a connection that needs it */
    public TlsDetector(Supplier<? extends ChannelHandler> tls) {
        this.tls = tls;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf first = (ByteBuf) message;
        if (!first.isReadable()) {
            first.release();
            return;
        }
        if (first.getByte(first.readerIndex()) == HANDSHAKE) {
            ctx.pipeline().addAfter(ctx.name(), null, tls.get());
        }
        ctx.fireChannelRead(message);
        ctx.pipeline().remove(this);
    }
}
