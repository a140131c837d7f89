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
 * The TLS handler of an incoming connection. The expensive steps of its handshake (the engine's delegated tasks) run on separate threads,
 * scheduled by a {@link HandshakeQueue}.
 *
 * <p>Owned by the event loop of its connection.
 */
public final class AcceptingHandler extends SslHandler {

    private static final long LOOP_WAIT_MS_MAX = 100;

    /**
     * The largest amount of data that is copied into a heap array (see {@link #prefersArray}). Longer data stays in direct memory, which
     * has its own budget.
     */
    private static final int ARRAY_BYTES_MAX = 2048;

    /** Submits the steps of one handshake to the queue, one at a time. */
    private static final class Steps implements Executor {
        private final HandshakeQueue queue;
        private final boolean paced;
        private ChannelHandlerContext context;

        /**
         * Delays the end of input while a step is in flight; otherwise null. The first step needs no such delay, because the peer cannot
         * have sent application data yet.
         */
        private DelayedInputShutdown delayedShutdown;

        private int count;

        /** The most recent step; null before the first. */
        private Runnable last;
        /**
         * The number of steps in flight. Incremented by the event loop and decremented by the handshake thread. The next step may
         * arrive before the previous one has returned.
         */
        private final AtomicInteger inFlight = new AtomicInteger();
        /** When the last step finished. Written by the handshake thread. */
        private volatile long finishedNanos;

        Steps(HandshakeQueue queue, boolean paced) {
            this.queue = queue;
            this.paced = paced;
        }

        @Override
        public void execute(Runnable step) {
            boolean hasBegun = last != null;
            if (hasBegun && delayedShutdown == null && !context.isRemoved()) {
                delayedShutdown = new DelayedInputShutdown();
                context.pipeline().addBefore(context.name(), null, delayedShutdown);
            }
            int number = ++count;
            last = () -> runStep(step, number);
            inFlight.incrementAndGet();
            queue.add(last, hasBegun);
        }

        private void runStep(Runnable step, int number) {
            EventExecutor loop = context.executor();
            try {
                step.run();
                // Runs after the task in which Netty continues with the buffered input.
                loop.execute(() -> onResumed(number));
                if (paced) { // An event loop polls its sockets before it runs scheduled tasks.
                    loop.schedule(() -> {}, 0, TimeUnit.MILLISECONDS).awaitUninterruptibly(LOOP_WAIT_MS_MAX);
                }
            } catch (RejectedExecutionException stopped) {
                // The port is closed, so the connection is gone.
            } finally {
                finishedNanos = System.nanoTime();
                inFlight.decrementAndGet();
            }
        }

        private void onResumed(int number) {
            if (number == count && delayedShutdown != null) {
                DelayedInputShutdown delayed = delayedShutdown;
                delayedShutdown = null;
                delayed.release();
            }
        }

        boolean isInFlight() {
            return inFlight.get() > 0;
        }
    }

    private final Steps steps;

    /**
     * @param paced true if the engine does most of a step's work on the event loop, as the native engine does. The handshake thread then
     *     waits for that work before it takes another step, so that the loop serves established connections between any two steps
     */
    AcceptingHandler(SSLEngine engine, HandshakeQueue queue, boolean paced) {
        this(engine, new Steps(queue, paced));
    }

    private AcceptingHandler(SSLEngine engine, Steps steps) {
        super(engine, steps);
        this.steps = steps;
    }

    /** Returns true if a handshake step is queued or running, or finished less than {@code responseMs} ago. */
    public boolean isAwaited(long responseMs) {
        return steps.isInFlight()
                || (steps.last != null
                        && System.nanoTime() - steps.finishedNanos < TimeUnit.MILLISECONDS.toNanos(responseMs));
    }

    /** Returns true if the engine processes this many bytes faster from an array than from direct memory, even with the extra copy. */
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

    /**
     * Skips the TLS close_notify if the handshake has not finished. Nothing can be sent during a step, so Netty would retry for
     * seconds and then log a warning.
     */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The returned future is the caller's promise.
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
        if (steps.isInFlight()) {
            steps.queue.remove(steps.last);
        }
        super.channelInactive(ctx);
    }
}
