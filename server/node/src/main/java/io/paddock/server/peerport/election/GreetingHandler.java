package io.paddock.server.peerport.election;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.election.Greeting;
import io.paddock.server.peerport.authentication.IncomingSaslHandler;
import io.paddock.server.peerport.transport.Collected;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The beginning of a connection that the election port has accepted: who is it? Owned by the event loop. */
final class GreetingHandler extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(GreetingHandler.class);

    private final ElectionPort port;
    private final Collected collected = new Collected();
    private InetSocketAddress remote;
    /** Null until it has said who it is. */
    private Greeting greeting;
    /** What it has to pass then; null if there is nothing. */
    private IncomingSaslHandler login;

    private boolean done;

    GreetingHandler(ElectionPort port) {
        this.port = port;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        remote = (InetSocketAddress) ctx.channel().remoteAddress();
        if (remote == null) {
            ctx.close(); // It left before we looked.
            return;
        }
        port.strangers().enter(ctx.channel(), remote);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = collected.add(ctx, (ByteBuf) message);
        if (done || remote == null) {
            collected.release();
            return;
        }
        if (greeting != null) {
            return; // What comes behind the login is for the next one.
        }
        try {
            greeting = tryRead(in);
            if (greeting != null) {
                awaitLogin(ctx);
            }
        } catch (MalformedRecord e) {
            reject(ctx, e.getMessage());
        }
    }

    private void awaitLogin(ChannelHandlerContext ctx) throws MalformedRecord {
        login = port.incomingLogin();
        if (login == null) {
            welcome(ctx);
            return;
        }
        ByteBuf rest = collected.takeAll();
        ctx.pipeline().addBefore(ctx.name(), null, login);
        login.channelRead(ctx.pipeline().context(login), rest);
    }

    private void welcome(ChannelHandlerContext ctx) {
        done = true;
        port.strangers().leave(ctx.channel(), remote);
        port.onGreeting(ctx.channel(), remote, greeting, collected.takeAll());
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event == IncomingSaslHandler.PASSED && !done) {
            welcome(ctx);
            ctx.channel().pipeline().fireChannelReadComplete(); // For whoever has taken this place.
        }
    }

    private static Greeting tryRead(ByteBuf in) {
        if (in.readableBytes() < Long.BYTES) {
            return null;
        }
        byte[] start = new byte[Math.min(in.readableBytes(), Greeting.PREFIX_BYTES)];
        in.getBytes(in.readerIndex(), start);
        int length = Greeting.bytes(start);
        if (length < 0 || in.readableBytes() < length) {
            return null;
        }
        byte[] bytes = new byte[length];
        in.readBytes(bytes);
        return Greeting.read(bytes);
    }

    private void reject(ChannelHandlerContext ctx, String why) {
        done = true;
        if (port.strangers().leave(ctx.channel(), remote)) {
            port.complaints().closing(remote, why);
        }
        collected.release();
        ctx.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (greeting != null && !done) {
            if (port.takesWithoutLogin() && greeting.sid() < port.ownSid()) {
                welcome(ctx); // It only wanted to be dialled, and has said so.
            } else if (!login.hasRefused()) {
                port.complaints().closing(remote, IncomingSaslHandler.MISSING);
            }
        }
        boolean began = !done && collected.release();
        done = true;
        if (remote != null && port.strangers().leave(ctx.channel(), remote)) {
            if (began) {
                port.complaints().closing(remote, "it disconnected before its initial message was complete");
            } else {
                LOG.debug("{} has connected to the election port and left", remote);
            }
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof java.io.IOException) {
            LOG.debug("{} broke: {}", remote, cause.getMessage());
        } else {
            LOG.error(
                    "Closing the election connection of {} after an internal error. Please report this bug.",
                    remote,
                    cause);
        }
        ctx.close();
    }
}
