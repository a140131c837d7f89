package io.paddock.benchmarks;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/**
 * Sends writes at a fixed rate, without waiting for responses. Latency counts from a write's scheduled time, which
 * avoids coordinated omission.
 */
public final class PacedWrites implements AutoCloseable {

    private static final long LATENCY_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    /** The measurements since the previous call of {@link PacedWrites#take}. */
    public record Result(Histogram latencyNanos, double longestGapMillis, long failed) {
        public double p99Millis() {
            return latencyNanos.getValueAtPercentile(99) / 1e6;
        }
    }

    private final Supplier<CompletableFuture<?>> nextWrite;
    private final long intervalNanos;
    private final Thread thread = new Thread(this::write, "benchmark-paced-writes");
    private volatile boolean closed;

    /** Guarded by this, as all below. */
    private Histogram latencies = new Histogram(LATENCY_NANOS_MAX, 3);

    private long lastNanos = System.nanoTime();
    private long longestGapNanos;
    private long failed;

    /** Calls {@code nextWrite} on a thread of its own. */
    public PacedWrites(Supplier<CompletableFuture<?>> nextWrite, int perSecond) {
        this.nextWrite = nextWrite;
        this.intervalNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        thread.start();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Both ends of it are counted.
    private void write() {
        for (long due = System.nanoTime(); !closed; due += intervalNanos) {
            long wait = due - System.nanoTime();
            if (wait > 0) {
                LockSupport.parkNanos(wait);
            }
            long dueNanos = due;
            nextWrite.get().whenComplete((stat, failure) -> count(dueNanos, failure == null));
        }
    }

    private synchronized void count(long dueNanos, boolean written) {
        long now = System.nanoTime();
        if (!written) {
            failed++;
            return;
        }
        latencies.recordValue(Math.min(now - dueNanos, LATENCY_NANOS_MAX));
        longestGapNanos = Math.max(longestGapNanos, now - lastNanos);
        lastNanos = now;
    }

    public synchronized Result take() {
        Result result = new Result(latencies, longestGapNanos / 1e6, failed);
        latencies = new Histogram(LATENCY_NANOS_MAX, 3);
        longestGapNanos = 0;
        failed = 0;
        return result;
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
