package io.paddock.server.runtime.threads;

import io.paddock.server.replica.TreeLock;
import io.paddock.server.session.pipeline.ReadGate;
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
public final class TreeGate implements ReadGate, TreeLock {

    private final StampedLock lock = new StampedLock();
    private final ReentrantLock door = new ReentrantLock();
    private volatile boolean doorHeld;

    /** Accessed only by the replica thread. */
    private long writeStamp;

    /** Null unless the replica holds the door and is busy elsewhere. */
    private volatile Runnable callWriter;

    private Runnable wakeWriter = () -> {};

    private final ThreadLocal<long[]> stamps = ThreadLocal.withInitial(() -> new long[1]);

    @Override
    @SuppressWarnings("LockNotBeforeTry") // It only waits at the door.
    public void enter() {
        long stamp = doorHeld ? 0 : lock.tryReadLock();
        if (stamp == 0) {
            if (doorHeld) {
                door.lock();
                door.unlock();
            }
            stamp = lock.readLock();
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

    /** Sets the action that each reader runs when it unlocks after a failed {@link #tryLockExclusive}. Call before the first lock. */
    void wakeWriterBy(Runnable action) {
        wakeWriter = action;
    }

    @Override
    public void lockExclusive() {
        writeStamp = lock.tryWriteLock();
        if (writeStamp == 0) {
            holdDoor();
            writeStamp = lock.writeLock();
        }
        releaseDoor();
    }

    /** After a failure, the door is held until this thread gets the lock or calls {@link #releaseDoor}. */
    @Override
    public boolean tryLockExclusive() {
        writeStamp = lock.tryWriteLock();
        if (writeStamp == 0) {
            holdDoor();
            callWriter = wakeWriter;
            writeStamp = lock.tryWriteLock(); // The last one may have left without a call.
        }
        if (writeStamp != 0) {
            releaseDoor();
        }
        return writeStamp != 0;
    }

    @Override
    public void unlockExclusive() {
        lock.unlockWrite(writeStamp);
    }

    @SuppressWarnings("LockNotBeforeTry") // It is held across the steps of its thread.
    private void holdDoor() {
        if (!doorHeld) {
            door.lock();
            doorHeld = true;
        }
    }

    /** Does nothing if this thread does not hold it. */
    void releaseDoor() {
        if (doorHeld && door.isHeldByCurrentThread()) {
            callWriter = null;
            doorHeld = false;
            door.unlock();
        }
    }
}
