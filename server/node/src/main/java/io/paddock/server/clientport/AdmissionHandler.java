package io.paddock.server.clientport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import io.paddock.server.descriptors.DescriptorBudget;
import io.paddock.server.descriptors.DescriptorBudget.Use;
import io.paddock.server.metrics.LogLimiter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits a new connection if the connection limits of its port allow that, and then inserts the other handlers before itself in the
 * pipeline. Because it is the last handler, it also closes the connection on errors. Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a close or a retry.
final class AdmissionHandler extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionHandler.class);
    private static final LogLimiter LIMIT_WARNINGS = new LogLimiter();

    /** Rate-limits the warnings separately for each reason, so that a client that keeps reconnecting does not hide other failures. */
    private static final LogLimiter TLS_WARNINGS = new LogLimiter(32);

    /**
     * The number of event-loop iterations in which admission is tried before a connection is refused. Other connections that were accepted
     * at the same time may already be closed, but still count toward the limit until their close is processed.
     */
    private static final int ATTEMPTS = 4;

    private final LoopServices loop;
    private final ConnectionLimits limits;
    private final ClientPortOptions options;
    private final ClientAuthenticator authenticator;
    private final ClientTls tls;

    /** Null until the connection is admitted. */
    private SocketLink socket;

    /** @param tls null on a plaintext port */
    AdmissionHandler(
            LoopServices loop,
            ConnectionLimits limits,
            ClientPortOptions options,
            ClientAuthenticator authenticator,
            ClientTls tls) {
        this.loop = loop;
        this.limits = limits;
        this.options = options;
        this.authenticator = authenticator;
        this.tls = tls;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        InetSocketAddress remote = (InetSocketAddress) context.channel().remoteAddress();
        if (remote == null) {
            context.close(); // The client has already disconnected.
        } else if (tls != null && tls.dropsEarly() && loop.shard() == null) {
            loop.meter().droppedEarly();
            context.close();
        } else {
            tryAdmit(context, remote, ATTEMPTS);
        }
    }

    private void tryAdmit(ChannelHandlerContext context, InetSocketAddress remote, int attempts) {
        String refusal = limits.enter(remote.getAddress());
        if (refusal == null) {
            install(context, remote);
            return;
        }
        context.channel().config().setAutoRead(false);
        Runnable retry = () -> {
            if (!context.channel().isActive()) {
                refuse(context, refusal);
            } else if (attempts > 1) {
                tryAdmit(context, remote, attempts - 1);
            } else {
                replaceDeadConnection(context, remote, refusal);
            }
        };
        context.executor().schedule(() -> loop.run(retry), 0, TimeUnit.NANOSECONDS);
    }

    private void replaceDeadConnection(ChannelHandlerContext context, InetSocketAddress remote, String refusal) {
        limits.dead()
                .closeOne(
                        remote.getAddress(),
                        options.sessionlessMs() / 2,
                        closed -> loop.execute(() -> {
                            if (closed && context.channel().isActive()) {
                                tryAdmit(context, remote, ATTEMPTS);
                            } else {
                                refuse(context, refusal);
                            }
                        }));
    }

    private void refuse(ChannelHandlerContext context, String refusal) {
        LIMIT_WARNINGS.warn(LOG, refusal);
        loop.onConnectionRefused();
        context.close();
    }

    private void install(ChannelHandlerContext context, InetSocketAddress remote) {
        socket = new SocketLink(loop, context, remote, limits, authenticator, tls);
        ChannelPipeline pipeline = context.pipeline();
        pipeline.addBefore(
                context.name(),
                null,
                new FourLetterHandler(
                        loop, socket, () -> new AdminRequestHandler(socket, authenticator, options.sessionlessMs())));
        if (DescriptorBudget.PROCESS.isExceeded(Use.SESSION)) {
            pipeline.addBefore(context.name(), null, new SessionRefusal());
        }
        pipeline.addBefore(context.name(), null, new FrameHandler(loop, socket, options, tls == null));
        if (tls == null) {
            socket.tryJoinShard(); // With TLS, the handshake may still add an identity, so this is done later.
        } else {
            tls.install(pipeline, remote, this::onHandshakeFailed);
            pipeline.addFirst(new SocketWrites());
        }
        limits.dead().add(socket);
        loop.sockets().addSessionless(socket);
        scheduleIdleClose(context);
        context.channel().config().setAutoRead(true);
    }

    private void onHandshakeFailed(String reason) {
        loop.meter().handshakeFailed();
        TLS_WARNINGS.warn(LOG, reason, () -> "TLS handshake with " + socket + " failed: " + reason, System.nanoTime());
        socket.ignoreInput();
    }

    private void scheduleIdleClose(ChannelHandlerContext context) {
        socket.setTimer(options.sessionlessMs(), () -> {
            if (tls != null && tls.isAwaited(context, options.sessionlessMs() / 2)) {
                scheduleIdleClose(context);
            } else if (socket.isUnused() && context.channel().isActive()) {
                loop.meter().sessionlessExpired();
                context.close();
            }
        });
    }

    /** Discards the input. Only input of a connection that was not admitted reaches this handler. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ReferenceCountUtil.release(message);
    }

    /** Treats a half-close by the client as a disconnect. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            context.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (socket != null) {
            socket.onClosed();
            limits.dead().remove(socket);
            limits.leave(socket.peer().getAddress());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.debug("Connection {} failed: {}", socket, cause.getMessage());
            context.close();
        } else {
            loop.fail(cause);
        }
    }

    /**
     * Refuses a session if file descriptors are still scarce. Installed on connections that were accepted during a shortage. Four-letter
     * commands and admin requests are handled earlier in the pipeline, so they still work.
     */
    private final class SessionRefusal extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (socket.ignoresInput()) {
                ReferenceCountUtil.release(message);
            } else if (DescriptorBudget.PROCESS.isExceeded(Use.SESSION)) {
                ReferenceCountUtil.release(message);
                socket.ignoreInput();
                DescriptorBudget.PROCESS.warnOfRefusal(Use.SESSION);
                loop.onConnectionRefused();
                context.close();
            } else {
                context.pipeline().remove(this);
                context.fireChannelRead(message);
            }
        }
    }
}
