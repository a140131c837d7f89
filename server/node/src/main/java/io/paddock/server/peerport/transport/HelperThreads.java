package io.paddock.server.peerport.transport;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates thread pools for blocking work. A pool has threads only while it has work, and its queue is unbounded. */
public final class HelperThreads {

    private static final int IDLE_THREAD_S = 10;

    private HelperThreads() {}

    public static ThreadPoolExecutor pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_THREAD_S,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory(name, true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Sets the number of threads. With an unbounded queue only the core size matters, but it must never exceed the maximum size. */
    public static void resize(ThreadPoolExecutor pool, int threads) {
        pool.setMaximumPoolSize(Math.max(threads, pool.getMaximumPoolSize()));
        pool.setCorePoolSize(threads);
    }
}
