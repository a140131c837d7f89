package io.paddock.server.clientport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.ReferenceCountUtil;
import io.paddock.common.protocol.AdminRequest;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Responds to a four-letter command at the start of a connection, and then closes the connection. If the first bytes are not a
 * command, it passes them on and removes itself. Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Listeners handle each write, and nothing waits for a close.
final class FourLetterHandler extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(FourLetterHandler.class);

    private final LoopServices loop;
    private final SocketLink link;
    private final Supplier<ChannelHandler> adminRequests;
    private ByteBuf firstBytes = Unpooled.EMPTY_BUFFER;
    private boolean answering;

    FourLetterHandler(LoopServices loop, SocketLink link, Supplier<ChannelHandler> adminRequests) {
        this.adminRequests = adminRequests;
        this.loop = loop;
        this.link = link;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (answering || link.ignoresInput()) {
            ReferenceCountUtil.release(message);
            return;
        }
        firstBytes = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), firstBytes, (ByteBuf) message);
        if (firstBytes.readableBytes() < Integer.BYTES) {
            return;
        }
        int command = firstBytes.getInt(firstBytes.readerIndex());
        byte[] argument = new byte[loop.words().argumentBytes(command)];
        if (firstBytes.readableBytes() < Integer.BYTES + argument.length) {
            return;
        }
        firstBytes.getBytes(firstBytes.readerIndex() + Integer.BYTES, argument);
        CompletionStage<Iterator<String>> response = loop.words().answer(command, argument, link.peer());
        ByteBuf bytes = firstBytes;
        firstBytes = Unpooled.EMPTY_BUFFER;
        if (response == null) {
            if (command == AdminRequest.PREFIX && loop.words().adminService() != null) {
                context.pipeline().addAfter(context.name(), null, adminRequests.get());
                bytes.skipBytes(Integer.BYTES);
            }
            context.pipeline().remove(this);
            context.fireChannelRead(bytes);
            return;
        }
        answering = true;
        link.onCommand();
        loop.meter().received();
        loop.meter().bytesReceived(bytes.readableBytes());
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "Processing {} command from {}",
                    bytes.toString(bytes.readerIndex(), Integer.BYTES, StandardCharsets.US_ASCII),
                    link);
        }
        bytes.release();
        response.whenCompleteAsync((pieces, failure) -> respond(context, pieces), context.executor());
    }

    /** @param pieces null if the command has failed */
    private void respond(ChannelHandlerContext context, Iterator<String> pieces) {
        if (pieces == null) {
            context.close();
            return;
        }
        if (pieces instanceof AutoCloseable borrowed) {
            context.channel().closeFuture().addListener(closed -> borrowed.close());
        }
        sendNextPiece(context, pieces, true);
    }

    /**
     * Sends one piece of the response. The next piece is built only after the socket has accepted this piece and the event loop has
     * polled its other sockets.
     */
    private void sendNextPiece(ChannelHandlerContext context, Iterator<String> pieces, boolean first) {
        if (!context.channel().isActive()) {
            return;
        }
        link.setTimer(SocketLink.LINGER_MS, () -> context.close()); // Set first, in case building the piece fails.
        ByteBuf piece = Unpooled.wrappedBuffer(pieces.next().getBytes(StandardCharsets.UTF_8));
        if (first && piece.isReadable()) {
            loop.meter().sent();
        }
        boolean last = !pieces.hasNext();
        context.writeAndFlush(piece).addListener(sent -> {
            if (sent.isSuccess() && !last) {
                link.setTimer(0, () -> sendNextPiece(context, pieces, false));
            } else {
                context.close();
            }
        });
    }

    /** A client may close its half of the connection and still wait for the response (operations, section 9.1). */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(answering && event instanceof ChannelInputShutdownEvent)) {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        firstBytes.release();
    }
}
