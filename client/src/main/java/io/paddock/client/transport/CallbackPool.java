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
 * Runs the callbacks of all clients that share a {@link ClientLoop}. The pool starts with a few threads and grows while tasks are waiting,
 * so a blocking callback does not delay other clients for long. Each client submits only one task at a time, which bounds the number of
 * threads.
 *
 * <p>Thread-safe.
 */
final class CallbackPool implements Executor {

    /** If a task has waited this long to start, the pool doubles its number of threads. */
    private static final long GROW_AFTER_MS = 20;

    private final int threadsMin;
    private final ScheduledExecutorService timer;
    private final ThreadPoolExecutor pool;
    private final AtomicLong submitted = new AtomicLong();
    private final AtomicLong started = new AtomicLong();
    private final AtomicLong finished = new AtomicLong();
    private final AtomicBoolean checkScheduled = new AtomicBoolean();
    private volatile boolean timerStopped;

    CallbackPool(ThreadFactory threads, int threadsMin, ScheduledExecutorService timer) {
        this.threadsMin = threadsMin;
        this.timer = timer;
        pool = new ThreadPoolExecutor(
                threadsMin, threadsMin, ClientLoop.IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
        pool.allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Runnable task) {
        submitted.incrementAndGet();
        pool.execute(() -> {
            started.incrementAndGet();
            try {
                task.run();
            } finally {
                finished.incrementAndGet();
            }
        });
        scheduleCheckIfBusy();
    }

    private long unfinished() {
        long finishedBefore = finished.get();
        return submitted.get() - finishedBefore;
    }

    /**
     * Called when the timer stops, while the clients still have their final callbacks to run. From then on, each task gets a thread
     * immediately, and idle threads exit immediately.
     */
    void onTimerEnds() {
        timerStopped = true;
        pool.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
        scheduleCheckIfBusy();
    }

    /** Returns the current maximum number of threads. */
    int threadsMax() {
        return pool.getMaximumPoolSize();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The scheduled check does not fail.
    private void scheduleCheckIfBusy() {
        if (unfinished() <= threadsMin && threadsMax() == threadsMin) {
            return;
        }
        if (timerStopped) {
            resize(unfinished());
        } else if (checkScheduled.compareAndSet(false, true)) {
            long submittedSoFar = submitted.get();
            try {
                timer.schedule(() -> checkBacklog(submittedSoFar), GROW_AFTER_MS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException closed) {
                onTimerEnds();
            }
        }
    }

    private void checkBacklog(long submittedEarlier) {
        long threads = threadsMax();
        resize(Math.min(unfinished(), started.get() < submittedEarlier ? 2 * threads : threads));
        checkScheduled.set(false);
        scheduleCheckIfBusy();
    }

    /** Sets the number of threads. Excess threads exit when their current tasks have finished. */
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
            // Shrink the pool to the threads that exist. Otherwise each later task would try to start a thread, and
            // would fail instead of waiting.
            pool.setCorePoolSize(Math.max(threadsMin, pool.getPoolSize()));
            pool.setMaximumPoolSize(pool.getCorePoolSize());
        }
    }
}
