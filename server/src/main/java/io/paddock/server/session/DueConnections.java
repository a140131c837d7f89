package io.paddock.server.session;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The connections that a shard has to look at, in their order. Each is here once at most, and {@link Connection#dirty} meanwhile.
 *
 * <p>Owned by the event loop of its shard.
 */
final class DueConnections {

    private final ArrayDeque<Connection> dirty = new ArrayDeque<>();

    /** With a long read due while there is more than a burst can serve. They yield to all others, or a ping would wait for a herd. */
    private final ArrayDeque<Connection> longReaders = new ArrayDeque<>();

    /** Not dirty by this: their long reads wait for other clients to take their replies. In the order in which they came. */
    private final Set<Connection> waitingForRoom = new LinkedHashSet<>();

    void add(Connection connection) {
        if (!connection.dirty) {
            connection.dirty = true;
            dirty.add(connection);
        }
    }

    boolean isEmpty() {
        return dirty.isEmpty() && !hasLongReaders();
    }

    /** Without the long readers. */
    int count() {
        return dirty.size();
    }

    /** The next of those that are counted; null if there is none. */
    Connection peek() {
        return dirty.peek();
    }

    Connection take() {
        return taken(dirty.remove());
    }

    /** Of one that was taken. */
    void addLongReader(Connection connection) {
        connection.dirty = true;
        longReaders.add(connection);
    }

    boolean hasLongReaders() {
        return !longReaders.isEmpty() || hasRoomForOneThatWaits();
    }

    /** Those that have waited for room come first, one by one: there may be thousands, and room for one. */
    Connection takeLongReader() {
        if (!longReaders.isEmpty() && !hasRoomForOneThatWaits()) {
            return taken(longReaders.remove());
        }
        Connection first = waitingForRoom.iterator().next(); // Also if another loop has just taken the room.
        waitingForRoom.remove(first);
        return first;
    }

    private static Connection taken(Connection connection) {
        connection.dirty = false;
        return connection;
    }

    void clear() {
        dirty.forEach(DueConnections::taken);
        longReaders.forEach(DueConnections::taken);
        dirty.clear();
        longReaders.clear();
        waitingForRoom.clear();
    }

    void waitForRoom(Connection connection) {
        waitingForRoom.add(connection);
    }

    boolean waitsForRoom(Connection connection) {
        return waitingForRoom.contains(connection);
    }

    boolean doesAnyWaitForRoom() {
        return !waitingForRoom.isEmpty();
    }

    /** It is the same for each. */
    private boolean hasRoomForOneThatWaits() {
        return doesAnyWaitForRoom() && waitingForRoom.iterator().next().link.hasRoomForLongReply();
    }

    void onGone(Connection connection) {
        waitingForRoom.remove(connection);
    }
}
