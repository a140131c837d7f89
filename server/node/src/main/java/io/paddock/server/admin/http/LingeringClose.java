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

    private static final int LINGER_MS = 1_000;

    private LingeringClose() {}

    /** Starts the lingering close when the write of the last response completes. */
    @SuppressWarnings("FutureReturnValueIgnored") // Any failure here means that the connection is already closed.
    static void closeAfter(ChannelFuture lastWrite) {
        Channel channel = lastWrite.channel();
        channel.pipeline().addFirst(new LingeringClose());
        lastWrite.addListener(written -> {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            if (tls == null) {
                ((SocketChannel) channel).shutdownOutput();
            } else {
                tls.closeOutbound(); // Sends close_notify, so the client knows that the response is complete.
            }
            // The Exchange handler may have allowed half closure while a slow command ran. Turn that off again, so that
            // Netty closes the channel as soon as the client closes its side.
            channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
            if (((SocketChannel) channel).isInputShutdown()) {
                channel.close();
            }
            channel.eventLoop().schedule(() -> channel.close(), LINGER_MS, TimeUnit.MILLISECONDS);
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object dropped) {
        ReferenceCountUtil.release(dropped);
    }
}
