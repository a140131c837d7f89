package io.paddock.server.storage.recovery;

/**
 * Counts the truncations and replacements of the history on disk, so that the server never writes a snapshot of a tree from before such a
 * change. A change begins when the replica requests it, and ends when the replica has the matching tree. In between, the tree may contain
 * transactions that the files have already lost, so no captured tree may be written (hazard H6).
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

    /** Returns the number of the current history, or {@link #CHANGING} during a change. Call before capturing the tree. */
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
