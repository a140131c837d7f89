package io.paddock.server.session.notify;

import io.paddock.server.session.connection.Connection;
import io.paddock.server.watch.WatchTable;
import java.util.ArrayDeque;

/**
 * Removes the watches of closed connections in portions. If many clients with many watches disconnect at once, removing
 * all their watches would delay the remaining clients. So each event-loop iteration removes one portion. Until its
 * removal, a watch is still counted, but sends no event.
 *
 * <p>Owned by the event loop of its shard.
 */
public final class DeferredWatchRemoval {

    /** So many go at once, in about the time that it takes to close a socket. */
    public static final int FEW_PATHS = 256;

    /** Some milliseconds. One connection is never divided. */
    public static final int PORTION_PATHS = 1 << 15;

    private final WatchTable<Connection> watches;
    private final ArrayDeque<Connection> gone = new ArrayDeque<>();

    /** In the table behind the last portion. */
    private int watchesBefore;

    public DeferredWatchRemoval(WatchTable<Connection> watches) {
        this.watches = watches;
    }

    public void onGone(Connection connection) {
        if (watches.pathCountOf(connection) <= FEW_PATHS) {
            watches.removeAll(connection);
            return;
        }
        if (gone.isEmpty()) {
            watchesBefore = watches.watchCount();
        }
        gone.add(connection);
    }

    public boolean isEmpty() {
        return gone.isEmpty();
    }

    /** And as many as have come since the last one, so that clients who come and go cannot fill the table. */
    public void removePortion() {
        long pathsMax = (long) PORTION_PATHS + Math.max(0, watches.watchCount() - watchesBefore);
        for (long paths = 0; paths < pathsMax && !gone.isEmpty(); ) {
            Connection connection = gone.remove();
            paths += 1 + watches.pathCountOf(connection);
            watches.removeAll(connection);
        }
        watchesBefore = watches.watchCount();
    }

    public void removeAll() {
        while (!gone.isEmpty()) {
            watches.removeAll(gone.remove());
        }
    }
}
