package io.paddock.client.transport;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs the callbacks of all clients of a loop. The pool has a few threads and grows while tasks wait, so a blocking
 * callback does not delay other clients for long. Each client has one task at a time, which bounds the number of
 * threads.
 *
 * <p>Thread-safe.
 */
final class CallbackPool implements Executor {

    /** A task that has waited so long doubles the threads. */
    private static final long PATIENCE_MS = 20;

    private final int threadsMin;
    private final ScheduledExecutorService timer;
    private final ThreadPoolExecutor pool;
    private final AtomicLong given = new AtomicLong();
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong ended = new AtomicLong();
    private final AtomicBoolean watched = new AtomicBoolean();
    private volatile boolean timerEnds;

    CallbackPool(ThreadFactory threads, int threadsMin, ScheduledExecutorService timer) {
        this.threadsMin = threadsMin;
        this.timer = timer;
        pool = new ThreadPoolExecutor(
                threadsMin, threadsMin, ClientLoop.IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
        pool.allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Runnable task) {
        given.incrementAndGet();
        pool.execute(() -> {
            begun.incrementAndGet();
            try {
                task.run();
            } finally {
                ended.incrementAndGet();
            }
        });
        watchIfBusy();
    }

    private long unended() {
        long endedFirst = ended.get();
        return given.get() - endedFirst;
    }

    /** The timer looks no more, and the clients have last things to tell: each task gets a thread at once, and no thread stays idle. */
    void onTimerEnds() {
        timerEnds = true;
        pool.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
        watchIfBusy();
    }

    /** How many there may be now. */
    int threadsMax() {
        return pool.getMaximumPoolSize();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // It does not fail.
    private void watchIfBusy() {
        if (unended() <= threadsMin && threadsMax() == threadsMin) {
            return;
        }
        if (timerEnds) {
            resize(unended());
        } else if (watched.compareAndSet(false, true)) {
            long givenSoFar = given.get();
            try {
                timer.schedule(() -> look(givenSoFar), PATIENCE_MS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException closed) {
                onTimerEnds();
            }
        }
    }

    private void look(long givenThen) {
        long threads = threadsMax();
        resize(Math.min(unended(), begun.get() < givenThen ? 2 * threads : threads));
        watched.set(false);
        watchIfBusy();
    }

    /** Threads beyond that number end when their tasks have. */
    private synchronized void resize(long wanted) {
        int threads = (int) Math.max(threadsMin, wanted);
        if (threads < threadsMax()) {
            pool.setCorePoolSize(threads);
            pool.setMaximumPoolSize(threads);
            return;
        }
        pool.setMaximumPoolSize(threads);
        try {
            pool.setCorePoolSize(threads);
        } catch (OutOfMemoryError noMoreThreads) {
            // Else each later task would try to start one, and fail instead of waiting.
            pool.setCorePoolSize(Math.max(threadsMin, pool.getPoolSize()));
            pool.setMaximumPoolSize(pool.getCorePoolSize());
        }
    }
}
