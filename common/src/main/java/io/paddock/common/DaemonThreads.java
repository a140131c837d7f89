package io.paddock.common;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Creates and tracks a group of daemon threads, so that a component can wait until all its threads have exited. Thread-safe. */
public final class DaemonThreads {

    private static final long CHECK_MS = 10;

    private final Set<Thread> threads = Collections.newSetFromMap(new WeakHashMap<>());

    /** Returns a factory that appends a number to the name. */
    public ThreadFactory named(String name) {
        AtomicInteger created = new AtomicInteger();
        return work -> add(new Thread(work, name + "-" + created.incrementAndGet()));
    }

    /** Adds a thread that has not started yet, and returns it. */
    public synchronized Thread add(Thread thread) {
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    /** Waits until all threads have exited or the condition becomes false. Returns at once if the caller is one of the threads. */
    public void awaitExitWhile(BooleanSupplier condition) throws InterruptedException {
        for (Thread next = nextToAwait(); next != null && condition.getAsBoolean(); next = nextToAwait()) {
            next.join(CHECK_MS);
        }
    }

    private synchronized Thread nextToAwait() {
        if (threads.contains(Thread.currentThread())) {
            return null;
        }
        // Check twice: during the first pass, a thread may start another thread and then exit. No further thread can be
        // added meanwhile, because this method holds the lock.
        for (int pass = 0; pass < 2; pass++) {
            for (Thread thread : threads) {
                if (thread.isAlive()) {
                    return thread;
                }
            }
        }
        return null;
    }
}
