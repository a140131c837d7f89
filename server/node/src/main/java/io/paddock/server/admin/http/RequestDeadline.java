package io.paddock.server.admin.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Limits the total time that a connection may take to send its next HTTP request. At the deadline, an idle connection is closed. For a
 * partial request, the event {@link #TOO_SLOW} lets the server send an error first. Owned by the AdminServer's event loop.
 */
final class RequestDeadline extends ChannelInboundHandlerAdapter {

    /** The event that is fired when a request has started but is not complete at the deadline. */
    static final Object TOO_SLOW = new Object();

    private final int msMax;
    private ScheduledFuture<?> timeout;
    private boolean begun;

    RequestDeadline(int msMax) {
        this.msMax = msMax;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        await(context);
        context.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        begun = true;
        context.fireChannelRead(bytes);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancel();
        context.fireChannelInactive();
    }

    /** Starts the deadline for the next request. */
    void await(ChannelHandlerContext context) {
        cancel();
        begun = false;
        timeout = context.executor().schedule(() -> expire(context), msMax, TimeUnit.MILLISECONDS);
    }

    /** Cancels the deadline. Called when the request is complete or the connection has closed. */
    void cancel() {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // There is nothing to do for a socket that cannot be closed.
    private void expire(ChannelHandlerContext context) {
        if (begun) {
            context.pipeline().fireUserEventTriggered(TOO_SLOW);
        } else {
            context.close();
        }
    }
}
