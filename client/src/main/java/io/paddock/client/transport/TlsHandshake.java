package io.paddock.client.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.paddock.common.tls.TlsFailure;
import java.io.IOException;

/**
 * Delays the client protocol until the TLS handshake has succeeded, and explains a failed handshake. A server may
 * reject the client's certificate after the handshake has succeeded on the client's side (RFC 8446, 4.4.2.4).
 *
 * <p>Owned by the I/O thread.
 */
final class TlsHandshake extends ChannelInboundHandlerAdapter {

    /** Some releases of Netty 4.1, such as 4.1.50, report a TLS 1.3 handshake twice. The client must send only one connect request. */
    private boolean succeeded;

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        // Not forwarded until the handshake has succeeded.
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (!handshake.isSuccess()) {
                fail(ctx, handshake.cause());
            } else if (!succeeded) {
                succeeded = true;
                ctx.fireChannelActive();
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
