package io.paddock.server.clientport;

import io.netty.util.concurrent.EventExecutor;
import io.paddock.server.replica.stream.WakeFilter;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.connection.ShardMeter;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The state and services that the connections of one event loop share. Owned by that loop.
 *
 * <p>While the server is serving, the loop has a shard ({@link SessionShard}), which processes the requests of the loop's connections. A
 * burst is the set of frames that the loop reads after one poll of its sockets. This class notifies the shard when a burst is complete, and
 * when the shard's deadline for deferred work has passed.
 */
final class LoopServices {

    /**
     * After this many frames, the shard processes requests without waiting for the end of the burst, so that the replica receives writes
     * while the loop continues to read. This is skipped while the shard is overloaded. Each such call would then use the shard's full time
     * budget, which would delay the sockets that have not been read yet.
     */
    private static final int BURST_PART_FRAMES = 128;

    private final ShardMeter meter;
    private final EventExecutor executor;
    private final ConnectionLimits limits;
    private final SocketMemory sockets;
    private final WordPort commands;
    private final Consumer<Throwable> onFailure;
    private final Runnable endBurst = this::endBurst;
    private final Runnable onDeadline = this::onDeadline;

    /** Null while the server is not serving. */
    private SessionShard shard;

    /** Null while there is no shard. Written by the loop, read by the replica thread. */
    private volatile WakeFilter wakeFilter;

    private byte[] scratch = new byte[1024];
    private boolean burstOpen;
    private int burstFrames;
    private boolean deadlineScheduled;

    LoopServices(
            ShardMeter meter,
            EventExecutor executor,
            ConnectionLimits limits,
            SocketMemory sockets,
            WordPort commands,
            Consumer<Throwable> onFailure) {
        this.meter = meter;
        this.executor = executor;
        this.limits = limits;
        this.sockets = sockets;
        this.commands = commands;
        this.onFailure = onFailure;
    }

    SessionShard shard() {
        return shard;
    }

    /** Any thread may call this. */
    WakeFilter wakeFilter() {
        return wakeFilter;
    }

    ShardMeter meter() {
        return meter;
    }

    ConnectionLimits limits() {
        return limits;
    }

    SocketMemory sockets() {
        return sockets;
    }

    WordPort words() {
        return commands;
    }

    /**
     * Replaces the shard; null means that the server stops serving. Closes all connections of the previous shard, without responses to
     * their outstanding requests.
     */
    void use(SessionShard next) {
        if (shard != null) {
            shard.closeAll();
        }
        shard = next;
        wakeFilter = next == null ? null : next.wakeFilter();
    }

    void onConnectionRefused() {
        guarded(serving -> serving.services().listener().connectionRefused());
    }

    /** Returns the maximum size of one socket read. */
    int readBytes() {
        return shard == null ? Integer.MAX_VALUE : shard.flow().readBytes();
    }

    /** Returns an array of at least this length, valid until the next call. */
    byte[] scratch(int length) {
        if (scratch.length < length) {
            int bytesKept = shard == null ? 0 : shard.flow().memory().loopBufferBytes() / 2;
            if (length > bytesKept) {
                return new byte[length];
            }
            scratch = new byte[Math.max(length, Math.min(2 * scratch.length, bytesKept))];
        }
        return scratch;
    }

    void onFrameDelivered() {
        burstFrames++;
    }

    /**
     * Called after a connection has delivered its frames. The burst is completed only after the loop has read every ready socket. So the
     * shard takes the tree lock once for all their requests, and submits their writes as one batch.
     */
    void endBurstLater() {
        if (!burstOpen) {
            burstOpen = true;
            executor.execute(endBurst);
        }
        if (burstFrames >= BURST_PART_FRAMES && (shard == null || !shard.isOverloaded())) {
            burstFrames = 0;
            guarded(SessionShard::amidBurst);
        }
    }

    /** Ends the burst now, if one is open. */
    void endBurst() {
        if (burstOpen) {
            burstOpen = false;
            burstFrames = 0;
            guarded(SessionShard::endOfBurst);
        }
    }

    /**
     * Lets the shard do the work that has become ready. An overloaded shard is skipped, because its deadline timer triggers that work
     * anyway.
     */
    void continueBurst() {
        if (shard != null && !shard.isOverloaded()) {
            guarded(SessionShard::amidBurst);
        }
    }

    /** Starts the timer for the shard's deadline, because a disconnect can leave the shard with deferred work. */
    void onDisconnected() {
        guarded(serving -> {});
    }

    /** Runs the action on the shard, if there is one, and then starts the timer for the shard's deadline. Treats any exception as fatal. */
    @SuppressWarnings("FutureReturnValueIgnored") // The task handles its own failure.
    void guarded(Consumer<SessionShard> action) {
        try {
            if (shard != null) {
                action.accept(shard);
                long atNanos = shard.deadlineNanos();
                if (atNanos != 0 && !deadlineScheduled) {
                    deadlineScheduled = true;
                    executor.schedule(onDeadline, atNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                }
            }
        } catch (RuntimeException | Error broken) {
            fail(broken);
        }
    }

    private void onDeadline() {
        deadlineScheduled = false;
        guarded(SessionShard::onDeadline);
    }

    /** Runs a task and treats any exception as fatal. Outside a handler, Netty would only log the exception. */
    void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error broken) {
            fail(broken);
        }
    }

    /** Runs a task on this loop. Any thread may call this. */
    void execute(Runnable task) {
        try {
            executor.execute(() -> run(task));
        } catch (RejectedExecutionException stopped) {
            // The loop has stopped and has closed its connections.
        }
    }

    /** Reports a broken invariant, which stops the server. */
    void fail(Throwable cause) {
        onFailure.accept(cause);
    }
}
