package io.paddock.server.storage.recovery;

/**
 * Counts how often the data on disk has been truncated, or replaced by a snapshot. The count keeps the server from writing a snapshot of a
 * tree that was captured before such a change.
 *
 * <p>A change begins when the replica thread requests it, and is complete when that thread has the tree that matches the new files. In
 * between, the tree may contain transactions that are no longer in the files, so no snapshot may be written (hazard H6).
 *
 * <p>Written by the replica thread, and read by any thread.
 */
public final class HistoryChanges {

    /** Returned by {@link #current} while a change is in progress and no snapshot may be written. */
    public static final long CHANGING = -1;

    private volatile long begun;
    private volatile long ended;

    @SuppressWarnings("NonAtomicVolatileUpdate") // One writer.
    public void begin() {
        begun++;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // One writer.
    public void end() {
        ended++;
    }

    /** True if the replica has requested a change and has not received the matching tree yet. */
    public boolean isUnderWay() {
        return current() == CHANGING;
    }

    /** Returns the number of completed changes, or {@link #CHANGING} during a change. Call before capturing the tree for a snapshot. */
    public long current() {
        long changes = ended;
        return begun == changes ? changes : CHANGING;
    }

    /**
     * True if no change has been requested since {@link #current} returned {@code history}. The caller can rely on the result while it holds
     * the lock on the files. A change that is requested later must wait for that lock, and then removes any snapshot that is too new.
     */
    public boolean isStill(long history) {
        return begun == history;
    }
}
