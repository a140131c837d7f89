package io.paddock.client.session;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Passes a task to an I/O thread that may shut down at the same moment. A rejection alone does not show that case. Netty checks its state
 * before it adds the task, and its queue cannot remove a task again. So a loop that terminates between these two steps drops the task.
 */
final class TaskHandoff {

    private TaskHandoff() {}

    /**
     * Runs exactly one of the two tasks, once.
     *
     * @param task runs on the I/O thread, and only before that thread has shut down
     * @param afterShutdown runs otherwise, on the calling thread or on the I/O thread
     */
    static void execute(ExecutorService ioThread, Runnable task, Runnable afterShutdown) {
        AtomicBoolean started = new AtomicBoolean();
        Runnable once = () -> {
            if (started.compareAndSet(false, true)) {
                (ioThread.isShutdown() ? afterShutdown : task).run();
            }
        };
        try {
            ioThread.execute(once);
        } catch (RejectedExecutionException e) {
            afterShutdown.run();
            return;
        }
        if (ioThread.isShutdown()) {
            once.run();
        }
    }
}
