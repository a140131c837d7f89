package io.paddock.server.clientport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.server.buffers.DirectMemory;
import io.paddock.server.buffers.LongFrames;
import io.paddock.server.flow.Credit;
import io.paddock.server.tls.TlsDetector;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Cuts a client's byte stream into frames, and delivers as many as the connection's {@link Credit} allows. It allocates nothing for an announced
 * length: a frame is collected as its bytes arrive. Owned by the event loop.
 */
final class FrameHandler extends ChannelInboundHandlerAdapter {

    /** A TLS handshake begins with its record type and the major version 3. No frame is that long. */
    private static final int TLS_PREFIX = (TlsDetector.HANDSHAKE << Byte.SIZE) | 3;

    /** A longer frame needs memory that all connections share. It asks when the first part is here, so a bare length reserves nothing. */
    private static final int LONG_FRAME_BYTES = 64 << 10;

    private static final int FIRST_PART_BYTES = 2 << 10;

    /** Netty reads all of a socket that the client has closed. A connection that waits for memory is closed when this much more has arrived. */
    private static final int UNWANTED_BYTES_MAX = 128 << 10;

    private final LoopServices loop;
    private final SocketLink link;
    private final int frameBytesMax;
    private final IntSupplier heldFrameBytesMax;
    private final RequestRates rates;
    private final boolean plaintextPort;
    private final Runnable onMemory;
    private ChannelHandlerContext context;
    private int unwantedBytes;
    private RequestPacer pacer;
    private ByteBuf buffered = Unpooled.EMPTY_BUFFER;

    /** The body of the next frame, which has been cut down to its header. */
    private int cutBytes;

    /** What is still to be discarded of the body of the previous frame. */
    private int bytesToSkip;

    FrameHandler(LoopServices loop, SocketLink link, ClientPortOptions options, boolean plaintextPort) {
        this.loop = loop;
        this.link = link;
        this.frameBytesMax = options.frameBytesMax();
        this.heldFrameBytesMax = options.heldFrameBytesMax();
        this.rates = options.rates();
        this.plaintextPort = plaintextPort;
        this.onMemory = () -> loop.execute(this::offerWaitingFrames);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        pacer = new RequestPacer(rates, loop, added.channel(), this::offerWaitingFrames);
        link.readBy(this);
        ChannelConfig config = added.channel().config();
        config.setRecvByteBufAllocator(BoundedReads.of(config.getRecvByteBufAllocator(), this::readBytesMax));
    }

    /** The rest of a long frame may be read at once, because it is needed anyway. */
    private int readBytesMax() {
        int bodyBytes = buffered.readableBytes() - Integer.BYTES;
        int missing = bodyBytes < 0 ? 0 : buffered.getInt(buffered.readerIndex()) - bodyBytes;
        return Math.max(loop.readBytes(), missing);
    }

