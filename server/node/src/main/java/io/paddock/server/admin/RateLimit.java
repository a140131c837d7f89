package io.paddock.server.admin;

import java.util.concurrent.TimeUnit;

/** Allows one request per interval. Owned by the event loop that handles the requests. */
public final class RateLimit {

    private final long intervalNanos;
    private boolean hasRecentRequest;
    private long lastNanos;

    public RateLimit(long interval, TimeUnit unit) {
        this.intervalNanos = unit.toNanos(interval);
    }

    /** Allows the next request at once. Called if the last allowed request had no effect. */
    public void forget() {
        hasRecentRequest = false;
    }

    /** Returns true if a request is allowed now, and if so starts a new interval. The time is from the monotonic clock. */
    public boolean allows(long nowNanos) {
        if (hasRecentRequest && nowNanos - lastNanos < intervalNanos) {
            return false;
        }
        hasRecentRequest = true;
        lastNanos = nowNanos;
        return true;
    }
}
