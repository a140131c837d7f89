package io.paddock.server.peerport.authentication;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.paddock.common.login.SaslInitiator;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.auth.PeerSaslService;
import io.paddock.server.peerport.authentication.AuthPacket.Status;
import io.paddock.server.peerport.transport.Collected;
import io.paddock.server.peerport.transport.Dialler;
import java.util.function.Consumer;

/**
 * Authenticates this server on an outgoing connection, and then removes itself from the pipeline (quorum protocol,
 * section 4.8). Owned by the event loop.
 */
public final class OutgoingSaslHandler extends ChannelInboundHandlerAdapter {

    private final PeerSaslService logins;
    private final SaslStepRunner helpers;
    private final String host;
    private final Dialler.Opened opened;
    private final Collected collected = new Collected();
    private ChannelHandlerContext context;
    /** Null until it is made. Used by one thread after the other. */
    private SaslInitiator talk;

    /** A step is in flight. TLS still delivers the records that it has read, and they may belong to the next handler. */
    private boolean stepping;

    private boolean done;

    /** The host is that of the other server, as the configuration writes it. */
    public OutgoingSaslHandler(PeerSaslService logins, SaslStepRunner helpers, String host, Dialler.Opened opened) {
        this.logins = logins;
        this.helpers = helpers;
        this.host = host;
        this.opened = opened;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        step(
                () -> {
                    talk = logins.dial(host);
                    return talk.first();
                },
                token -> {
                    send(token);
                    ctx.channel().config().setAutoRead(true);
                });
    }

    private void step(SaslStepRunner.Step<byte[]> step, Consumer<byte[]> onToken) {
        stepping = true;
        helpers.take(
                step,
                token -> {
                    stepping = false;
                    onToken.accept(token);
                },
                this::fail);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // If it does not get there the connection ends, which is looked at.
    private void send(byte[] token) {
        context.writeAndFlush(new AuthPacket(Status.IN_PROGRESS, token).toBytes());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = collected.add(ctx, (ByteBuf) message);
        if (done) {
            collected.release();
            return;
        }
        try {
            AuthPacket packet = stepping ? null : AuthPacket.tryRead(in);
            if (packet != null) {
                ctx.channel().config().setAutoRead(false); // It waits for the answer, or for whoever comes next.
                onPacket(packet);
            }
        } catch (MalformedRecord e) {
            fail(e.getMessage());
        }
    }

    private void onPacket(AuthPacket packet) {
        if (packet.status() == Status.ERROR) {
            fail("it rejected this server's " + talk.mechanism() + " credentials; its log says why");
        } else if (talk.isComplete()) {
            finish(packet.status(), null);
        } else {
            step(() -> talk.answer(packet.token()), token -> {
                if (packet.status() == Status.SUCCESS) {
                    finish(packet.status(), token);
                } else {
                    send(token);
                    context.channel().config().setAutoRead(true);
                }
            });
        }
    }

    private void finish(Status status, byte[] unsent) {
        if (status != Status.SUCCESS || unsent != null || !talk.isComplete()) {
            fail("the two servers disagree on whether the exchange is complete");
        } else if (!done) {
            done = true;
            ByteBuf rest = collected.takeAll();
            opened.ready();
            context.fireChannelRead(rest); // What came behind the login is for who was added meanwhile.
            context.fireChannelReadComplete();
            context.pipeline().remove(this);
        }
    }

    private void fail(String why) {
        if (!done) {
            done = true;
            collected.release();
            opened.failed(context.channel().remoteAddress() + ": SASL authentication failed: " + why);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        fail("it closed the connection");
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (done) {
            ctx.fireExceptionCaught(cause);
        } else {
            fail(cause.getMessage());
        }
    }
}
