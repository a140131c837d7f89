package io.paddock.server.session;

import io.paddock.server.flow.WorkBudget;
import io.paddock.server.replica.stream.WakeFilter;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.pipeline.ReadGate;
import io.paddock.server.session.pipeline.ReadyQueue;
import io.paddock.server.session.pipeline.RequestOrder;
import io.paddock.server.session.pipeline.StreamCursor;

/**
 * Runs the pending work of a shard. It first does the work that does not need the tree, so a loop with only writes neither waits for the
 * replica nor delays it. Then it takes the tree lock, follows the stream to its end, and serves reads within the {@link WorkBudget}. It
 * finishes a long read after it has released the lock.
 *
 * <p>Owned by the event loop.
 */
final class Scheduler {

    /**
     * The number of batches to process before taking the tree lock. The loop processes any further batches under the lock, where the stream
     * cannot grow.
     */
    private static final int BATCHES_BEFORE_LOCK = 4;

    /** Large reads are served first once in this many lock holds, because small reads could otherwise use up every lock hold. */
    private static final int LARGE_READ_PERIOD = 4;

    private final ReadGate gate;
    private final StreamCursor cursor;
    private final StreamCursor.Listener stream;
    private final ReadyQueue ready;
    private final RequestOrder order;
    private final Handshakes handshakes;
    private final WorkBudget work;
    private final WakeFilter wakeFilter;
    private int lockHolds;

    Scheduler(
            ReadGate gate,
            StreamCursor cursor,
            StreamCursor.Listener stream,
            ReadyQueue ready,
            RequestOrder order,
            Handshakes handshakes,
            WorkBudget work,
            WakeFilter wakeFilter) {
        this.gate = gate;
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
     * @param overloaded the previous burst left work undone, so small reads get priority
     */
    void run(boolean overloaded) {
        if (!cursor.isBehind()) { // A lagging cursor advances only under the lock, which slows the stream.
            cursor.advance(BATCHES_BEFORE_LOCK, stream);
        }
        while (ready.size() > 0 && !needsTree(ready.peek()) && gate.isOpen()) {
            order.advance(ready.take(), false);
        }
        if (!ready.isEmpty() || !cursor.isAtEnd()) {
            work.beginLockHold();
            gate.enter();
            try {
                runLocked(overloaded);
            } finally {
                wakeFilter.publish();
                gate.leave();
            }
            if (order.finishLongRead()) {
                // The replica did not wake this loop for batches that trigger the new watches. The read's connection is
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
        if (!gate.isOpen()) { // Check after advancing the cursor: the end of the term may have cut the stream short.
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
