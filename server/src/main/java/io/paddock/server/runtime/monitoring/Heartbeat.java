package io.paddock.server.runtime.monitoring;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Detects stalled threads without waiting for them. Each check sends a ping, unless the last ping is unanswered. Any thread. */
final class Heartbeat {

    private final Supplier<Future<?>> ping;

    // Guarded by this.
    private Future<?> last;
    private long sentNanos;

    Heartbeat(Supplier<Future<?>> ping) {
        this.ping = ping;
    }

    /** Returns how long the last ping has been unanswered, or 0. */
    synchronized long stalledSeconds(long nowNanos) {
        if (last == null || last.isDone()) {
            last = ping.get();
            sentNanos = nowNanos;
        }
        return TimeUnit.NANOSECONDS.toSeconds(nowNanos - sentNanos);
    }
}
