package io.paddock.server.command.member;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Interrupts the thread that has created it, for a timer, a signal or the exit of a process. Thread-safe. */
final class Abort {

    private final Thread owner = Thread.currentThread();
    private String reason;
    private boolean ended;

    synchronized void now(String why) {
        if (!ended) {
            reason = why;
            owner.interrupt();
        }
    }

    void on(CompletableFuture<?> event, String why) {
        var unused = event.thenRun(() -> now(why));
    }

    void after(long seconds, String why) {
        on(new CompletableFuture<Void>().completeOnTimeout(null, seconds, TimeUnit.SECONDS), why);
    }

    /** Clears the owner's interrupt, and ignores later aborts. Returns the reason of an earlier abort, or null. */
    synchronized String end() {
        ended = true;
        Thread.interrupted();
        return reason;
    }
}
