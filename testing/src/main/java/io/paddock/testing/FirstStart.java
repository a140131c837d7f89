package io.paddock.testing;

import io.paddock.server.clientport.ClientPort;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Loads Netty in parallel with the rest of a process's first server start. Both take about the same time. Thread-safe.
 */
final class FirstStart {

    private static final Thread LOADING = begin();

    private FirstStart() {}

    private static Thread begin() {
        LoggerFactory.getILoggerFactory(); // Not by two threads at once: slf4j complains of that.
        Thread thread = new Thread(FirstStart::load, "paddock-prepare");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void load() {
        try {
            ClientPort.prepare();
        } catch (LinkageError wrongNetty) {
            // The start fails in the same way, and explains it.
        }
    }

    /** Runs a start; the loading is over when it returns. */
    static <T> T beside(Supplier<T> start) {
        T started = start.get();
        try {
            LOADING.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return started;
    }
}
