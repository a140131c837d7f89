package io.paddock.server.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;

/**
 * Holds back the end of input from the TLS handler while a handshake step runs. It precedes that handler in the
 * pipeline.
 *
 * <p>With TLS 1.3, a client finishes its handshake before the server has verified the client's certificate. So the
 * client may send data and disconnect meanwhile, as a server does when it asks its peer to connect back. At the end of
 * input, Netty would drop the data that it could not decrypt yet.
 *
 * <p>Owned by the event loop of its connection.
 */
final class DelayedInputShutdown extends ChannelInboundHandlerAdapter {

    private ChannelHandlerContext context;
    private boolean protocolTakesHalfClosure;
    private boolean ended;

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        protocolTakesHalfClosure =
                Boolean.TRUE.equals(ctx.channel().config().getOption(ChannelOption.ALLOW_HALF_CLOSURE));
        ctx.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            ended = true;
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    /** Called when all received data is decrypted. Passes on a delayed end of input, and removes this handler. */
    @SuppressWarnings("FutureReturnValueIgnored") // There is nothing to do for a socket that cannot be closed.
    void release() {
        if (context.isRemoved()) {
            return;
        }
        context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, protocolTakesHalfClosure);
        if (ended && protocolTakesHalfClosure) {
            context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        } else if (ended) {
            context.close();
        }
        context.pipeline().remove(this);
    }
}
