package io.paddock.testing;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Tracks the connections between one server of an ensemble and the other servers, so that a test can simulate a network partition.
 * Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // No code needs the result of closing a connection.
final class MemberWires implements Consumer<Channel> {

    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private volatile boolean cutOff;

    @Override
    public void accept(Channel channel) {
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelActive(ChannelHandlerContext ctx) {
                open.add(channel);
                if (cutOff) {
                    ctx.close();
                }
                ctx.fireChannelActive();
            }

            @Override
            public void channelInactive(ChannelHandlerContext ctx) {
                open.remove(channel);
                ctx.fireChannelInactive();
            }
        });
    }

    /** Closes all connections. Until {@link #connect}, new connections are also closed at once. */
    void cutOff() {
        cutOff = true;
        open.forEach(Channel::close);
    }

    void connect() {
        cutOff = false;
    }
}
