package io.paddock.client.session;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Passes a task to an I/O thread that may shut down at the same moment. Netty does not always reject such a task. Netty checks its state
 * before it adds the task, and its queue cannot remove a task again. So a loop that terminates between these two steps drops the task.
 */
final class TaskHandoff {

    private TaskHandoff() {}

    /** Returns true if the I/O thread runs the task. Returns false if that thread has shut down, and will never run the task. */
    static boolean tryExecute(ExecutorService ioThread, Runnable task) {
        AtomicBoolean claimed = new AtomicBoolean();
        try {
            ioThread.execute(() -> {
                if (claimed.compareAndSet(false, true)) {
                    task.run();
                }
            });
        } catch (RejectedExecutionException e) {
            return false;
        }
        boolean withdrawn = ioThread.isShutdown() && claimed.compareAndSet(false, true);
        return !withdrawn;
    }
}
