package io.paddock.server.session.pipeline;

import io.paddock.server.flow.FlowControl;
import io.paddock.server.flow.Hold;
import io.paddock.server.session.connection.Connection;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;

/** The connections that have work, in the order in which the event loop serves them. Each is queued at most once. Owned by the event loop. */
public final class ReadyQueue {

    private final FlowControl flow;
    private final ArrayDeque<Connection> ready = new ArrayDeque<>();

    /**
     * Connections whose next request is a large read while the loop is overloaded. These <em>large readers</em> are served last. Otherwise
     * a ping would have to wait for all of them.
     */
    private final ArrayDeque<Connection> largeReaders = new ArrayDeque<>();

    /** Connections whose large read waits for outbound memory, oldest first. They may be in the other queues too. */
    private final Set<Connection> waitingForMemory = new LinkedHashSet<>();

    public ReadyQueue(FlowControl flow) {
        this.flow = flow;
    }

    public void add(Connection connection) {
        if (!connection.isReady()) {
            connection.setReady(true);
            ready.add(connection);
        }
    }

    public boolean isEmpty() {
        return ready.isEmpty() && !hasLargeReader();
    }

    /** Returns the number of queued connections, excluding the large readers. */
    public int size() {
        return ready.size();
    }

    public Connection peek() {
        return ready.peek();
    }

    public Connection take() {
        return unmark(ready.remove());
    }

    /** Requeues a connection that {@link #take} has returned. */
    public void addLargeReader(Connection connection) {
        connection.setReady(true);
        largeReaders.add(connection);
    }

    public boolean hasLargeReader() {
        return !largeReaders.isEmpty() || canServeMemoryWaiter();
    }

    /**
     * Returns the next large reader. Connections that waited for memory come first. They are taken one at a time, because thousands may be
     * waiting while there is memory for only one.
     */
    public Connection takeLargeReader() {
        if (!largeReaders.isEmpty() && !canServeMemoryWaiter()) {
            return unmark(largeReaders.remove());
        }
        Connection oldest = waitingForMemory.iterator().next(); // Even if another loop just used the memory.
        waitingForMemory.remove(oldest);
        return oldest;
    }

    void waitForMemory(Connection connection) {
        if (waitingForMemory.add(connection)) {
            flow.onHold(Hold.OUTPUT_MEMORY);
        }
    }

    public boolean waitsForMemory(Connection connection) {
        return waitingForMemory.contains(connection);
    }

    public boolean anyWaitsForMemory() {
        return !waitingForMemory.isEmpty();
    }

    void onDisconnected(Connection connection) {
        waitingForMemory.remove(connection);
    }

    public void clear() {
        ready.forEach(ReadyQueue::unmark);
        largeReaders.forEach(ReadyQueue::unmark);
        ready.clear();
        largeReaders.clear();
        waitingForMemory.clear();
    }

    private boolean canServeMemoryWaiter() {
        return anyWaitsForMemory() && flow.allowsLargeResponse();
    }

    private static Connection unmark(Connection connection) {
        connection.setReady(false);
        return connection;
    }
}
