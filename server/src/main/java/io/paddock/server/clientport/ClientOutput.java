package io.paddock.server.clientport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.concurrent.TimeUnit;

/**
 * What one client is sent, and what of it waits because the client does not take it.
 *
 * <p>Owned by its event loop.
 */
final class ClientOutput {

    /** What a write that waits takes in memory beside its bytes, about. */
    private static final int WRITE_BYTES = 256;

    /** Netty has no pool for buffers above 1 MB: each would be new memory, which is cleared first. */
    private static final int PIECE_BYTES_MAX = 512 << 10;

    /** After so long a client that takes nothing has less room for events, and none for a long reply while others wait for it. */
    static final long HOLD_SECONDS_MAX = 5;

    private final ChannelHandlerContext context;
    private final UntakenOutput shared;
    /** Waits behind output that the client had not taken when it came. Part of the shared sum. */
    private long untakenBytes;

    /** All that waited behind the last flush, if the socket was full then. Part of the other shared sum. */
    private long waitedBytes;

    /** When that began to wait, or was last seen to move. */
    private long movedNanos;

    private boolean flushed = true;

    /** Of all that is sent until the next flush: it does not wait behind its own beginning. */
    private boolean behindOther;

    private boolean cutOff;
    /** What was written here; the socket gets the same, one for one, unless {@link #socket} counts what it gets. */
    private long writes;

    /** Null without encryption. */
    private final SocketWrites socket;

    private boolean waitedAtLastLook;
    private long writesTaken;
    private long bytesTakenOfNext;

    ClientOutput(ChannelHandlerContext context, UntakenOutput shared) {
        this.context = context;
        this.shared = shared;
        this.socket = context.pipeline().get(SocketWrites.class);
    }

    /**
     * Queues a copy of these bytes. Answers null, or why the connection is to be closed: then nothing more is queued. A
     * reply of any length may be sent to a client that has taken what was before.
     */
    String send(byte[] bytes, int from, int length) {
        if (cutOff || length == 0) {
            return null;
        }
        if (flushed) {
            flushed = false;
            behindOther = !context.channel().isWritable();
        }
        int pieces = 0;
        for (int done = 0; done < length; pieces++) {
            int piece = Math.min(length - done, PIECE_BYTES_MAX);
            ByteBuf buffer = context.alloc().directBuffer(piece);
            context.write(buffer.writeBytes(bytes, from + done, piece), context.voidPromise());
            done += piece;
        }
        writes += pieces;
        if (!behindOther) {
            return null;
        }
        String problem = setUntaken(Math.min(untakenBytes + length + (long) WRITE_BYTES * pieces, waitingBytes()));
        cutOff = problem != null;
        return problem;
    }

    void flush() {
        flushed = true;
        context.flush();
        if (!context.channel().isWritable()) {
            setWaited(waitingBytes());
        }
    }

    private void setWaited(long bytes) {
        if (bytes != waitedBytes) {
            if (waitedBytes == 0) {
                movedNanos = System.nanoTime();
            }
            shared.addWaiting(bytes - waitedBytes);
            waitedBytes = bytes;
        }
    }

    boolean hasRoomForLongReply() {
        return shared.hasRoomForLongReply();
    }

    boolean hasRoomForBurst() {
        return shared.hasRoomForBurst();
    }

    /**
     * Null, or why the connection is to be closed.
     *
     * @param tookSome what {@link #tookSome} has just answered
     */
    String whyItHoldsUpOthers(boolean tookSome) {
        if (waitedBytes == 0 || cutOff) {
            return null;
        }
        movedNanos = tookSome ? System.nanoTime() : movedNanos;
        if (untakenBytes > 0 && standsStill()) { // It may have got more than its share while it moved.
            String problem = setUntaken(Math.min(untakenBytes, waitingBytes()));
            if (problem != null) {
                cutOff = true;
                return problem;
            }
        }
        cutOff = !hasRoomForLongReply() && standsStill();
        return cutOff
                ? "the client has read none of " + waitedBytes + " bytes for " + HOLD_SECONDS_MAX
                        + " s, and large responses to other clients are waiting for that memory"
                : null;
    }

    private long waitingBytes() {
        ChannelOutboundBuffer waiting = context.channel().unsafe().outboundBuffer();
        return waiting == null ? 0 : waiting.totalPendingWriteBytes() + (long) WRITE_BYTES * waiting.size();
    }

    private String setUntaken(long bytes) {
        long before = untakenBytes;
        untakenBytes = bytes;
        return shared.change(before, bytes, standsStill());
    }

    private boolean standsStill() {
        return waitedBytes > 0 && System.nanoTime() - movedNanos > TimeUnit.SECONDS.toNanos(HOLD_SECONDS_MAX);
    }

    /** The client has taken what waited, or is gone. */
    void nothingWaits() {
        setWaited(0);
        if (untakenBytes > 0) {
            setUntaken(0);
        }
    }

    /**
     * True if some of the output that waited at the last call is gone, which needs a client that reads: what waits, waits
     * because the socket was full. Output that the socket takes at once says nothing about the client.
     */
    boolean tookSome() {
        ChannelOutboundBuffer waiting = context.channel().unsafe().outboundBuffer();
        if (waiting == null) {
            return false;
        }
        long takenBefore = writesTaken;
        long bytesBefore = bytesTakenOfNext;
        boolean waitedBefore = waitedAtLastLook;
        writesTaken = (socket == null ? writes : socket.count()) - waiting.size();
        bytesTakenOfNext = waiting.currentProgress();
        waitedAtLastLook = !waiting.isEmpty();
        return waitedBefore && (writesTaken != takenBefore || bytesTakenOfNext != bytesBefore);
    }
}
