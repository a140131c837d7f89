package io.paddock.client.compound;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs delayed tasks without the JDK's common pool and its shared timer thread, both of which the application can block. A due task never waits for
 * another task. The threads are daemons, and exit when they are idle.
 *
 * <p>Thread-safe.
 */
public final class Timers {

    private static final int IDLE_S = 2;

    private static final ThreadFactory THREADS = work -> {
        Thread thread = new Thread(work, "paddock-client-timer");
        thread.setDaemon(true);
        return thread;
    };

    private static final Executor WORKERS =
            new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_S, TimeUnit.SECONDS, new SynchronousQueue<>(), THREADS);
    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(1, THREADS);

    static {
        TIMER.setKeepAliveTime(IDLE_S, TimeUnit.SECONDS);
        TIMER.allowCoreThreadTimeOut(true);
        TIMER.setRemoveOnCancelPolicy(true);
    }

    private Timers() {}

    /** Returns the action that cancels the task, unless the task is due already. */
    public static Runnable after(long delayMs, Runnable task) {
        Future<?> timer = TIMER.schedule(() -> WORKERS.execute(task), delayMs, TimeUnit.MILLISECONDS);
        return () -> timer.cancel(false);
    }
}
