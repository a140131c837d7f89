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
 * Authenticates an accepted connection before the protocol's handler sees it. A connection passes if it authenticates,
 * or if SASL is optional and the connection does not begin with SASL. This handler then removes itself and fires
 * {@link #PASSED} (quorum protocol, section 4.8).
 *
 * <p>Owned by the event loop. {@code Strangers} enforces the timeout.
 */
public final class IncomingSaslHandler extends ChannelInboundHandlerAdapter {

    /** The event behind the login. */
    public static final Object PASSED = new Object();

    public static final String MISSING =
            "it did not authenticate, and quorum.auth.serverRequireSasl=true requires SASL";

    private static final Logger LOG = LoggerFactory.getLogger(IncomingSaslHandler.class);

    /**
     * Who logs in begins at once. On the election port somebody else may have nothing to say, and waits to be told something: he is let
     * through after so long.
     */
    private static final int SILENT_MS_MAX = 500;

    private static final int STEPS_MAX = 6;

    private final PeerSaslService logins;
    private final SaslStepRunner helpers;
    private final RejectedConnectionLog complaints;
    private final boolean mayBeSilent;
    private final Collected collected = new Collected();
    private ChannelHandlerContext context;
    /** Null until the other side logs in. Used by one thread after the other. */
    private SaslExchange exchange;

    private boolean loggingIn;
    private boolean stepping;
    private int steps;
    private boolean done;
    private boolean refused;

    /** With {@code mayBeSilent}, the other side need not send first. */
    public IncomingSaslHandler(
            PeerSaslService logins, SaslStepRunner helpers, RejectedConnectionLog complaints, boolean mayBeSilent) {
        this.logins = logins;
        this.helpers = helpers;
        this.complaints = complaints;
        this.mayBeSilent = mayBeSilent;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // It does not fail.
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        if (mayBeSilent && !logins.insists()) {
            ctx.executor().schedule(this::passSilent, SILENT_MS_MAX, TimeUnit.MILLISECONDS);
        }
    }

    private void passSilent() {
        if (!loggingIn && !done && context.channel().isActive()) {
            pass();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = collected.add(ctx, (ByteBuf) message);
        if (done) {
            collected.release();
        } else if (!stepping) {
            take(in);
        }
    }

    private void take(ByteBuf in) {
        if (!loggingIn) {
            if (in.readableBytes() < Long.BYTES) {
                return;
            }
            loggingIn = in.getLong(in.readerIndex()) == AuthPacket.MAGIC;
        }
        if (!loggingIn) {
            if (logins.insists()) {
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
        helpers.take(
                () -> {
                    if (exchange == null) {
                        exchange = logins.accept();
                    }
                    return exchange.answer(token);
                },
                this::onStep,
                why -> refuse("SASL authentication failed: " + why));
    }

    private void onStep(byte[] answer) {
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
        send(status, answer);
        context.channel().config().setAutoRead(true);
        if (complete) {
            LOG.debug("{} authenticated as {}", context.channel().remoteAddress(), SaslFailure.shown(exchange.id()));
            pass();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // If it does not get there the connection ends, which is looked at.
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

    /** True if the log has a line about it. */
    public boolean hasRefused() {
        return refused;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // There is nothing to do for a socket that cannot be closed.
    private void refuse(String why) {
        if (!done) {
            done = true;
            refused = true;
            collected.release();
            complaints.closing((InetSocketAddress) context.channel().remoteAddress(), why);
            if (loggingIn) {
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
