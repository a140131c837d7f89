package io.paddock.server.admin.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection whose client may still be sending. Closing a socket with unread input resets the connection, and
 * the client can lose the last response. So this handler discards input until the client closes its side or a short
 * timeout expires.
 */
final class LingeringClose extends ChannelInboundHandlerAdapter {

    private static final int LISTENS_MS = 1_000;

    private LingeringClose() {}

    /** @param said is on its way */
    @SuppressWarnings("FutureReturnValueIgnored") // Whatever fails here, the connection has ended.
    static void endAfter(ChannelFuture said) {
        Channel channel = said.channel();
        channel.pipeline().addFirst(new LingeringClose());
        said.addListener(written -> {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            if (tls == null) {
                ((SocketChannel) channel).shutdownOutput();
            } else {
                tls.closeOutbound(); // Says that nothing is missing.
            }
            channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false); // A report allows it.
            if (((SocketChannel) channel).isInputShutdown()) {
                channel.close();
            }
            channel.eventLoop().schedule(() -> channel.close(), LISTENS_MS, TimeUnit.MILLISECONDS);
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object dropped) {
        ReferenceCountUtil.release(dropped);
    }
}
