package io.paddock.client.session.callback;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the application is to be told, in order. The I/O thread adds and, at the end of a burst, publishes; a task on the
 * callback executor delivers, never two at once. Blocking calls that have nothing before them are woken by the I/O thread.
 *
 * <p>The application may end its executor before the client, and what an executor was given and has not begun vanishes
 * then without a word. Nobody is to be left waiting for ever: such a task is handed to another executor, and the mark that
 * it has begun sees to it that only one of the two delivers.
 *
 * <p>{@link #add}, {@link #publish}, {@link #publishInline} and {@link #isStuck} belong to the I/O thread, the rest may be called by any.
 */
public final class CallbackQueue {

    private static final Logger LOG = LoggerFactory.getLogger(CallbackQueue.class);

    /** A task that has delivered so many makes room for others on the executor. */
    private static final int TURN = 1024;

    /** Without a delivery for so long, what waits is stuck. */
    static final long STUCK_MS = 2_000;

    private final Executor executor;
    private final Executor fallback;

    /** The queue of the recipes' own steps, which is published together with this queue. Null if this is that queue. */
    private final CallbackQueue steps;

    /** Added since the last publication. */
    private List<Delivery> burst = new ArrayList<>();

    /** The oldest delivery that is not ready, and all that were added after it. */
    private final Deque<Delivery> held = new ArrayDeque<>();

    private final Object lock = new Object();

    /** Published and not yet taken; guarded by the lock, like the field below. */
    private List<Delivery> published = new ArrayList<>();

    /** What delivers, or will; null while there is nothing to deliver. */
    private Turn current;

    /** Written by the turn that delivers, read by whoever asks about itself. */
    private volatile Thread delivering;

    /** What the turn has taken and not yet delivered. */
    private List<Delivery> taken = new ArrayList<>();

    private int takenPosition;

    /** How many were added, without those that the I/O thread has delivered itself. Written by the I/O thread, read by any. */
    private final AtomicLong added = new AtomicLong();

    /** How many were delivered. Written by the turn, read by any. */
    private final AtomicLong delivered = new AtomicLong();

    /** Owned by the I/O thread, as the next one: what it saw of {@link #delivered}, and when it saw it change. */
    private long seenDelivered = -1;

    private long seenMs;

    /** The fallback delivers when the executor refuses to. */
    public CallbackQueue(Executor executor, Executor fallback, CallbackQueue steps) {
        this.executor = executor;
        this.fallback = fallback;
        this.steps = steps;
    }

    public void add(Delivery delivery) {
        added.lazySet(added.getPlain() + 1);
        if (held.isEmpty() && delivery.isReady()) {
            burst.add(delivery);
        } else {
            held.add(delivery);
        }
    }

    /** Makes what was added visible to the delivering task. */
    public void publish() {
        if (steps != null) {
            steps.publish();
        }
        Turn first = transfer();
        if (first != null) {
            schedule(first);
        }
    }

    /** Like {@link #publish}, but delivers on the calling thread, unless earlier deliveries are still with the executor. */
    public void publishInline() {
        Turn first = transfer();
        if (first != null) {
            first.run();
        }
    }

    /** Publishes the burst. Returns the turn that the caller must start, or null if none is needed. */
    private Turn transfer() {
        while (!held.isEmpty() && held.peek().isReady()) {
            burst.add(held.remove());
        }
        wakeInTurn();
        if (burst.isEmpty()) {
            return null;
        }
        Turn first = null;
        synchronized (lock) {
            if (published.isEmpty()) {
                List<Delivery> swap = published;
                published = burst;
                burst = swap;
            } else {
                published.addAll(burst);
                burst.clear();
            }
            if (current == null) {
                first = new Turn();
                current = first;
            }
        }
        return first;
    }

    /** Blocking calls that have nothing before them need no third thread. Only this one begins a turn, so none does meanwhile. */
    private void wakeInTurn() {
        if (burst.isEmpty() || !burst.get(0).onlyWakes() || !isIdle()) {
            return;
        }
        int woken = 0;
        while (woken < burst.size() && burst.get(woken).onlyWakes()) {
            burst.get(woken++).deliver();
        }
        burst.subList(0, woken).clear();
        added.lazySet(added.getPlain() - woken);
    }

    /** Returns false if every delivery that was added before this call has finished, published or not. */
    public boolean hasUndelivered() {
        long addedSoFar = added.get();
        return delivered.get() < addedSoFar;
    }

    public boolean isDelivering() {
        return delivering == Thread.currentThread();
    }

    /** True if something waits and nothing was delivered for {@link #STUCK_MS}, as far as these questions have shown. */
    public boolean isStuck(long nowMs) {
        long now = delivered.get();
        if (now != seenDelivered || isIdle()) {
            seenDelivered = now;
            seenMs = nowMs;
        }
        return nowMs - seenMs > STUCK_MS;
    }

    private boolean isIdle() {
        synchronized (lock) {
            return current == null;
        }
    }

    /** True if the application has ended the executor. */
    public boolean isExecutorEnded() {
        return executor instanceof ExecutorService service && service.isShutdown();
    }

    /** Gives the fallback what the executor has not begun; false if a delivery is under way, or that was done before. */
    public boolean rescue() {
        Turn turn;
        synchronized (lock) {
            turn = current;
        }
        if (turn == null || !turn.isRescuable()) {
            return false;
        }
        LOG.warn("The callback executor is not running its tasks; callbacks continue in the client's" + " own pool.");
        fallback.execute(turn);
        return true;
    }

    /** Delivers what is there, up to a limit, once: on the executor or on the fallback, whichever begins first. */
    private final class Turn implements Runnable {

        private final AtomicBoolean begun = new AtomicBoolean();
        private final AtomicBoolean rescued = new AtomicBoolean();

        boolean isRescuable() {
            return !begun.get() && rescued.compareAndSet(false, true);
        }

        @Override
        public void run() {
            if (begun.compareAndSet(false, true)) {
                deliverAll();
            }
        }
    }

    private void deliverAll() {
        delivering = Thread.currentThread();
        for (int done = 0; done < TURN; done++) {
            if (takenPosition == taken.size() && !takeMore()) {
                return;
            }
            Delivery next = taken.get(takenPosition);
            taken.set(takenPosition++, null);
            deliver(next);
            delivered.lazySet(delivered.getPlain() + 1);
        }
        delivering = null;
        Turn following = new Turn();
        synchronized (lock) {
            current = following;
        }
        schedule(following);
    }

    private boolean takeMore() {
        taken.clear();
        takenPosition = 0;

        synchronized (lock) {
            if (published.isEmpty()) {
                delivering = null; // Before anybody can begin the next turn: the mark is theirs then.
                current = null;
                return false;
            }
            List<Delivery> swap = taken;
            taken = published;
            published = swap;
        }
        return true;
    }

    /** Whatever an application throws, those that come after are told. */
    private static void deliver(Delivery delivery) {
        try {
            delivery.deliver();
        } catch (Throwable e) {
            LOG.warn("An application callback threw an exception; the client continues.", e);
        }
    }

    private void schedule(Turn turn) {
        try {
            executor.execute(turn);
        } catch (RuntimeException e) {
            LOG.warn("The callback executor rejected a task; callbacks continue in the client's own pool.");
            fallback.execute(turn);
        }
    }
}
