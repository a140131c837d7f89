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
 * Responds to a four-letter command at the start of a connection, and then closes the connection. If the first bytes are not a command,
 * this handler passes them on and removes itself. Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Listeners handle each write, and nothing waits for a close.
final class FourLetterHandler extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(FourLetterHandler.class);

    private final LoopServices loop;
    private final SocketLink socket;
    private final Supplier<ChannelHandler> adminRequests;
    private ByteBuf firstBytes = Unpooled.EMPTY_BUFFER;
    private boolean responding;

    FourLetterHandler(LoopServices loop, SocketLink socket, Supplier<ChannelHandler> adminRequests) {
        this.adminRequests = adminRequests;
        this.loop = loop;
        this.socket = socket;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (responding || socket.ignoresInput()) {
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
        CompletionStage<Iterator<String>> response = loop.words().answer(command, argument, socket.peer());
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
        responding = true;
        socket.onCommand();
        loop.meter().received();
        loop.meter().bytesReceived(bytes.readableBytes());
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "Processing {} command from {}",
                    bytes.toString(bytes.readerIndex(), Integer.BYTES, StandardCharsets.US_ASCII),
                    socket);
        }
        bytes.release();
        response.whenCompleteAsync((chunks, failure) -> respond(context, chunks), context.executor());
    }

    /** @param chunks null if the command has failed */
    private void respond(ChannelHandlerContext context, Iterator<String> chunks) {
        if (chunks == null) {
            context.close();
            return;
        }
        if (chunks instanceof AutoCloseable closeable) {
            context.channel().closeFuture().addListener(closed -> closeable.close());
        }
        sendNextChunk(context, chunks, true);
    }

    /**
     * Sends one chunk of the response. The next chunk is built only after the socket has accepted this chunk and the event loop has polled
     * its other sockets.
     */
    private void sendNextChunk(ChannelHandlerContext context, Iterator<String> chunks, boolean first) {
        if (!context.channel().isActive()) {
            return;
        }
        socket.setTimer(SocketLink.LINGER_MS, () -> context.close()); // Set first, in case building the chunk fails.
        ByteBuf chunk = Unpooled.wrappedBuffer(chunks.next().getBytes(StandardCharsets.UTF_8));
        if (first && chunk.isReadable()) {
            loop.meter().sent();
        }
        boolean last = !chunks.hasNext();
        context.writeAndFlush(chunk).addListener(sent -> {
            if (sent.isSuccess() && !last) {
                socket.setTimer(0, () -> sendNextChunk(context, chunks, false));
            } else {
                context.close();
            }
        });
    }

    /**
     * Ignores a half-close during the response, because a client may shut down its output and still wait for the response (operations,
     * section 9.1).
     */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(responding && event instanceof ChannelInputShutdownEvent)) {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        firstBytes.release();
    }
}
