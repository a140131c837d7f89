package io.paddock.client.transport;

import io.paddock.common.DaemonThreads;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** An I/O thread that uses only the JDK, without Netty. Its connections are {@link SocketPipe}s. Thread-safe. */
final class LightThread implements IoThread {

    private final ScheduledThreadPoolExecutor executor;
    private final DaemonThreads threads;

    /**
     * The executor's current thread. The executor replaces its thread after an idle period, so any thread that submits a task may write
     * this field. Any thread may read it.
     */
    private volatile Thread thread;

    LightThread(DaemonThreads threads) {
        this.threads = threads;
        executor = new RunOrRejectExecutor(work -> {
            Thread created = threads.named(NAME).newThread(work);
            thread = created;
            return created;
        });
        executor.setKeepAliveTime(ClientLoop.IDLE_S, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public ScheduledExecutorService executor() {
        return executor;
    }

    @Override
    public boolean isCurrent() {
        return Thread.currentThread().equals(thread);
    }

    @Override
    public boolean isEnding() {
        return executor.isShutdown();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    public Pipe pipe(FrameChannel frames, String host, ChannelSetup setup) {
        if (setup != ChannelSetup.PLAIN) {
            throw new IllegalStateException("a light loop supports only plaintext connections");
        }
        return new SocketPipe(executor, frames, threads);
    }

    @Override
    public void end() {
        try {
            executor.execute(executor::shutdown); // Queued, so that earlier tasks can still submit more tasks.
        } catch (RejectedExecutionException e) {
            // The executor has already been shut down.
        }
    }

    /**
     * An executor that either runs a task or rejects it. The JDK's executor silently drops a task if it terminates during {@code execute}.
     * A session needs the rejection in order to fail its requests.
     */
    private static final class RunOrRejectExecutor extends ScheduledThreadPoolExecutor {

        RunOrRejectExecutor(ThreadFactory threads) {
            super(1, threads);
        }

        @Override
        public synchronized void execute(Runnable task) {
            super.execute(task);
        }

        @Override
        public synchronized void shutdown() {
            super.shutdown();
        }
    }
}
