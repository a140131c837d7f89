package io.paddock.server.admin.http;

import java.util.concurrent.TimeUnit;

/** Lets one through per interval. Owned by the thread of the port. */
final class RateLimit {

    private final long intervalNanos;
    private boolean any;
    private long lastNanos;

    RateLimit(long interval, TimeUnit unit) {
        this.intervalNanos = unit.toNanos(interval);
    }

    /** What was let through last came to nothing. */
    void forget() {
        any = false;
    }

    /** @param nowNanos of the monotonic clock */
    boolean allows(long nowNanos) {
        if (any && nowNanos - lastNanos < intervalNanos) {
            return false;
        }
        any = true;
        lastNanos = nowNanos;
        return true;
    }
}
