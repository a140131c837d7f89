package io.paddock.server.tls;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import javax.net.ssl.SSLException;

/**
 * Takes the place of the TLS handler while the TLS settings cannot be loaded. No byte passes in either direction; the {@link
 * TlsGuard} after it logs the reason and closes the connection.
 *
 * <p>Owned by the event loop of its connection.
 */
final class RefusingHandler extends ChannelDuplexHandler {

    private final String reason;

    RefusingHandler(String reason) {
        this.reason = reason;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ReferenceCountUtil.release(message);
        ctx.fireExceptionCaught(new SSLException(reason));
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        ReferenceCountUtil.release(message);
        promise.tryFailure(new SSLException(reason));
    }
}
