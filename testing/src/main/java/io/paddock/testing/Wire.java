package io.paddock.testing;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.ReferenceCountUtil;
import io.paddock.common.OpCode;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.testing.Wires.Break;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Intercepts one client connection between the socket and the server. It records the traffic in the {@link Journal}, and breaks or freezes
 * the connection as {@link Wires} directs. While the connection is frozen, its traffic is held in queues. Accessed only by its event loop,
 * except for {@link #sessionId}, {@link #release}, {@link #nextPoll}, {@link #discardHeldTraffic} and {@link #cut}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // No code needs the result of closing a connection.
final class Wire extends ChannelDuplexHandler {

    /**
     * A larger value in the length field means that the client has sent a four-letter command or a TLS record instead of a frame. Such
     * traffic passes through without inspection.
     */
    private static final int LENGTH_MAX = 0x10000000;

    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private record Output(Object message, ChannelPromise promise) {}

    private final Wires wires;
    private final Journal journal;
    private final String name;

    private final ArrayDeque<Object> heldInput = new ArrayDeque<>();
    private final ArrayDeque<Output> heldOutput = new ArrayDeque<>();
    private final Map<Integer, String> pendingRequests = new HashMap<>();
    private ByteBuf collected = Unpooled.EMPTY_BUFFER;
    private boolean opaque;
    private boolean sawConnectRequest;
    private boolean sawConnectResponse;
    private boolean broken;
    /** The point at which the connection breaks, relative to the response to {@link #breakXid}. Null if no break is planned. */
    private Break breakAt;

    private int breakXid;

    private volatile ChannelHandlerContext context;
    private volatile long sessionId;

    Wire(Wires wires, Journal journal, String name) {
        this.wires = wires;
        this.journal = journal;
        this.name = name;
    }

    /** Returns the session ID, or 0 if there is none yet. Any thread may call this. */
    long sessionId() {
        return sessionId;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        context = ctx;
        if (wires.isCut()) {
            broken = true;
            ctx.close();
        } else {
            wires.opened(this);
        }
        ctx.fireChannelActive();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        wires.closed(this);
        if (!pendingRequests.isEmpty()) {
            journal.add(name, "never got the answer to " + String.join(", ", pendingRequests.values()));
        }
        journal.add(name, "is disconnected");
        dropAll();
        ctx.fireChannelInactive();
    }

    private void dropAll() {
        heldInput.forEach(ReferenceCountUtil::release);
        heldInput.clear();
        for (Output output : heldOutput) {
            ReferenceCountUtil.release(output.message);
        }
        heldOutput.clear();
        collected.release();
        collected = Unpooled.EMPTY_BUFFER;
    }

    // From the client.

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (broken || (heldInput.isEmpty() && !wires.isFrozen())) {
            receive(ctx, message);
        } else {
            heldInput.add(message); // Queue it after the held input, to preserve the order.
        }
    }

    private void receive(ChannelHandlerContext ctx, Object message) {
        if (broken) {
            ReferenceCountUtil.release(message);
        } else if (opaque) {
            ctx.fireChannelRead(message);
        } else {
            collected = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), collected, (ByteBuf) message);
            passFrames(ctx);
        }
    }

    private void passFrames(ChannelHandlerContext ctx) {
        while (!broken && collected.readableBytes() >= Integer.BYTES) {
            int length = collected.getInt(collected.readerIndex());
            if (length < 0 || length > LENGTH_MAX) {
                opaque = true;
                ctx.fireChannelRead(takeCollected());
                return;
            } else if (collected.readableBytes() < Integer.BYTES + length) {
                return;
            }
            byte[] frame = new byte[length];
            collected.getBytes(collected.readerIndex() + Integer.BYTES, frame);
            if (sawConnectRequest) {
                onRequest(new WireInput(frame));
            }
            sawConnectRequest = true;
            if (!broken) {
                ctx.fireChannelRead(collected.readRetainedSlice(Integer.BYTES + length));
            }
        }
        if (!collected.isReadable()) {
            takeCollected().release();
        } else if (collected.refCnt() == 1) { // Otherwise forwarded frames still share this buffer.
            collected.discardSomeReadBytes();
        }
    }

    private ByteBuf takeCollected() {
        ByteBuf taken = collected;
        collected = Unpooled.EMPTY_BUFFER;
        return taken;
    }

    private void onRequest(WireInput request) {
        if (request.remaining() < HEADER_BYTES) {
            return; // The server reports the malformed request.
        }
        int xid = request.int32();
        int code = request.int32();
        if (xid == Frames.PING_XID) {
            return;
        }
        String what = Frames.request(code, request);
        journal.add(name, "asks: " + what);
        OpCode type = OpCode.of(code);
        boolean writes = type != null && type.kind() == OpCode.Kind.WRITE && type != OpCode.CLOSE_SESSION;
        Break due = writes ? wires.takeBreak() : null;
        if (due == Break.BEFORE_WRITE) {
            journal.add("test", "breaks the connection of " + name + " before the server reads the request");
            breakNow();
            return;
        } else if (due != null) {
            breakAt = due;
            breakXid = xid;
        }
        pendingRequests.put(xid, what);
    }

    private void breakNow() {
        broken = true;
        context.close();
    }

    // From the server.

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (broken || (heldOutput.isEmpty() && !wires.isFrozen())) {
            pass(ctx, message, promise);
        } else {
            heldOutput.add(new Output(message, promise)); // Queue it after the held output, to preserve the order.
        }
    }

    private void pass(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (broken) {
            ReferenceCountUtil.release(message);
            if (!promise.isVoid()) {
                promise.trySuccess(); // From the server's point of view, the write has succeeded.
            }
        } else {
            int end = opaque ? -1 : inspect((ByteBuf) message);
            if (end < 0) {
                ctx.write(message, promise);
            } else {
                broken = true;
                ByteBuf last = ((ByteBuf) message).slice(((ByteBuf) message).readerIndex(), end);
                ctx.writeAndFlush(last).addListener(ChannelFutureListener.CLOSE);
            }
        }
    }

    /**
     * Inspects the server's output, which consists of whole frames. Returns the number of bytes to deliver before the connection breaks, or
     * -1 if it does not break.
     */
    private int inspect(ByteBuf output) {
        int at = output.readerIndex();
        while (at + Integer.BYTES <= output.writerIndex()) {
            int length = output.getInt(at);
            int next = at + Integer.BYTES + length;
            if (length < 0 || next > output.writerIndex()) {
                return -1;
            }
            byte[] frame = new byte[length];
            output.getBytes(at + Integer.BYTES, frame);
            boolean last = onReply(new WireInput(frame));
            if (last) {
                return (breakAt == Break.BEFORE_ANSWER ? at : next) - output.readerIndex();
            }
            at = next;
        }
        return -1;
    }

    /** Records a response in the journal. Returns true if the connection must break at this response. */
    private boolean onReply(WireInput reply) {
        try {
            if (!sawConnectResponse) {
                sawConnectResponse = true;
                onConnectResponse(reply);
                return false;
            }
            int xid = reply.int32();
            long zxid = reply.int64();
            int error = reply.int32();
            if (xid == Frames.PING_XID) {
                return false;
            } else if (xid == Frames.EVENT_XID) {
                journal.add(name, "gets an event: " + Frames.event(reply));
                return false;
            }
            String what = pendingRequests.remove(xid);
            boolean last = breakAt != null && xid == breakXid;
            if (last && breakAt == Break.BEFORE_ANSWER) {
                pendingRequests.put(xid, what);
                journal.add(
                        "test",
                        "breaks the connection of " + name + " before the answer: " + what + ": "
                                + Frames.outcome(error, zxid));
                return true;
            }
            journal.add(name, "is answered: " + what + ": " + Frames.outcome(error, zxid));
            if (last) {
                journal.add("test", "breaks the connection of " + name + " after that answer");
            }
            return last;
        } catch (MalformedRecord unknownProtocol) {
            opaque = true;
            return false;
        }
    }

    private void onConnectResponse(WireInput reply) {
        reply.int32();
        int timeoutMs = reply.int32();
        sessionId = reply.int64();
        journal.add(
                name,
                sessionId == 0
                        ? "is told that its session has expired"
                        : "has session 0x" + Long.toHexString(sessionId) + ", timeout " + timeoutMs + " ms");
    }

    // Called by the test, on any thread.

    /** Delivers the held input and output. */
    void release() {
        execute(() -> {
            while (!heldInput.isEmpty() && !wires.isFrozen()) {
                receive(context, heldInput.remove());
            }
            context.fireChannelReadComplete();
            while (!heldOutput.isEmpty() && !wires.isFrozen()) {
                Output output = heldOutput.remove();
                pass(context, output.message, output.promise);
            }
            context.flush();
        });
    }

    /**
     * Returns a future that completes after the event loop has polled the socket again. A plain task could run in the same iteration as the
     * task before it, whereas a scheduled task runs only after the next poll.
     */
    CompletableFuture<Void> nextPoll() {
        CompletableFuture<Void> polled = new CompletableFuture<>();
        execute(() -> context.executor().schedule(() -> polled.complete(null), 0, TimeUnit.NANOSECONDS));
        return polled;
    }

    /** Discards the held input and output. */
    void discardHeldTraffic() {
        execute(this::dropAll);
    }

    /** Breaks the connection now. */
    void cut() {
        execute(this::breakNow);
    }

    private void execute(Runnable task) {
        context.executor().execute(task);
    }
}
