package io.paddock.server.runtime.threads;

import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.SetData;
import io.paddock.server.replica.ReplicaDriver;
import io.paddock.server.replica.ReplicaInput;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.stream.ClientWrite;
import io.paddock.server.txn.WriteRequest;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Processes a single write on an idle standalone server without waking the replica thread (decision 0044). The client's event loop runs the
 * {@link ReplicaDriver} step that prepares the write, and the log thread runs the step that applies it.
 *
 * <p>Before the replica thread sleeps, it releases a permit. Another thread may take the permit for one step, and never waits for it. So only one
 * thread at a time uses the replica, and no thread holds the permit during an fsync. Any thread may call {@link #tryRun}.
 */
final class InlineSteps {

    interface Host {
        /** Runs one step on the calling thread. */
        void step(Supplier<ReplicaInput> inputs, long nowNanos);

        long nanos();

        boolean hasQueuedInputs();

        /** Makes the replica thread run a step. */
        void wake();
    }

    /** A longer write could delay the other clients of its event loop. */
    static final int FRAME_BYTES_MAX = 4096;

    private final ReplicaDriver driver;
    private final TreeReadWriteLock treeLock;
    private final Host host;

    /** Has a permit only while no thread uses the replica. */
    private final Semaphore available = new Semaphore(0);

    // The permit guards these fields.
    private final Queue<ReplicaInput> input = new ArrayDeque<>(1);
    private Thread borrower;
    private Throwable failure;

    InlineSteps(ReplicaDriver driver, TreeReadWriteLock treeLock, Host host) {
        this.driver = driver;
        this.treeLock = treeLock;
        this.host = host;
    }

    /** Called by the replica thread before it sleeps. */
    void lend() {
        available.release();
    }

    /** Called by the replica thread when it wakes. Rethrows the failure of a step that another thread has run. */
    void reclaim() {
        available.acquireUninterruptibly();
        if (failure instanceof Error error) {
            throw error;
        } else if (failure instanceof RuntimeException exception) {
            throw exception;
        }
    }

    boolean isBorrowedByCaller() {
        return Thread.currentThread().equals(borrower);
    }

    /** Returns false if the caller must queue the input instead. Must not be called under the tree lock. */
    boolean tryRun(ReplicaInput next) {
        boolean commits = next instanceof ReplicaInput.LogSynced;
        if (!(commits || isOneSmallWrite(next)) || !available.tryAcquire()) {
            return false;
        }
        try {
            long nowNanos = host.nanos(); // Read with the permit, so that the time of the steps never decreases.
            if (failure != null || !isIdle(commits ? 1 : 0, nowNanos)) {
                return false;
            }
            run(next, nowNanos);
            return true;
        } finally {
            available.release();
        }
    }

    /** An input must not overtake queued ones. A tick or a deferred apply can take long, so only the replica thread runs them. */
    private boolean isIdle(int outstanding, long nowNanos) {
        return !host.hasQueuedInputs()
                && driver.replica().outstanding() == outstanding
                && !driver.replica().hasNews()
                && TimeUnit.NANOSECONDS.toMillis(nowNanos) < driver.nextTickMs();
    }

    private void run(ReplicaInput next, long nowNanos) {
        borrower = Thread.currentThread();
        try {
            input.add(next);
            host.step(input::poll, nowNanos);
        } catch (RuntimeException | Error cause) {
            failure = cause;
        } finally {
            // A deferred apply leaves the turnstile locked, and only this thread can unlock it.
            treeLock.releaseTurnstile();
            borrower = null;
        }
        if (failure != null || driver.replica().hasNews() || driver.isStopped()) {
            host.wake();
        }
    }

    private static boolean isOneSmallWrite(ReplicaInput next) {
        return next instanceof ReplicaInput.Requests batch
                && batch.submissions().size() == 1
                && batch.submissions().get(0) instanceof Submission.Write write
                && isSmall(write.request());
    }

    /** Other writes, such as the end of a session, can change any number of znodes. */
    private static boolean isSmall(WriteRequest write) {
        return (write.body() instanceof SetData || write.body() instanceof Create || write.body() instanceof Delete)
                && write.origin() instanceof ClientWrite origin
                && origin.frameBytes() <= FRAME_BYTES_MAX;
    }
}
