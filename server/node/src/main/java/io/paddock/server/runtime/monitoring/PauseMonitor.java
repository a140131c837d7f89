package io.paddock.server.runtime.monitoring;

import io.paddock.server.config.PauseConfig;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects pauses of the whole process with a thread that sleeps for a fixed time and measures how late it wakes (operations, section
 * 2.3). The usual cause is garbage collection; another is an overloaded or suspended machine.
 *
 * <p>Only the sleeping thread updates the counters. The thread that assembles the server calls {@link #start} and {@link #stop}.
 */
final class PauseMonitor implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(PauseMonitor.class);

    private final PauseConfig config;
    private final Counters counters;
    private final Thread thread = new Thread(this, "paddock-pause");
    private final LongSupplier collectionMs;
    private long collectionMsBefore;

    /** @param collectionMs supplies the total garbage collection time so far */
    PauseMonitor(PauseConfig config, Counters counters, LongSupplier collectionMs) {
        this.config = config;
        this.counters = counters;
        this.collectionMs = collectionMs;
        thread.setDaemon(true);
    }

    void start() {
        LOG.info(
                "Watching for pauses every {} ms; INFO above {} ms, WARN above {} ms",
                config.sleepMs(),
                config.infoMs(),
                config.warnMs());
        thread.start();
    }

    void stop() {
        thread.interrupt();
    }

    @Override
    public void run() {
        collectionMsBefore = collectionMs.getAsLong();
        try {
            while (true) {
                long startNanos = System.nanoTime();
                TimeUnit.MILLISECONDS.sleep(config.sleepMs());
                long sleptMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                woke(Math.max(0, sleptMs - config.sleepMs()));
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** @param lateMs how much longer than requested the thread slept */
    void woke(long lateMs) {
        long collected = collectionMs.getAsLong();
        counters.record(Metric.JVM_PAUSE_TIME_MS, lateMs);
        if (lateMs > config.warnMs()) {
            LOG.warn("{}", message(lateMs, collected - collectionMsBefore));
        } else if (lateMs > config.infoMs()) {
            LOG.info("{}", message(lateMs, collected - collectionMsBefore));
        }
        collectionMsBefore = collected;
    }

    private static String message(long lateMs, long collectedMs) {
        String cause = collectedMs > 0
                ? "garbage collection took " + collectedMs + " ms of it"
                : "no garbage collection ran: check for CPU load, swapping or a suspended host";
        return "Detected a JVM or host pause of about " + lateMs + " ms; " + cause;
    }

    static long collectionMs() {
        long sum = 0;
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            sum += Math.max(0, collector.getCollectionTime());
        }
        return sum;
    }
}
