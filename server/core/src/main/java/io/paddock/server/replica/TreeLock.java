package io.paddock.server.replica;

/** The writer's side of the lock that keeps readers out while the tree changes. Not reentrant. */
public interface TreeLock {

    /** Waits until no reader holds the lock. */
    void lockExclusive();

    /**
     * Acquires the lock if no reader holds it, and otherwise returns false. After a failed attempt, new readers are blocked until the
     * writer gets the lock. The implementation also triggers another {@linkplain ReplicaDriver#step step} when a reader unlocks, so that
     * the writer can try again.
     */
    boolean tryLockExclusive();

    void unlockExclusive();
}