    @Override
    public void channelRead(ChannelHandlerContext unused, Object message) {
        ByteBuf incoming = (ByteBuf) message;
        if (link.ignoresInput()) {
            incoming.release();
            return;
        }
        loop.meter().bytesReceived(incoming.readableBytes());
        if (link.credit() != null) {
            link.credit().onBytesRead(incoming.readableBytes());
            unwantedBytes = link.credit().waitsForMemory() ? unwantedBytes + incoming.readableBytes() : 0;
        }
        buffered = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), buffered, incoming);
        skipCutBody();
        deliverFrames();
        if (unwantedBytes > UNWANTED_BYTES_MAX && link.credit().waitsForMemory()) {
            link.reject("the client has disconnected while its requests were waiting for memory");
            releaseBuffer();
        }
        updateReading();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext unused) {
        if (link.credit() != null) {
            link.credit().endOfRead();
            loop.endBurstLater();
        }
    }

    private void deliverFrames() {
        while (link.takesFrames() && pacer.allows(link.connection(), buffered) && hasCompleteFrame()) {
            int length = buffered.getInt(buffered.readerIndex());
            if (!link.tryJoinShard()) {
                link.refuseNotServing();
            } else if (link.credit().tryTakeFrame(length) && link.credit().tryReserveHeap(length, onMemory)) {
                byte[] frame = loop.scratch(length);
                buffered.skipBytes(Integer.BYTES).readBytes(frame, 0, length);
                bytesToSkip = cutBytes;
                cutBytes = 0;
                skipCutBody();
                loop.tookFrame();
                pacer.onFrameDelivered();
                link.deliver(frame, length);
                link.credit().onFrameDelivered();
            } else {
                break;
            }
        }
        keepRest();
    }

    /** Rejects the connection if the next frame has an invalid length. */
    private boolean hasCompleteFrame() {
        if (buffered.readableBytes() < Integer.BYTES) {
            return false;
        }
        int length = buffered.getInt(buffered.readerIndex());
        if (plaintextPort && length >>> Short.SIZE == TLS_PREFIX && link.isUnused()) {
            link.reject(
                    "the client sent a TLS handshake to a plaintext port; use secureClientPort, or set client.portUnification=true");
        } else if (length < 0 || (length > frameBytesMax && !mayBeLongMultiRead(length))) {
            countTooLong();
            int multiReadMax = multiReadBytesMax();
            link.reject(
                    "invalid packet length " + length + "; expected 0 to " + frameBytesMax + " bytes (jute.maxbuffer)"
                            + (multiReadMax > frameBytesMax
                                    ? ", or to " + multiReadMax + " for a multiRead (keeperMultiReadMaxBytes)"
                                    : ""));
        } else if (length > LONG_FRAME_BYTES && length > heldFrameBytesMax.getAsInt()) {
            return tryCutToHeader(length);
        } else if (buffered.readableBytes() - Integer.BYTES < length) {
            if (length > LONG_FRAME_BYTES && buffered.readableBytes() >= FIRST_PART_BYTES) {
                prepareLongFrame(length);
            }
        } else {
            return true;
        }
        return false;
    }

    /**
     * Refuses a legal request that the memory cannot hold. Without its body the request is malformed, so it fails with MarshallingError in its place
     * among the others. Returns false until the header has arrived.
     */
    private boolean tryCutToHeader(int length) {
        if (buffered.readableBytes() < Integer.BYTES + RequestHeader.BYTES) {
            return false;
        }
        OpCode type = OpCode.of(buffered.getInt(buffered.readerIndex() + 2 * Integer.BYTES));
        if (link.isUnused() || type == OpCode.SET_WATCHES || type == OpCode.SET_WATCHES2) {
            // A connect request has no error, and clients ignore the error of a setWatches.
            countTooLong();
            link.reject("a request of " + length + " bytes is longer than this server can hold ("
                    + heldFrameBytesMax.getAsInt() + " bytes); give the server a larger heap");
            return false;
        }
        link.onRequestTooLong(length, heldFrameBytesMax.getAsInt());
        buffered.setInt(buffered.readerIndex(), RequestHeader.BYTES);
        cutBytes = length - RequestHeader.BYTES;
        return true;
    }

    /** On an unused connection, the length is more likely the beginning of another protocol. */
    private void countTooLong() {
        if (!link.isUnused()) {
            loop.meter().requestTooLong();
        }
    }

    private void skipCutBody() {
        if (bytesToSkip > 0) {
            int skipped = Math.min(bytesToSkip, buffered.readableBytes());
            buffered.skipBytes(skipped);
            bytesToSkip -= skipped;
        }
    }

    /** ClickHouse packs all reads of a query into one frame. Returns true as well while the type of the frame has not arrived. */
    private boolean mayBeLongMultiRead(int length) {
        int typeAt = buffered.readerIndex() + 2 * Integer.BYTES;
        return length <= multiReadBytesMax()
                && (buffered.writerIndex() < typeAt + Integer.BYTES
                        || buffered.getInt(typeAt) == OpCode.MULTI_READ.code());
    }

    private int multiReadBytesMax() {
        return link.connection() == null ? 0 : link.connection().requests().keeperMultiReadBytesMax();
    }

    private void prepareLongFrame(int length) {
        if (!link.tryJoinShard()) {
            link.refuseNotServing();
            return;
        }
        link.credit().reserveBuffer(length, onMemory);
        if (!link.credit().waitsForMemory()) {
            LongFrames.makeRoom(buffered, (long) Integer.BYTES + length);
        }
    }

    /** The first bytes of the next frame must not keep the buffer of a long frame, because no reservation covers that buffer any more. */
    private boolean isOversizedWhileWaiting() {
        return buffered.capacity() > 2 * LONG_FRAME_BYTES
                && buffered.readableBytes() <= buffered.capacity() / 4
                && link.credit() != null
                && !link.credit().wantsBytes(buffered.readableBytes());
    }

    private void keepRest() {
        if (!buffered.isReadable()) {
            releaseBuffer();
            return;
        }
        if (isOversizedWhileWaiting()) {
            ByteBuf rest = context.alloc().ioBuffer(buffered.readableBytes()).writeBytes(buffered);
            buffered.release();
            buffered = rest;
        }
        buffered = DirectMemory.toWait(buffered);
        if (buffered.refCnt() == 1) {
            // The cumulator only appends, and a busy client may never end a read at a frame boundary.
            buffered.discardSomeReadBytes();
        }
        loop.sockets().keepInput(link, buffered.capacity());
    }

    /** Drops the bytes that were read and not delivered. */
    void releaseBuffer() {
        loop.sockets().releaseInput(link);
        buffered.release();
        buffered = Unpooled.EMPTY_BUFFER;
    }

    /** Switches reading on or off, as the connection's credit says. */
    void updateReading() {
        if (link.credit() != null) {
            context.channel()
                    .config()
                    .setAutoRead(link.lingers()
                            || (!pacer.isWaiting() && link.credit().wantsBytes(buffered.readableBytes())));
        }
    }

    /** A scheduled task runs after the next poll of the sockets. An executed task would run before it. */
    @SuppressWarnings("FutureReturnValueIgnored") // The loop handles a failure.
    void readLater() {
        context.executor().schedule(() -> loop.run(this::resumeReading), 0, TimeUnit.NANOSECONDS);
    }

    private void resumeReading() {
        if (link.credit().tryResumeReading()) {
            offerWaitingFrames();
        }
    }

    private void offerWaitingFrames() {
        deliverFrames();
        updateReading();
        channelReadComplete(context);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext unused) {
        if (context.channel().isWritable()) {
            link.onWritable();
        }
        updateReading();
    }

    @Override
    public void channelInactive(ChannelHandlerContext unused) {
        if (link.credit() != null && (link.credit().liftQuota() || pacer.isWaiting())) {
            deliverFrames();
            loop.endBurstLater();
        }
        releaseBuffer();
        context.fireChannelInactive();
    }
}
