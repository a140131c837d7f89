package io.paddock.server.tls;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/**
 * Schedules the expensive steps of TLS handshakes on a thread pool, when more arrive than can run at once. A handshake may need several
 * steps.
 *
 * <p>If steps ran in arrival order, no handshake of a large burst would finish: each second step would wait behind all first steps until
 * its client timed out. So handshakes in progress go first. Among new handshakes, the queue alternates between the oldest and the newest.
 * No client starves, and when the oldest clients are about to time out, half of the work still goes to clients that have time left.
 *
 * <p>Thread-safe. It holds at most one step per connection.
 */
final class HandshakeQueue {

    private final Executor threads;
    private final Deque<Runnable> inProgress = new ArrayDeque<>();
    private final Deque<Runnable> firstSteps = new ArrayDeque<>();
    private boolean takeOldest;
    private int idleThreads;

    HandshakeQueue(Executor threads, int threadsMax) {
        this.idleThreads = threadsMax;
        this.threads = threads;
    }

    /** Queues a handshake step. {@code hasBegun} is true if an earlier step of the same handshake has run. */
    void add(Runnable step, boolean hasBegun) {
        synchronized (this) {
            (hasBegun ? inProgress : firstSteps).add(step);
            if (idleThreads == 0) {
                return;
            }
            idleThreads--;
        }
        threads.execute(this::runNext);
    }

    /** Removes the step of a closed connection. Does nothing if the step has already started. */
    synchronized void remove(Runnable step) {
        if (!inProgress.remove(step)) {
            firstSteps.remove(step);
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
        if (!inProgress.isEmpty()) {
            return inProgress.remove();
        } else if (firstSteps.isEmpty()) {
            idleThreads++;
            return null;
        }
        takeOldest = !takeOldest;
        return takeOldest ? firstSteps.pollFirst() : firstSteps.pollLast();
    }
}
