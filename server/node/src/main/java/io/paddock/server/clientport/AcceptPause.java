package io.paddock.server.clientport;

import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.paddock.server.metrics.LogLimiter;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Briefly pauses a listening socket after a failed accept, which usually means that file descriptors have run out. Without the pause, the
 * event loop would spin. Netty's own pause of 1 s is too long, because descriptors often become free sooner.
 *
 * <p>Owned by the event loop of its socket.
 */
final class AcceptPause extends ChannelInboundHandlerAdapter {

    static final long PAUSE_MS = 10;

    private static final Logger LOG = LoggerFactory.getLogger(ClientPort.class);

    private final LogLimiter warning = new LogLimiter();

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        warning.warn(
                LOG,
                "Cannot accept a client connection: " + cause.getMessage()
                        + ". If too many files are open, raise the limit of this process (ulimit -n), or set maxCnxns");
        ChannelConfig config = context.channel().config();
        if (config.isAutoRead()) {
            config.setAutoRead(false);
            var _ = context.executor().schedule(() -> config.setAutoRead(true), PAUSE_MS, TimeUnit.MILLISECONDS);
        }
    }
}
