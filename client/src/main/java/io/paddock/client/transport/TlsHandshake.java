package io.paddock.client.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.paddock.common.tls.TlsFailure;
import java.io.IOException;

/**
 * Keeps the protocol from a connection until its handshake is done, and says in words why there is none. A server that wants
 * another certificate may say so only behind a handshake that went well (RFC 8446, 4.4.2.4).
 *
 * <p>Owned by the I/O thread.
 */
final class TlsHandshake extends ChannelInboundHandlerAdapter {

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        // Not yet.
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                ctx.fireChannelActive();
            } else {
                fail(ctx, handshake.cause());
            }
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        fail(ctx, cause);
    }

    private static void fail(ChannelHandlerContext ctx, Throwable cause) {
        ctx.fireExceptionCaught(
                new IOException("TLS handshake failed: " + TlsFailure.explanation(cause, "server"), cause));
    }
}
