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
 * Intercepts one client connection between the socket and the server. It records the traffic in the journal, and breaks
 * or freezes the connection as {@link Wires} directs. Owned by its event loop, except for {@link #sessionId},
 * {@link #release}, {@link #nextLook}, {@link #forget} and {@link #cut}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A connection that ends needs nobody to look at it.
final class Wire extends ChannelDuplexHandler {

    /** No frame is so long: it is a four-letter word, or TLS. What passes then is not looked at. */
    private static final int LENGTH_MAX = 0x10000000;

    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private record Output(Object message, ChannelPromise promise) {}

    private final Wires wires;
    private final Journal journal;
    private final String name;

    private final ArrayDeque<Object> heldInput = new ArrayDeque<>();
    private final ArrayDeque<Output> heldOutput = new ArrayDeque<>();
    private final Map<Integer, String> asked = new HashMap<>();
    private ByteBuf collected = Unpooled.EMPTY_BUFFER;
    private boolean opaque;
    private boolean greeted;
    private boolean answered;
    private boolean broken;
    /** Null unless it breaks at the answer of {@link #breakXid}. */
    private Break breakAt;

    private int breakXid;

    private volatile ChannelHandlerContext context;
    private volatile long sessionId;

    Wire(Wires wires, Journal journal, String name) {
        this.wires = wires;
        this.journal = journal;
        this.name = name;
    }

    /** 0 if there is none yet. Any thread. */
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
        if (!asked.isEmpty()) {
            journal.add(name, "never got the answer to " + String.join(", ", asked.values()));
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
        if (broken || (heldInput.isEmpty() && !wires.isSilent())) {
            take(ctx, message);
        } else {
            heldInput.add(message); // Nothing overtakes what is about to be released.
        }
    }

    private void take(ChannelHandlerContext ctx, Object message) {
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
            if (greeted) {
                onRequest(new WireInput(frame));
            }
            greeted = true;
            if (!broken) {
                ctx.fireChannelRead(collected.readRetainedSlice(Integer.BYTES + length));
            }
        }
        if (!collected.isReadable()) {
            takeCollected().release();
        } else if (collected.refCnt() == 1) { // Else frames that were passed on still lie in it.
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
            return; // The server complains of it.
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
        asked.put(xid, what);
    }

    private void breakNow() {
        broken = true;
        context.close();
    }

    // From the server.

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (broken || (heldOutput.isEmpty() && !wires.isSilent())) {
            pass(ctx, message, promise);
        } else {
            heldOutput.add(new Output(message, promise)); // Nothing overtakes what is about to be released.
        }
    }

    private void pass(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (broken) {
            ReferenceCountUtil.release(message);
            if (!promise.isVoid()) {
                promise.trySuccess(); // As far as a server can know, it was sent.
            }
        } else {
            int end = opaque ? -1 : look((ByteBuf) message);
            if (end < 0) {
                ctx.write(message, promise);
            } else {
                broken = true;
                ByteBuf last = ((ByteBuf) message).slice(((ByteBuf) message).readerIndex(), end);
                ctx.writeAndFlush(last).addListener(ChannelFutureListener.CLOSE);
            }
        }
    }

    /** Looks at whole frames, as the server sends them. Answers how many bytes of them the client still gets; -1 for all. */
    private int look(ByteBuf output) {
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

    /** True if the connection breaks here. */
    private boolean onReply(WireInput reply) {
        try {
            if (!answered) {
                answered = true;
                onGreeting(reply);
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
            String what = asked.remove(xid);
            boolean last = breakAt != null && xid == breakXid;
            if (last && breakAt == Break.BEFORE_ANSWER) {
                asked.put(xid, what);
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
        } catch (MalformedRecord notOurs) {
            opaque = true;
            return false;
        }
    }

    private void onGreeting(WireInput reply) {
        reply.int32();
        int timeoutMs = reply.int32();
        sessionId = reply.int64();
        journal.add(
                name,
                sessionId == 0
                        ? "is told that its session has expired"
                        : "has session 0x" + Long.toHexString(sessionId) + ", timeout " + timeoutMs + " ms");
    }

    // From the test, by any thread.

    /** Lets pass what was held back. */
    void release() {
        execute(() -> {
            while (!heldInput.isEmpty() && !wires.isSilent()) {
                take(context, heldInput.remove());
            }
            context.fireChannelReadComplete();
            while (!heldOutput.isEmpty() && !wires.isSilent()) {
                Output output = heldOutput.remove();
                pass(context, output.message, output.promise);
            }
            context.flush();
        });
    }

    /**
     * Completes when the loop has looked at the socket once more. A plain task could run in the same turn as the one before it; a scheduled
     * one is fetched only behind the next look.
     */
    CompletableFuture<Void> nextLook() {
        CompletableFuture<Void> looked = new CompletableFuture<>();
        execute(() -> context.executor().schedule(() -> looked.complete(null), 0, TimeUnit.NANOSECONDS));
        return looked;
    }

    /** What was held back is lost. */
    void forget() {
        execute(this::dropAll);
    }

    /** The connection breaks now. */
    void cut() {
        execute(this::breakNow);
    }

    private void execute(Runnable task) {
        context.executor().execute(task);
    }
}
