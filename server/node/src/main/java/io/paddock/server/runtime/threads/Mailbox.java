package io.paddock.server.runtime.threads;

import org.jctools.queues.atomic.MpscUnboundedAtomicArrayQueue;

/**
 * The work queue of one thread. Any thread may post an entry. The owner takes the entries, and sleeps while there are none.
 *
 * <p>The queue itself is unbounded. Its size is still limited: client event loops post requests in batches, and the limit on outstanding
 * requests bounds the total number of requests in those batches.
 */
public final class Mailbox<T> {

    /** The atomic variant of the queue, because the other variant uses Unsafe, which newer JVMs warn about. */
    private final MpscUnboundedAtomicArrayQueue<T> queue = new MpscUnboundedAtomicArrayQueue<>(1024);

    private final WaitStrategy waiting;
    /** Set by the owner before its last check of the queue, and read by the threads that post. */
    private volatile boolean asleep;
    /** This field and the next three are used by {@link #busyNanos}. Written by the owner, read by any thread. */
    private volatile boolean owned;

    private volatile long ownedSinceNanos;

    private volatile long idleNanos;
    /** When the owner fell asleep; 0 while it is awake. */
    private volatile long asleepSinceNanos;

    /** Creates a mailbox whose owner parks while it is empty. */
    public Mailbox() {
        this(new ParkingWait());
    }

    Mailbox(WaitStrategy waiting) {
        this.waiting = waiting;
    }

    /** Makes the calling thread the owner. */
    public void own() {
        waiting.own();
        ownedSinceNanos = System.nanoTime();
        owned = true;
    }

    public void post(T item) {
        queue.offer(item);
        if (asleep) {
            asleep = false;
            waiting.wake();
        }
    }

    /** Returns the next entry, or null. Only the owner may call this. */
    public T poll() {
        return queue.poll();
    }

    public boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Waits until an entry arrives or the time has passed. May return spuriously. Only the owner may call this. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // One writer.
    public void await(long nanos) {
        waiting.settle();
        asleep = true;
        if (queue.isEmpty() && nanos > 0) {
            long startNanos = System.nanoTime();
            asleepSinceNanos = startNanos;
            long workedNanos = waiting.await(nanos);
            asleepSinceNanos = 0;
            idleNanos += System.nanoTime() - startNanos - workedNanos; // One writer.
        } else {
            waiting.await(0); // Poll anyway, so that a busy mailbox does not starve network events.
        }
        asleep = false;
    }

    /**
     * Returns how long the owner has been awake since it called {@link #own}. The value is inexact while the owner falls asleep or
     * wakes. Any thread may call this.
     */
    public long busyNanos() {
        if (!owned) {
            return 0;
        }
        long now = System.nanoTime();
        long asleepSince = asleepSinceNanos;
        long asleepNanos = asleepSince == 0 ? 0 : Math.max(0, now - asleepSince);
        return now - ownedSinceNanos - idleNanos - asleepNanos;
    }
}
