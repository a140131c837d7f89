package io.paddock.server.session;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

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
        return dirty.isEmpty() && longReaders.isEmpty();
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
        return !longReaders.isEmpty();
    }

    Connection takeLongReader() {
        return taken(longReaders.remove());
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

    /** All of them try again if there is room, which is the same for each. */
    void admitIfRoom(Consumer<Connection> admit) {
        if (doesAnyWaitForRoom() && waitingForRoom.iterator().next().link.hasRoomForLongReply()) {
            waitingForRoom.forEach(admit);
            waitingForRoom.clear();
        }
    }

    void onGone(Connection connection) {
        waitingForRoom.remove(connection);
    }
}
