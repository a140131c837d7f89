package io.paddock.server.descriptors;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.paddock.server.descriptors.DescriptorBudget.Use;

/**
 * The handler of a listening socket that closes a new connection if the process cannot spare a file descriptor for it (see
 * {@link DescriptorBudget}). It closes the connection on the accepting thread. Otherwise, in a burst, the connections that are queued for
 * another event loop would use up the last descriptors. Immutable.
 */
@Sharable
public final class DescriptorGuard extends ChannelInboundHandlerAdapter {

    private final Use use;
    private final Runnable onRefused;

    public DescriptorGuard(Use use) {
        this(use, () -> {});
    }

    /** @param onRefused runs on the event loop of the listening socket */
    public DescriptorGuard(Use use, Runnable onRefused) {
        this.use = use;
        this.onRefused = onRefused;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Channel accepted = (Channel) message;
        DescriptorBudget budget = DescriptorBudget.PROCESS;
        if (budget.tryAcquire(use)) {
            var _ = accepted.closeFuture().addListener(closed -> budget.release());
            context.fireChannelRead(accepted);
        } else {
            accepted.unsafe().closeForcibly(); // close() needs an event loop, which is not assigned yet.
            budget.warnOfRefusal(use);
            onRefused.run();
        }
    }
}
