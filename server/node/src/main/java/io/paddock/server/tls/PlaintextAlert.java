package io.paddock.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Responds to plaintext on a TLS-only port with a TLS alert. A server without a quorum also closes connections, so without the alert a
 * client could not distinguish a TLS-only port from a missing quorum. The handlers after this one still refuse the connection.
 *
 * <p>Owned by the event loop of its connection.
 */
public final class PlaintextAlert extends ChannelInboundHandlerAdapter {

    /** An alert record of 2 bytes: fatal, unexpected_message (RFC 8446, 5.1 and 6). */
    private static final byte[] UNEXPECTED_MESSAGE = {21, 3, 3, 0, 2, 2, 10};

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf first = (ByteBuf) message;
        if (!first.isReadable()) {
            first.release();
            return;
        }
        // A hello in the format of SSL 2 begins with the high bit set.
        byte type = first.getByte(first.readerIndex());
        if (type >= 0 && type != TlsDetector.HANDSHAKE) {
            var _ = ctx.writeAndFlush(Unpooled.wrappedBuffer(UNEXPECTED_MESSAGE));
        }
        ctx.pipeline().remove(this);
        ctx.fireChannelRead(message);
    }
}
