package io.paddock.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.ReferenceCounted;
import io.netty.util.concurrent.EventExecutor;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLEngine;

/**
 * The TLS handler of an incoming connection. Its handshake steps are scheduled by a {@link HandshakeQueue}.
 *
 * <p>Owned by the event loop of its connection.
 */
public final class AcceptingHandler extends SslHandler {

    private static final long LOOP_WAIT_MS_MAX = 100;

    /** Longer data stays in direct memory, which has its own budget. */
    private static final int ARRAY_BYTES_MAX = 2048;

    /** Submits the steps of one handshake to the queue, one at a time. */
    private static final class Steps implements Executor {
        private final HandshakeQueue queue;
        private final boolean paced;
        private ChannelHandlerContext context;

        /** Null unless a step other than the first is under way. Who leaves during the first has said nothing. */
        private DelayedInputShutdown delayedEnd;

        private int count;

        /** Null before the first. */
        private Runnable last;
        /** Raised by the loop, lowered by who calculates: the next step may come before the last has returned. */
        private final AtomicInteger underWay = new AtomicInteger();
        /** When the last step ended. Written by who calculates. */
        private volatile long endedNanos;

        Steps(HandshakeQueue queue, boolean paced) {
            this.queue = queue;
            this.paced = paced;
        }

        @Override
        public void execute(Runnable step) {
            boolean hasBegun = last != null;
            if (hasBegun && delayedEnd == null && !context.isRemoved()) {
                delayedEnd = new DelayedInputShutdown();
                context.pipeline().addBefore(context.name(), null, delayedEnd);
            }
            int number = ++count;
            last = () -> calculate(step, number);
            underWay.incrementAndGet();
            queue.add(last, hasBegun);
        }

        private void calculate(Runnable step, int number) {
            EventExecutor loop = context.executor();
            try {
                step.run();
                // Behind the task by which Netty goes on with what has come.
                loop.execute(() -> onResumed(number));
                if (paced) { // A loop looks at its sockets before it runs what was scheduled.
                    loop.schedule(() -> {}, 0, TimeUnit.MILLISECONDS).awaitUninterruptibly(LOOP_WAIT_MS_MAX);
                }
            } catch (RejectedExecutionException ended) {
                // The port is closed: nobody is left.
            } finally {
                endedNanos = System.nanoTime();
                underWay.decrementAndGet();
            }
        }

        private void onResumed(int number) {
            if (number == count && delayedEnd != null) {
                DelayedInputShutdown delayed = delayedEnd;
                delayedEnd = null;
                delayed.release();
            }
        }

        boolean isUnderWay() {
            return underWay.get() > 0;
        }
    }

    private final Steps steps;

    /**
     * @param paced the engine leaves most of a step to the loop, as the native one does: the next step then waits for that, so that
     *     clients with a session are served between any two
     */
    AcceptingHandler(SSLEngine engine, HandshakeQueue queue, boolean paced) {
        this(engine, new Steps(queue, paced));
    }

    private AcceptingHandler(SSLEngine engine, Steps steps) {
        super(engine, steps);
        this.steps = steps;
    }

    /** Whether the other side waits for a step of this server, or has had less than this time since the last. */
    public boolean isAwaited(long answerMs) {
        return steps.isUnderWay()
                || (steps.last != null
                        && System.nanoTime() - steps.endedNanos < TimeUnit.MILLISECONDS.toNanos(answerMs));
    }

    /** Returns whether the engine is faster with so many bytes in an array than in direct memory, although that takes a copy. */
    public boolean prefersArray(int bytes) {
        return bytes <= ARRAY_BYTES_MAX && !(engine() instanceof ReferenceCounted);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
        super.channelRead(
                ctx,
                message instanceof ByteBuf bytes && prefersArray(bytes.readableBytes()) ? moveToArray(bytes) : message);
    }

    private static ByteBuf moveToArray(ByteBuf bytes) {
        try {
            return Unpooled.wrappedBuffer(ByteBufUtil.getBytes(bytes));
        } finally {
            bytes.release();
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) throws Exception {
        steps.context = ctx;
        ctx.pipeline().addBefore(ctx.name(), null, new HandshakeLimit(handshakeFuture()));
        super.handlerAdded(ctx);
    }

    /** Nothing can be sent while a step is under way: Netty would try for seconds, and then warn. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // It is the promise.
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) throws Exception {
        if (!handshakeFuture().isDone()
                || handshakeFuture().cause() instanceof SslHandshakeTimeoutException
                || handshakeFuture().cause() instanceof ClosedChannelException) {
            ctx.close(promise);
        } else {
            super.close(ctx, promise);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        if (steps.isUnderWay()) {
            steps.queue.remove(steps.last);
        }
        super.channelInactive(ctx);
    }
}
