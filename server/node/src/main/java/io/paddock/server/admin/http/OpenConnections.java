package io.paddock.server.admin.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.charset.StandardCharsets;

/** Counts the connections of a port, and rejects those above the limit. Owned by the AdminServer's event loop. */
@Sharable
final class OpenConnections extends ChannelInboundHandlerAdapter {

    static final int MAX = 64;

    private static final String TOO_MANY = "The AdminServer has reached its limit of " + MAX + " connections.\n";

    private static final byte[] REFUSAL =
            ("HTTP/1.1 503 Service Unavailable\r\nContent-Type: text/plain\r\nContent-Length: " + TOO_MANY.length()
                            + "\r\nConnection: close\r\n\r\n" + TOO_MANY)
                    .getBytes(StandardCharsets.US_ASCII);

    private int open;

    @Override
    public void channelActive(ChannelHandlerContext context) {
        open++;
        if (open > MAX) {
            LingeringClose.closeAfter(context.writeAndFlush(Unpooled.wrappedBuffer(REFUSAL)));
        } else {
            context.fireChannelActive();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        open--;
        context.fireChannelInactive();
    }
}
