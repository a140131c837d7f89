package io.paddock.server.replica.stream;

import io.paddock.server.replica.connection.Revocation;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.txn.Change;
import io.paddock.server.watch.CountingFilter;
import io.paddock.server.watch.WatchTable;
import java.util.List;

/**
 * Lets the replica thread check whether an {@link Applied} batch may affect the clients of one event loop. Without the filter, each commit would wake
 * every loop (decision 0036). The filter can have false positives, but no false negatives.
 *
 * <p>The loop publishes new sessions and watches while it holds the tree lock, or before it polls for the next batch. The replica checks the filter after
 * it has appended a batch to the stream. So either the replica sees the new entry, or the loop finds the batch without a wake-up.
 */
public final class WakeFilter {

    /** A batch keeps its requests in memory. A larger batch wakes every loop, so that the memory is freed soon. */
    private static final int LARGE_BATCH_BYTES = 64 << 10;

    /** A batch with more changes than this wakes the loop without a check, because the check would take about as long as the wake-up. */
    private static final int CHANGES_MAX = 32;

    private static final int SESSION_FILTER_BITS = 14;

    private final WatchTable<?> watches;
    private final CountingFilter sessions = new CountingFilter(SESSION_FILTER_BITS);

    /**
     * True if the loop has any watch. This volatile write also makes the changes to the watch and session filters visible to the replica
     * thread.
     */
    private volatile boolean hasWatches;

    private volatile boolean awaitsSessions;

    public WakeFilter(WatchTable<?> watches) {
        this.watches = watches;
    }

    // The event loop calls these methods.

    public void addSession(long sessionId) {
        sessions.add(hash(sessionId));
        publish();
    }

    public void removeSession(long sessionId) {
        sessions.remove(hash(sessionId));
    }

    /** Sets whether a connection waits for a {@link SessionOpened}. */
    public void setAwaitsSessions(boolean value) {
        awaitsSessions = value;
    }

    /** Call after watches may have been added. */
    public void publish() {
        hasWatches = watches.watchCount() > 0;
    }

    // The replica thread calls this method.

    public boolean matches(Applied batch) {
        // Read this volatile field first, so that the loop's changes to the filters are visible.
        boolean mayWatch = hasWatches;
        long bytes = 0;
        for (Answer answer : batch.answers()) {
            if (answer.origin() instanceof ClientWrite write) {
                bytes += write.frameBytes();
                if (write.comesFrom(this) || bytes > LARGE_BATCH_BYTES) {
                    return true;
                }
            }
        }
        for (SessionOpened opened : batch.opened()) {
            if (awaitsSessions || sessions.mayHave(hash(opened.sessionId()))) {
                return true;
            }
        }
        for (long closed : batch.closedSessions()) {
            if (sessions.mayHave(hash(closed))) {
                return true;
            }
        }
        for (Revocation revocation : batch.revoked()) {
            if (sessions.mayHave(hash(revocation.sessionId()))) {
                return true;
            }
        }
        return batch.isLarge() || (mayWatch && mayFire(batch.changes()));
    }

    private boolean mayFire(List<Change> changes) {
        if (changes.size() > CHANGES_MAX) {
            return true;
        }
        for (Change change : changes) {
            if (watches.mayFire(change.path())
                    || (change.parent() != null && watches.mayFireChildren(change.parent()))) {
                return true;
            }
        }
        return false;
    }

    /** Session IDs count up in their low bits and have the server ID in their highest byte. */
    private static int hash(long sessionId) {
        return (int) ((sessionId * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - SESSION_FILTER_BITS));
    }
}
