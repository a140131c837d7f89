package io.paddock.server.flow;

import java.util.concurrent.atomic.AtomicInteger;

/** An amount of requests or bytes that event loops borrow and return. Thread-safe. */
public final class SharedPool {

    private final AtomicInteger available;

    public SharedPool(int amount) {
        available = new AtomicInteger(amount);
    }

    /** Returns the amount borrowed, which may be less than wanted. */
    public int borrow(int wanted) {
        return available() == 0 ? 0 : Math.min(wanted, available.getAndUpdate(had -> Math.max(0, had - wanted)));
    }

    public void giveBack(int amount) {
        available.addAndGet(amount);
    }

    public int available() {
        return available.get();
    }
}
