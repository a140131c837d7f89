package io.paddock.server.replica;

/** The writer's side of the lock that keeps readers out while the tree changes. Not reentrant. */
public interface TreeLock {

    /** Waits until no reader holds the lock. */
    void lockExclusive();

    /**
     * Returns false instead of waiting. New readers are then kept out until the writer gets the lock, and the implementation
     * causes another {@linkplain ReplicaDriver#step step} when a reader unlocks.
     */
    boolean tryLockExclusive();

    void unlockExclusive();
}
