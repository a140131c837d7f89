package io.paddock.server.runtime.threads;

import io.paddock.server.session.ReadGate;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.StampedLock;

/**
 * Keeps the tree still for those who read it: any number of client loops may be inside, each for a burst of requests, or
 * the replica thread alone, for a batch of commits. Nobody holds it over I/O.
 *
 * <p>A loop passes by one atomic step while the replica is not there. When the replica waits, it holds the door as well:
 * loops that come later queue there, so it gets in when those inside have left, however many others keep coming. The
 * lock alone would let them pass, since it is never free while loops hand it on to each other. The replica may do other work
 * meanwhile, and is called when somebody has left. Not reentrant.
 */
public final class TreeGate implements ReadGate {

    private final StampedLock lock = new StampedLock();
    private final ReentrantLock door = new ReentrantLock();
    private volatile boolean doorHeld;
    private long doorHeldSinceNanos;

    /** Null unless the replica holds the door and is busy elsewhere. */
    private volatile Runnable callWriter;

    private final ThreadLocal<long[]> stamps = ThreadLocal.withInitial(() -> new long[1]);
    private final LongAdder readerWaits = new LongAdder();
    private final LongAdder readerWaitNanos = new LongAdder();
    private final LongAdder writerWaitNanos = new LongAdder();

    @Override
    @SuppressWarnings("LockNotBeforeTry") // It only waits at the door.
    public void enter() {
        long stamp = doorHeld ? 0 : lock.tryReadLock();
        if (stamp == 0) {
            long start = System.nanoTime();
            if (doorHeld) {
                door.lock();
                door.unlock();
            }
            stamp = lock.readLock();
            readerWaits.increment();
            readerWaitNanos.add(System.nanoTime() - start);
        }
        stamps.get()[0] = stamp;
    }

    @Override
    public void leave() {
        lock.unlockRead(stamps.get()[0]);
        Runnable call = callWriter;
        if (call != null) {
            call.run();
        }
    }

    /** For the replica thread: nobody else is inside until {@link #leaveAlone}. */
    long enterAlone() {
        long stamp = lock.tryWriteLock();
        if (stamp == 0) {
            holdDoor();
            stamp = lock.writeLock();
        }
        releaseDoor();
        return stamp;
    }

    /**
     * The same, or 0 if somebody is inside. Then the door is held until this thread enters or calls {@link #releaseDoor}.
     *
     * @param call run by each who leaves meanwhile
     */
    long tryEnterAlone(Runnable call) {
        long stamp = lock.tryWriteLock();
        if (stamp == 0) {
            holdDoor();
            callWriter = call;
            stamp = lock.tryWriteLock(); // The last one may have left without a call.
        }
        if (stamp != 0) {
            releaseDoor();
        }
        return stamp;
    }

    @SuppressWarnings("LockNotBeforeTry") // It is held across the steps of its thread.
    private void holdDoor() {
        if (!doorHeld) {
            doorHeldSinceNanos = System.nanoTime();
            door.lock();
            doorHeld = true;
        }
    }

    /** 0 while it is not held. For the replica thread. */
    long doorHeldNanos(long nowNanos) {
        return doorHeld ? nowNanos - doorHeldSinceNanos : 0;
    }

    /** Does nothing if this thread does not hold it. */
    void releaseDoor() {
        if (doorHeld && door.isHeldByCurrentThread()) {
            callWriter = null;
            doorHeld = false;
            writerWaitNanos.add(System.nanoTime() - doorHeldSinceNanos);
            door.unlock();
        }
    }

    void leaveAlone(long stamp) {
        lock.unlockWrite(stamp);
    }

    long readerWaits() {
        return readerWaits.sum();
    }

    long readerWaitNanos() {
        return readerWaitNanos.sum();
    }

    long writerWaitNanos() {
        return writerWaitNanos.sum();
    }
}
