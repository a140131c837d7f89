package io.paddock.server.clientport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/**
 * Counts what is given to the socket, where that is not what a shard wrote: encryption joins writes and cuts them. Owned by
 * the loop of its connection.
 */
final class SocketWrites extends ChannelOutboundHandlerAdapter {

    private long count;

    long count() {
        return count;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // Who has made the promise looks at it.
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        count++;
        ctx.write(message, promise);
    }
}
