package io.paddock.server.session.notify;

import io.paddock.server.session.connection.Connection;
import io.paddock.server.watch.WatchTable;
import java.util.ArrayDeque;

/**
 * Removes the watches of closed connections in portions. If many clients with many watches disconnect at once, removing all their watches
 * would delay the remaining clients. So each event-loop iteration removes one portion. Until its removal, a watch is still counted, but
 * sends no event.
 *
 * <p>Owned by the event loop.
 */
public final class DeferredWatchRemoval {

    /** If a connection watches at most this many paths, its watches are removed immediately. That takes about as long as closing a socket. */
    public static final int FEW_PATHS = 256;

    /** The number of paths in a portion, which takes a few milliseconds to remove. A connection's watches are never split across portions. */
    public static final int PORTION_PATHS = 1 << 15;

    private final WatchTable<Connection> watches;
    private final ArrayDeque<Connection> closedConnections = new ArrayDeque<>();

    /** The number of watches in the table after the last portion was removed. */
    private int watchesBefore;

    public DeferredWatchRemoval(WatchTable<Connection> watches) {
        this.watches = watches;
    }

    public void onGone(Connection connection) {
        if (watches.pathCountOf(connection) <= FEW_PATHS) {
            watches.removeAll(connection);
            return;
        }
        if (closedConnections.isEmpty()) {
            watchesBefore = watches.watchCount();
        }
        closedConnections.add(connection);
    }

    public boolean isEmpty() {
        return closedConnections.isEmpty();
    }

    /**
     * Removes one portion, plus as many watches as were added since the last portion. So clients that keep reconnecting cannot fill the
     * table.
     */
    public void removePortion() {
        long pathsMax = (long) PORTION_PATHS + Math.max(0, watches.watchCount() - watchesBefore);
        for (long paths = 0; paths < pathsMax && !closedConnections.isEmpty(); ) {
            Connection connection = closedConnections.remove();
            paths += 1 + watches.pathCountOf(connection);
            watches.removeAll(connection);
        }
        watchesBefore = watches.watchCount();
    }

    public void removeAll() {
        while (!closedConnections.isEmpty()) {
            watches.removeAll(closedConnections.remove());
        }
    }
}
