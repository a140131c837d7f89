package io.paddock.server.runtime.threads;

import io.paddock.server.replica.TreeLock;
import io.paddock.server.session.pipeline.ReadGate;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.StampedLock;

/**
 * The read-write lock of the tree. Any number of client event loops may share it, each for a burst of requests. The replica thread
 * holds it exclusively for a batch of commits. No thread holds it during I/O.
 *
 * <p>While the replica thread neither holds nor awaits the lock, a loop acquires it with one atomic operation. While the replica thread
 * waits, it holds a second lock, {@code turnstile}, on which later readers queue. So it gets the lock as soon as the current readers have
 * released it. Without the turnstile, overlapping readers could starve the replica thread. That thread may do other work while it waits,
 * and is woken when a reader unlocks. Not reentrant.
 */
public final class TreeReadWriteLock implements ReadGate, TreeLock {

    private final StampedLock lock = new StampedLock();
    private final ReentrantLock turnstile = new ReentrantLock();
    private volatile boolean turnstileHeld;

    /** Accessed only by the replica thread. */
    private long writeStamp;

    /** The action that wakes the replica. Null unless the replica holds {@code turnstile} and is doing other work. */
    private volatile Runnable pendingWakeUp;

    private Runnable wakeWriter = () -> {};

    private final ThreadLocal<long[]> stamps = ThreadLocal.withInitial(() -> new long[1]);

    @Override
    @SuppressWarnings("LockNotBeforeTry") // The lock is taken only to wait until the writer releases it.
    public void enter() {
        long stamp = turnstileHeld ? 0 : lock.tryReadLock();
        if (stamp == 0) {
            if (turnstileHeld) {
                turnstile.lock();
                turnstile.unlock();
            }
            stamp = lock.readLock();
        }
        stamps.get()[0] = stamp;
    }

    @Override
    public void leave() {
        lock.unlockRead(stamps.get()[0]);
        Runnable wakeUp = pendingWakeUp;
        if (wakeUp != null) {
            wakeUp.run();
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
            acquireTurnstile();
            writeStamp = lock.writeLock();
        }
        releaseTurnstile();
    }

    /**
     * Tries to take the write lock. If that fails, this thread holds {@code turnstile} until it gets the lock or calls
     * {@link #releaseTurnstile}.
     */
    @Override
    public boolean tryLockExclusive() {
        writeStamp = lock.tryWriteLock();
        if (writeStamp == 0) {
            acquireTurnstile();
            pendingWakeUp = wakeWriter;
            writeStamp = lock.tryWriteLock(); // The last reader may have unlocked before pendingWakeUp was set.
        }
        if (writeStamp != 0) {
            releaseTurnstile();
        }
        return writeStamp != 0;
    }

    @Override
    public void unlockExclusive() {
        lock.unlockWrite(writeStamp);
    }

    @SuppressWarnings("LockNotBeforeTry") // The lock stays held after this method returns.
    private void acquireTurnstile() {
        if (!turnstileHeld) {
            turnstile.lock();
            turnstileHeld = true;
        }
    }

    /** Releases {@code turnstile}. Does nothing if this thread does not hold it. */
    void releaseTurnstile() {
        if (turnstileHeld && turnstile.isHeldByCurrentThread()) {
            pendingWakeUp = null;
            turnstileHeld = false;
            turnstile.unlock();
        }
    }
}
