package io.paddock.server.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;

/**
 * Delays the end of input (the peer's close) until a running step of the TLS handshake has finished. This handler precedes the TLS handler
 * in the pipeline.
 *
 * <p>With TLS 1.3, a client finishes its handshake before the server has verified the client's certificate. So the client may send data and
 * disconnect meanwhile. On the election port, a server does exactly that to ask its peer to open a connection. At the end of input, Netty
 * would drop the data that it could not decrypt yet.
 *
 * <p>Owned by the event loop of its connection.
 */
final class DelayedInputShutdown extends ChannelInboundHandlerAdapter {

    private ChannelHandlerContext context;
    private boolean allowedHalfClosure;
    private boolean inputClosed;

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        allowedHalfClosure = Boolean.TRUE.equals(ctx.channel().config().getOption(ChannelOption.ALLOW_HALF_CLOSURE));
        ctx.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputClosed = true;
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
        context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, allowedHalfClosure);
        if (inputClosed && allowedHalfClosure) {
            context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        } else if (inputClosed) {
            context.close();
        }
        context.pipeline().remove(this);
    }
}
