package io.paddock.server.tls;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/**
 * The order in which steps of handshakes are calculated when more come than can be done at once.
 *
 * <p>In the order of arrival a crowd is never served: each second step waits behind the first steps of all, until its client has given up.
 * So a handshake that has begun goes first. Of the others the oldest and the newest take turns: nobody waits for ever, and when the
 * oldest are about to give up, half of the work still goes to clients that have time.
 *
 * <p>Any thread; guarded by itself. It holds at most one step for each connection.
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

    /** A step of a handshake, for which one has been calculated before or not. */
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

    /** Its connection has ended. Nothing happens if it was taken already. */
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

    /** Null if there is none: then the thread that asks is idle. */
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
