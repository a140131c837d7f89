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
 * Splits a client's byte stream into frames, and delivers as many as the connection's {@link Credit} allows. It allocates nothing for
 * an announced length: a frame is collected as its bytes arrive. Owned by the event loop.
 */
final class FrameHandler extends ChannelInboundHandlerAdapter {

    /** A TLS handshake begins with its record type and the major version 3. As a frame length, these bytes would be far too large. */
    private static final int TLS_PREFIX = (TlsDetector.HANDSHAKE << Byte.SIZE) | 3;

    /**
     * A longer frame needs memory that all connections share. The memory is reserved only after {@link #FIRST_PART_BYTES} have
     * arrived, so a length field alone reserves nothing.
     */
    private static final int LONG_FRAME_BYTES = 64 << 10;

    private static final int FIRST_PART_BYTES = 2 << 10;

    /**
     * Netty reads a socket to its end once the client has closed it, even if reading is paused. A connection that waits for memory is
     * closed when this many further bytes have arrived.
     */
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

    /** The number of body bytes to discard after the next frame, if that frame was truncated to its header. */
    private int cutBytes;

    /** The number of body bytes of the previous frame that are still to be discarded. */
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
        retainUndeliveredBytes();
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
     * Refuses a legal request that does not fit into memory, by truncating it to its header. The request is then malformed, so it
     * fails with MarshallingError in order with the client's other requests. Returns false until the header has arrived.
     */
    private boolean tryCutToHeader(int length) {
        if (buffered.readableBytes() < Integer.BYTES + RequestHeader.BYTES) {
            return false;
        }
        OpCode type = OpCode.of(buffered.getInt(buffered.readerIndex() + 2 * Integer.BYTES));
        if (link.isUnused() || type == OpCode.SET_WATCHES || type == OpCode.SET_WATCHES2) {
            // A connect response has no error code, and clients ignore the error of a setWatches.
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

    /** An unused connection is not counted, because its first bytes more likely belong to another protocol. */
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

    /**
     * Returns true if the frame is a multiRead within its own limit, or if its type has not arrived yet. ClickHouse sends all reads of
     * a query in one frame.
     */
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

    /**
     * Returns true if a few waiting bytes occupy the large buffer of an earlier frame. No memory reservation covers that buffer any
     * more.
     */
    private boolean isOversizedWhileWaiting() {
        return buffered.capacity() > 2 * LONG_FRAME_BYTES
                && buffered.readableBytes() <= buffered.capacity() / 4
                && link.credit() != null
                && !link.credit().wantsBytes(buffered.readableBytes());
    }

    private void retainUndeliveredBytes() {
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

    /** Enables or disables reading, according to the connection's credit. */
    void updateReading() {
        if (link.credit() != null) {
            context.channel()
                    .config()
                    .setAutoRead(link.lingers()
                            || (!pacer.isWaiting() && link.credit().wantsBytes(buffered.readableBytes())));
        }
    }

    /**
     * Resumes reading after the next poll of the sockets. The task is scheduled, because a task passed to {@code execute} would run
     * before that poll.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // LoopServices.run handles failures.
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
