package io.paddock.testing;

import io.paddock.server.clientport.ClientPort;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Speeds up the first server start in a process, by loading Netty's classes on a background thread. Loading Netty takes about as long as
 * the rest of the start. Thread-safe.
 */
final class FirstStart {

    private static final Thread LOADING = begin();

    private FirstStart() {}

    private static Thread begin() {
        LoggerFactory.getILoggerFactory(); // SLF4J prints a warning if two threads initialize it at once.
        Thread thread = new Thread(FirstStart::load, "paddock-prepare");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void load() {
        try {
            ClientPort.prepare();
        } catch (LinkageError wrongNetty) {
            // The server's start hits the same error, and reports it.
        }
    }

    /** Runs {@code start}, and then waits until Netty is loaded. */
    static <T> T whileLoadingNetty(Supplier<T> start) {
        T started = start.get();
        try {
            LOADING.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return started;
    }
}
