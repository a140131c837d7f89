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

    private final PeerSaslService sasl;
    private final SaslStepRunner stepRunner;
    private final String host;
    private final Dialler.Opened opened;
    private final Collected collected = new Collected();
    private ChannelHandlerContext context;
    /** Null until the first step has created it. Used by one thread at a time. */
    private SaslInitiator exchange;

    /**
     * True while a SASL step runs. Input is not parsed meanwhile: the TLS handler still delivers records that it has already read, and
     * those bytes may be meant for the next handler.
     */
    private boolean stepping;

    private boolean done;

    /** @param host the other server's host, as written in the configuration */
    public OutgoingSaslHandler(PeerSaslService sasl, SaslStepRunner stepRunner, String host, Dialler.Opened opened) {
        this.sasl = sasl;
        this.stepRunner = stepRunner;
        this.host = host;
        this.opened = opened;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        step(
                () -> {
                    exchange = sasl.dial(host);
                    return exchange.first();
                },
                token -> {
                    send(token);
                    ctx.channel().config().setAutoRead(true);
                });
    }

    private void step(SaslStepRunner.Step<byte[]> step, Consumer<byte[]> onToken) {
        stepping = true;
        stepRunner.take(
                step,
                token -> {
                    stepping = false;
                    onToken.accept(token);
                },
                this::fail);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failed write leads to channelInactive.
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
                ctx.channel().config().setAutoRead(false); // Pause reading while the packet is handled.
                onPacket(packet);
            }
        } catch (MalformedRecord e) {
            fail(e.getMessage());
        }
    }

    private void onPacket(AuthPacket packet) {
        if (packet.status() == Status.ERROR) {
            fail("it rejected this server's " + exchange.mechanism() + " credentials; its log says why");
        } else if (exchange.isComplete()) {
            finish(packet.status(), null);
        } else {
            step(() -> exchange.answer(packet.token()), token -> {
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
        if (status != Status.SUCCESS || unsent != null || !exchange.isComplete()) {
            fail("the two servers disagree on whether the exchange is complete");
        } else if (!done) {
            done = true;
            ByteBuf rest = collected.takeAll();
            opened.ready();
            context.fireChannelRead(rest); // Bytes after the SASL exchange are for the newly added handlers.
            context.fireChannelReadComplete();
            context.pipeline().remove(this);
        }
    }

    private void fail(String reason) {
        if (!done) {
            done = true;
            collected.release();
            opened.failed(context.channel().remoteAddress() + ": SASL authentication failed: " + reason);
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
