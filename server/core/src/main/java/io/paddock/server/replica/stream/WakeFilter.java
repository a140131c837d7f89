package io.paddock.server.replica.stream;

import io.paddock.server.replica.connection.Revocation;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.txn.Change;
import io.paddock.server.watch.CountingFilter;
import io.paddock.server.watch.WatchTable;
import java.util.List;

/**
 * Tells the replica thread whether an {@link Applied} batch may concern the clients of one event loop. Without it, each commit would wake every loop of
 * a large machine. It may err only towards waking.
 *
 * <p>The loop publishes what it has added under the tree lock, or before it looks for the next batch. The replica asks after it has linked a batch.
 * So either the replica sees the addition, or the loop finds that batch by itself.
 */
public final class WakeFilter {

    /** A batch keeps its requests in memory. Above this size it wakes every loop, so that it can be dropped soon. */
    private static final int LARGE_BATCH_BYTES = 64 << 10;

    /** Checking more changes takes about as long as waking a loop. */
    private static final int CHANGES_MAX = 32;

    private static final int SESSION_FILTER_BITS = 14;

    private final WatchTable<?> watches;
    private final CountingFilter sessions = new CountingFilter(SESSION_FILTER_BITS);

    /** Writing this field publishes the filters of watches and sessions. */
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

    /** Whether a connection waits for a {@link SessionOpened}. */
    public void setAwaitsSessions(boolean value) {
        awaitsSessions = value;
    }

    /** Call after watches may have been added. */
    public void publish() {
        hasWatches = watches.watchCount() > 0;
    }

    // The replica thread calls this method.

    public boolean matches(Applied batch) {
        boolean mayWatch = hasWatches; // Read first: it makes the filters visible.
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
