package io.paddock.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;

/**
 * Limits the input that reaches the TLS handler before its handshake is complete. That handler buffers all input while a handshake step
 * runs or is queued. Above the limit, this handler stops reading, so TCP backpressure stops the sender.
 *
 * <p>Owned by the event loop of its connection.
 */
final class HandshakeLimit extends ChannelDuplexHandler {

    /** More than any handshake needs: Java accepts no handshake message above 32 KB. */
    static final int BYTES_MAX = 128 << 10;

    private final Future<?> handshake;
    private int received;
    private boolean full;

    HandshakeLimit(Future<?> handshake) {
        this.handshake = handshake;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        handshake.addListener(done -> {
            if (!ctx.isRemoved()) {
                ctx.pipeline().remove(this);
            }
            if (full && done.isSuccess()) {
                ctx.channel().config().setAutoRead(true);
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        received += ((ByteBuf) message).readableBytes();
        if (received > BYTES_MAX && !full) {
            full = true;
            ctx.channel().config().setAutoRead(false);
        }
        ctx.fireChannelRead(message);
    }

    /** Suppresses reads above the limit. The TLS handler keeps requesting data until its handshake is complete. */
    @Override
    public void read(ChannelHandlerContext ctx) {
        if (!full) {
            ctx.read();
        }
    }
}
