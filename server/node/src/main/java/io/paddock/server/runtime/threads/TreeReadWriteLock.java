package io.paddock.server.runtime.threads;

import io.paddock.server.replica.TreeLock;
import io.paddock.server.session.pipeline.ReadGate;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.StampedLock;

/**
 * The read-write lock of the tree. Any number of client event loops may share it, each for a burst of requests. The replica thread
 * holds it exclusively for a batch of commits. No thread holds it during I/O.
 *
 * <p>While the replica neither holds nor awaits the lock, a loop acquires it with one atomic operation. A waiting replica holds a
 * second lock, {@code door}, which acts as a turnstile: later readers queue on it. So the replica gets the lock as soon as the current
 * readers have released it. Without {@code door}, overlapping readers could starve the replica. The replica may do other work while it
 * waits, and is woken when a reader unlocks. Not reentrant.
 */
public final class TreeReadWriteLock implements ReadGate, TreeLock {

    private final StampedLock lock = new StampedLock();
    private final ReentrantLock door = new ReentrantLock();
    private volatile boolean doorHeld;

    /** Accessed only by the replica thread. */
    private long writeStamp;

    /** The action that wakes the replica. Null unless the replica holds {@code door} and is doing other work. */
    private volatile Runnable callWriter;

    private Runnable wakeWriter = () -> {};

    private final ThreadLocal<long[]> stamps = ThreadLocal.withInitial(() -> new long[1]);

    @Override
    @SuppressWarnings("LockNotBeforeTry") // The lock is taken only to wait until the writer releases it.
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

    /** After a failure, this thread holds {@code door} until it gets the lock or calls {@link #releaseDoor}. */
    @Override
    public boolean tryLockExclusive() {
        writeStamp = lock.tryWriteLock();
        if (writeStamp == 0) {
            holdDoor();
            callWriter = wakeWriter;
            writeStamp = lock.tryWriteLock(); // The last reader may have left before callWriter was set.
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

    @SuppressWarnings("LockNotBeforeTry") // The lock is held across steps of the replica thread.
    private void holdDoor() {
        if (!doorHeld) {
            door.lock();
            doorHeld = true;
        }
    }

    /** Releases {@code door}. Does nothing if this thread does not hold it. */
    void releaseDoor() {
        if (doorHeld && door.isHeldByCurrentThread()) {
            callWriter = null;
            doorHeld = false;
            door.unlock();
        }
    }
}
