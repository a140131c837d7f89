package io.paddock.server.command.member;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Aborts a command when a timer expires, a signal arrives or a process exits. It does so by interrupting the thread that created this
 * object. Thread-safe.
 */
final class Abort {

    private final Thread owner = Thread.currentThread();
    private String reason;
    private boolean disabled;

    synchronized void now(String message) {
        if (!disabled) {
            reason = message;
            owner.interrupt();
        }
    }

    void on(CompletableFuture<?> event, String message) {
        var _ = event.thenRun(() -> now(message));
    }

    void after(long seconds, String message) {
        on(new CompletableFuture<Void>().completeOnTimeout(null, seconds, TimeUnit.SECONDS), message);
    }

    /** Clears the owner's interrupt flag and ignores later aborts. Returns the reason for an earlier abort, or null. */
    synchronized String end() {
        disabled = true;
        Thread.interrupted();
        return reason;
    }
}
