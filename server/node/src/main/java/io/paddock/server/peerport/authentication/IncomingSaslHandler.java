package io.paddock.server.peerport.authentication;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.paddock.common.login.SaslFailure;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.auth.PeerSaslService;
import io.paddock.server.auth.SaslExchange;
import io.paddock.server.peerport.authentication.AuthPacket.Status;
import io.paddock.server.peerport.transport.Collected;
import io.paddock.server.peerport.transport.RejectedConnectionLog;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates a connection from another server before the protocol's handler sees it. A connection passes if it authenticates, or if SASL
 * is optional and the connection does not begin with SASL. This handler then removes itself and fires {@link #PASSED} (quorum protocol,
 * section 4.8).
 *
 * <p>Owned by the event loop. {@code Strangers} closes connections that take too long to authenticate.
 */
public final class IncomingSaslHandler extends ChannelInboundHandlerAdapter {

    /** The user event that is fired when the connection has passed authentication. */
    public static final Object PASSED = new Object();

    public static final String MISSING =
            "it did not authenticate, and quorum.auth.serverRequireSasl=true requires SASL";

    private static final Logger LOG = LoggerFactory.getLogger(IncomingSaslHandler.class);

    /**
     * A peer that uses SASL sends its first packet immediately. On the election port, a peer without SASL may send nothing until it
     * has received a message. If SASL is optional, such a peer passes after this time.
     */
    private static final int FIRST_PACKET_MS_MAX = 500;

    private static final int STEPS_MAX = 6;

    private final PeerSaslService sasl;
    private final SaslStepRunner stepRunner;
    private final RejectedConnectionLog rejections;
    private final boolean peerMayWait;
    private final Collected collected = new Collected();
    private ChannelHandlerContext context;
    /** Null until the peer starts SASL. Used by one thread at a time. */
    private SaslExchange exchange;

    private boolean usesSasl;
    private boolean stepping;
    private int steps;
    private boolean done;
    private boolean refused;

    /** @param peerMayWait true if the protocol allows the peer to wait for a message before it sends anything */
    public IncomingSaslHandler(
            PeerSaslService sasl, SaslStepRunner stepRunner, RejectedConnectionLog rejections, boolean peerMayWait) {
        this.sasl = sasl;
        this.stepRunner = stepRunner;
        this.rejections = rejections;
        this.peerMayWait = peerMayWait;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The task cannot fail.
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        if (peerMayWait && !sasl.insists()) {
            ctx.executor().schedule(this::passIfNothingSent, FIRST_PACKET_MS_MAX, TimeUnit.MILLISECONDS);
        }
    }

    private void passIfNothingSent() {
        if (!usesSasl && !done && context.channel().isActive()) {
            pass();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = collected.add(ctx, (ByteBuf) message);
        if (done) {
            collected.release();
        } else if (!stepping) {
            process(in);
        }
    }

    private void process(ByteBuf in) {
        if (!usesSasl) {
            if (in.readableBytes() < Long.BYTES) {
                return;
            }
            usesSasl = in.getLong(in.readerIndex()) == AuthPacket.MAGIC;
        }
        if (!usesSasl) {
            if (sasl.insists()) {
                refuse(MISSING);
            } else {
                pass();
            }
            return;
        }
        try {
            AuthPacket packet = AuthPacket.tryRead(in);
            if (packet != null) {
                step(packet.token());
            }
        } catch (MalformedRecord e) {
            refuse(e.getMessage());
        }
    }

    private void step(byte[] token) {
        stepping = true;
        context.channel().config().setAutoRead(false);
        stepRunner.take(
                () -> {
                    if (exchange == null) {
                        exchange = sasl.accept();
                    }
                    return exchange.answer(token);
                },
                this::onStep,
                reason -> refuse("SASL authentication failed: " + reason));
    }

    private void onStep(byte[] response) {
        stepping = false;
        if (done) {
            return;
        }
        boolean complete = exchange.isComplete();
        if (!complete && ++steps > STEPS_MAX) {
            refuse("SASL authentication takes more than " + STEPS_MAX + " steps");
            return;
        }
        Status status = complete ? Status.SUCCESS : Status.IN_PROGRESS;
        send(status, response);
        context.channel().config().setAutoRead(true);
        if (complete) {
            LOG.debug("{} authenticated as {}", context.channel().remoteAddress(), SaslFailure.shown(exchange.id()));
            pass();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failed write leads to channelInactive.
    private void send(Status status, byte[] token) {
        context.writeAndFlush(new AuthPacket(status, token).toBytes());
    }

    private void pass() {
        done = true;
        ByteBuf rest = collected.takeAll();
        context.pipeline().remove(this);
        context.fireChannelRead(rest);
        context.fireUserEventTriggered(PASSED);
        context.fireChannelReadComplete();
    }

    /** Returns true if this handler has refused the connection, and so has already logged the reason. */
    public boolean hasRefused() {
        return refused;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // There is nothing to do for a socket that cannot be closed.
    private void refuse(String reason) {
        if (!done) {
            done = true;
            refused = true;
            collected.release();
            rejections.closing((InetSocketAddress) context.channel().remoteAddress(), reason);
            if (usesSasl) {
                send(Status.ERROR, null);
            }
            context.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        done = true;
        collected.release();
        ctx.fireChannelInactive();
    }
}
