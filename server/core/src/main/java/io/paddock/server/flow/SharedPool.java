package io.paddock.server.flow;

import java.util.concurrent.atomic.AtomicInteger;

/** A shared quota, counted in requests or in bytes. Event loops borrow from the quota, and return what they no longer need. Thread-safe. */
public final class SharedPool {

    private final AtomicInteger available;

    public SharedPool(int amount) {
        available = new AtomicInteger(amount);
    }

    /** Returns the amount borrowed, which may be less than wanted. */
    public int borrow(int wanted) {
        return available() == 0
                ? 0
                : Math.min(wanted, available.getAndUpdate(current -> Math.max(0, current - wanted)));
    }

    public void giveBack(int amount) {
        available.addAndGet(amount);
    }

    public int available() {
        return available.get();
    }
}
