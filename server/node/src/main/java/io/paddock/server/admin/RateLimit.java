package io.paddock.server.admin;

import java.util.concurrent.TimeUnit;

/** Allows one request per interval. Owned by the thread of the port. */
public final class RateLimit {

    private final long intervalNanos;
    private boolean any;
    private long lastNanos;

    public RateLimit(long interval, TimeUnit unit) {
        this.intervalNanos = unit.toNanos(interval);
    }

    /** What was let through last came to nothing. */
    public void forget() {
        any = false;
    }

    /** Takes the time of the monotonic clock. */
    public boolean allows(long nowNanos) {
        if (any && nowNanos - lastNanos < intervalNanos) {
            return false;
        }
        any = true;
        lastNanos = nowNanos;
        return true;
    }
}
