package io.paddock.server.runtime.monitoring;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Detects stalled threads without waiting for them. Once a second, a timer sends the threads a ping, which is a trivial task. So even the
 * first health check can report how long a stall has lasted. Thread-safe.
 */
final class Heartbeat {

    private final Supplier<Future<?>> ping;
    private final LongSupplier clockMs;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("paddock-heartbeat", true));

    // Guarded by this.
    private Future<?> last;
    private long sentMs;

    Heartbeat(Supplier<Future<?>> ping, LongSupplier clockMs) {
        this.ping = ping;
        this.clockMs = clockMs;
    }

    void start() {
        var _ = timer.scheduleWithFixedDelay(this::sendPing, 1, 1, SECONDS);
    }

    void stop() {
        timer.shutdown();
    }

    /** Sends a ping, unless the previous ping is still pending. */
    private synchronized void sendPing() {
        long nowMs = clockMs.getAsLong();
        if (!isWaiting()) {
            last = ping.get();
            sentMs = nowMs;
        }
    }

    /** Returns how long the last ping has been pending, or 0 if it has completed. */
    synchronized long stalledSeconds() {
        return isWaiting() ? MILLISECONDS.toSeconds(clockMs.getAsLong() - sentMs) : 0;
    }

    private boolean isWaiting() {
        return last != null && !last.isDone();
    }
}
