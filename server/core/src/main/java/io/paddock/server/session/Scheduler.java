package io.paddock.server.session;

import io.paddock.server.flow.WorkBudget;
import io.paddock.server.replica.stream.WakeFilter;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.pipeline.ReadGate;
import io.paddock.server.session.pipeline.ReadyQueue;
import io.paddock.server.session.pipeline.RequestOrder;
import io.paddock.server.session.pipeline.StreamCursor;

/**
 * Runs the pending work of a {@link SessionShard}, which manages the connections of one event loop. Each run has three phases:
 *
 * <ol>
 *   <li>It does the work that does not need the tree. So a loop with only writes neither waits for the replica nor delays it.
 *   <li>It takes the tree lock, processes the stream to its end, and serves reads within the {@link WorkBudget}.
 *   <li>It releases the lock. If a read was too long to serve under the lock, it now serves that read from a frozen view of the tree.
 * </ol>
 *
 * <p>The stream is the linked list of {@code Applied} batches. The replica thread appends a batch when it has applied transactions, and
 * each event loop follows the list with its own cursor.
 *
 * <p>Owned by the event loop.
 */
final class Scheduler {

    /**
     * The number of batches to process before taking the tree lock. The loop processes any further batches under the lock, where the stream
     * cannot grow.
     */
    private static final int BATCHES_BEFORE_LOCK = 4;

    /**
     * Large reads are served first once in this many acquisitions of the tree lock. Otherwise small reads could use up the work budget
     * every time.
     */
    private static final int LARGE_READ_PERIOD = 4;

    private final ReadGate treeLock;
    private final StreamCursor cursor;
    private final StreamCursor.Listener stream;
    private final ReadyQueue ready;
    private final RequestOrder order;
    private final Handshakes handshakes;
    private final WorkBudget work;
    private final WakeFilter wakeFilter;
    private int lockHolds;

    Scheduler(
            ReadGate treeLock,
            StreamCursor cursor,
            StreamCursor.Listener stream,
            ReadyQueue ready,
            RequestOrder order,
            Handshakes handshakes,
            WorkBudget work,
            WakeFilter wakeFilter) {
        this.treeLock = treeLock;
        this.cursor = cursor;
        this.stream = stream;
        this.ready = ready;
        this.order = order;
        this.handshakes = handshakes;
        this.work = work;
        this.wakeFilter = wakeFilter;
    }

    /**
     * Takes the tree lock at most once, and sends nothing.
     *
     * @param overloaded true if the loop could not finish its work before it last polled its sockets; small reads then get priority
     */
    void run(boolean overloaded) {
        if (!cursor.isBehind()) { // A lagging cursor advances only under the lock, which slows the stream.
            cursor.advance(BATCHES_BEFORE_LOCK, stream);
        }
        while (ready.size() > 0 && !needsTree(ready.peek()) && treeLock.isOpen()) {
            order.advance(ready.take(), false);
        }
        if (!ready.isEmpty() || !cursor.isAtEnd()) {
            work.beginLockHold();
            treeLock.enter();
            try {
                runLocked(overloaded);
            } finally {
                wakeFilter.publish();
                treeLock.leave();
            }
            if (order.finishLongRead()) {
                // The long read may have set watches that the wake filter did not contain yet. So the replica may not
                // have woken this loop for batches that trigger them. That is harmless: the read's connection is
                // in the ready queue, so the next run processes those batches.
                wakeFilter.publish();
            }
        }
    }

    private boolean needsTree(Connection connection) {
        return connection.phase() == Connection.Phase.CONNECTING || order.needsTree(connection);
    }

    private void runLocked(boolean overloaded) {
        cursor.advance(Integer.MAX_VALUE, stream);
        if (!treeLock.isOpen()) { // Check after advancing: the cursor stops early if the server has stopped serving.
            ready.clear();
            return;
        }
        if (++lockHolds % LARGE_READ_PERIOD == 0) {
            serveLargeReaders();
        }
        for (int left = ready.size(); left > 0 && !work.isLockHoldFull(); left--) {
            Connection connection = ready.take();
            if (connection.phase() == Connection.Phase.CONNECTING) {
                handshakes.check(connection);
            } else if ((overloaded || ready.anyWaitsForMemory()) && order.hasLargeReadDue(connection)) {
                ready.addLargeReader(connection);
            } else {
                order.advance(connection, true);
            }
        }
        serveLargeReaders();
    }

    private void serveLargeReaders() {
        while (ready.hasLargeReader() && !work.isLockHoldFull() && !cursor.isBehind()) {
            Connection reader = ready.takeLargeReader();
            reader.credit().setBlocked(false); // It is blocked again if it must still wait.
            order.advance(reader, true);
        }
    }
}
