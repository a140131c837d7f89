package io.paddock.server.tls;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/**
 * Schedules TLS handshake steps when more arrive than can run at once.
 *
 * <p>In arrival order, no handshake of a large burst would finish: each second step would wait behind all first steps
 * until its client timed out. So handshakes in progress go first. Among new handshakes, the queue alternates between
 * the oldest and the newest. No client starves, and when the oldest clients are about to time out, half of the work
 * still goes to clients that have time left.
 *
 * <p>Thread-safe. It holds at most one step per connection.
 */
final class HandshakeQueue {

    private final Executor threads;
    private final Deque<Runnable> begun = new ArrayDeque<>();
    private final Deque<Runnable> fresh = new ArrayDeque<>();
    private boolean oldestsTurn;
    private int idleThreads;

    HandshakeQueue(Executor threads, int threadsMax) {
        this.idleThreads = threadsMax;
        this.threads = threads;
    }

    /** Queues a handshake step. {@code hasBegun} is true if an earlier step of the same handshake has run. */
    void add(Runnable step, boolean hasBegun) {
        synchronized (this) {
            (hasBegun ? begun : fresh).add(step);
            if (idleThreads == 0) {
                return;
            }
            idleThreads--;
        }
        threads.execute(this::runNext);
    }

    /** Removes the step of a closed connection. Does nothing if the step has already started. */
    synchronized void remove(Runnable step) {
        if (!begun.remove(step)) {
            fresh.remove(step);
        }
    }

    private void runNext() {
        Runnable step = next();
        if (step != null) {
            try {
                step.run();
            } finally {
                threads.execute(this::runNext);
            }
        }
    }

    /** Returns the next step. If there is none, returns null and counts the calling thread as idle. */
    private synchronized Runnable next() {
        if (!begun.isEmpty()) {
            return begun.remove();
        } else if (fresh.isEmpty()) {
            idleThreads++;
            return null;
        }
        oldestsTurn = !oldestsTurn;
        return oldestsTurn ? fresh.pollFirst() : fresh.pollLast();
    }
}
