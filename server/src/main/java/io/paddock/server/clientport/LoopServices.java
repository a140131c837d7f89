package io.paddock.server.clientport;

import io.netty.util.concurrent.EventExecutor;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.ShardMeter;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** What the connections of one event loop share. Owned by that loop. */
final class LoopServices {

    /** The longest frame that is usually allowed. */
    private static final int SCRATCH_BYTES_KEPT = 1 << 20;

    /** So many requests go on without the rest of their turn: the replica works on them while the next ones are read. Not
     * if the shard has more than a burst can do: each would take its full time, and the last socket of the turn would wait for all. */
    private static final int BURST_FRAMES = 128;

    /** Null while this server does not serve. Written by the loop, read by any thread. */
    private volatile SessionShard shard;

    private final ShardMeter meter;
    private final EventExecutor executor;
    private final ConnectionLimits limits;
    private final UntakenOutput untakenOutput;
    private final WordPort words;
    private final Consumer<Throwable> onFailure;
    private final Runnable endBurst = this::endBurst;
    private final Runnable onDue = this::onDue;
    private final Crowd crowd = new Crowd(this::shard);
    private byte[] scratch = new byte[1024];
    private boolean burstOpen;
    private int burstFrames;
    private int connections;
    /** Whether there is nobody to tell anything. Written by the loop, read by any thread. */
    private volatile boolean idle = true;
    /** Whether the shard is going to be called, because it wants to be. */
    private boolean callDue;

    LoopServices(
            ShardMeter meter,
            EventExecutor executor,
            ConnectionLimits limits,
            UntakenOutput untakenOutput,
            WordPort words,
            Consumer<Throwable> onFailure) {
        this.meter = meter;
        this.executor = executor;
        this.limits = limits;
        this.untakenOutput = untakenOutput;
        this.words = words;
        this.onFailure = onFailure;
    }

    /** Null while this server does not serve. Any thread. */
    SessionShard shard() {
        return shard;
    }

    ShardMeter meter() {
        return meter;
    }

    /** Ends all connections of the former shard: what they were in the middle of is not answered. */
    void use(SessionShard next) {
        if (shard != null) {
            shard.closeAll();
        }
        shard = next;
    }

    boolean serves(SessionShard other) {
        return shard == other;
    }

    void entered() {
        connections++;
        idle = false;
    }

    void left() {
        connections--;
        idle = connections == 0;
    }

    /** Any thread. */
    boolean isIdle() {
        return idle;
    }

    ConnectionLimits limits() {
        return limits;
    }

    UntakenOutput untakenOutput() {
        return untakenOutput;
    }

    Crowd crowd() {
        return crowd;
    }

    WordPort words() {
        return words;
    }

    /**
     * A connection has given the shard what it had. The burst ends when every connection that was ready in this turn of
     * the loop has been read: so the requests of all of them pass the gate, and go to the replica, together.
     */
    void endBurstLater() {
        if (!burstOpen) {
            burstOpen = true;
            executor.execute(endBurst);
        }
        if (burstFrames >= BURST_FRAMES && (shard == null || !shard.isPaused())) {
            burstFrames = 0;
            guarded(SessionShard::amidBurst);
        }
    }

    /** Ends the burst, if one is open: a connection goes, and what it sent before must not go with it. */
    void endBurst() {
        if (burstOpen) {
            burstOpen = false;
            crowd.onBurstEnded();
            burstFrames = 0;
            guarded(SessionShard::endOfBurst);
        }
    }

    /** Lets the shard do something outside of a handler, where nobody else would see an exception. */
    void guarded(Consumer<SessionShard> action) {
        try {
            if (shard != null) {
                action.accept(shard);
                callWhenDue();
            }
        } catch (RuntimeException | Error broken) {
            fail(broken);
        }
    }

    /** The shard may have kept some of that work for later. */
    void onDisconnected() {
        if (shard != null) {
            callWhenDue();
        }
    }

    private void callWhenDue() {
        long atNanos = shard.callAtNanos();
        if (atNanos != 0 && !callDue) {
            callDue = true;
            executor.schedule(onDue, atNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private void onDue() {
        callDue = false;
        guarded(SessionShard::onDue);
    }

    /** An array of at least that length, until the next call. */
    byte[] scratch(int length) {
        if (length > SCRATCH_BYTES_KEPT) {
            return new byte[length];
        }
        if (scratch.length < length) {
            scratch = new byte[Math.max(length, Math.min(2 * scratch.length, SCRATCH_BYTES_KEPT))];
        }
        return scratch;
    }

    /** We broke an invariant of our own: nothing goes on as if nothing had happened. */
    void fail(Throwable cause) {
        onFailure.accept(cause);
    }

    void tookFrame() {
        burstFrames++;
    }

    void received(int bytes) {
        meter.bytesReceived(bytes);
    }
}
