package io.paddock.client.compound;

import io.paddock.common.DaemonThreads;
import java.util.concurrent.Delayed;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs delayed tasks without the JDK's common pool and its shared timer thread, both of which the application can block. A due task never
 * waits for another task. The threads are daemons, and exit when they are idle. If no client is open, idle threads exit immediately.
 *
 * <p>Thread-safe.
 */
public final class Timers {

    private static final long IDLE_MS = 2_000;
    private static final long EXIT_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /**
     * When the last client closes, tasks with more than this delay remaining run immediately. Such a long delay is only a pause before a
     * request. A shorter delay may protect the order of callbacks, so it is never cut short.
     */
    private static final long SHORT_MS = 100;

    private static final DaemonThreads THREADS = new DaemonThreads();
    private static final ThreadFactory FACTORY = work -> newThread(work, "paddock-client-timer");

    private static final ThreadPoolExecutor WORKERS =
            new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.MILLISECONDS, new SynchronousQueue<>(), FACTORY);
    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(1, FACTORY);

    /** The number of open clients. Guarded by the class's monitor. */
    private static int clients;

    static {
        keepIdleThreads(1);
        TIMER.allowCoreThreadTimeOut(true);
        TIMER.setRemoveOnCancelPolicy(true);
    }

    private Timers() {}

    /** Creates a daemon thread that {@link #awaitThreads} waits for. The thread's task must return when the client is closed. */
    public static Thread newThread(Runnable work, String name) {
        return THREADS.add(new Thread(work, name));
    }

    public static synchronized void onClientOpened() {
        if (clients++ == 0) {
            keepIdleThreads(IDLE_MS);
        }
    }

    /**
     * Called when a client has stopped. If it was the last client, the delayed retries run immediately. Each retry finds that its client is
     * closed, and completes its future.
     */
    public static synchronized void onClientEnded() {
        if (--clients == 0) {
            keepIdleThreads(1);
            for (Runnable timer : TIMER.getQueue()) {
                if (((Delayed) timer).getDelay(TimeUnit.MILLISECONDS) > SHORT_MS && TIMER.remove(timer)) {
                    timer.run();
                }
            }
        }
    }

    /** Waits for at most 2 s until the threads have exited. Does not wait while a client is open. */
    public static void awaitThreads() throws InterruptedException {
        long startNanos = System.nanoTime();
        THREADS.awaitExitWhile(() -> isUnused() && System.nanoTime() - startNanos < EXIT_WAIT_NANOS);
    }

    private static synchronized boolean isUnused() {
        return clients == 0;
    }

    private static void keepIdleThreads(long ms) {
        TIMER.setKeepAliveTime(ms, TimeUnit.MILLISECONDS);
        WORKERS.setKeepAliveTime(ms, TimeUnit.MILLISECONDS);
    }

    /** Schedules the task. Returns an action that cancels the task, unless the task is already due. */
    public static Runnable after(long delayMs, Runnable task) {
        Future<?> timer = TIMER.schedule(() -> WORKERS.execute(task), delayMs, TimeUnit.MILLISECONDS);
        return () -> timer.cancel(false);
    }
}
