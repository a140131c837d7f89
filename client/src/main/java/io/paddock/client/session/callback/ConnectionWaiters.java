package io.paddock.client.session.callback;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Those who wait for the session to be connected. Owned by the I/O thread. */
public final class ConnectionWaiters {

    private final CallbackQueue callbacks;
    private final List<CallbackFuture<Void>> waiters = new ArrayList<>();

    public ConnectionWaiters(CallbackQueue callbacks) {
        this.callbacks = callbacks;
    }

    public void add(CallbackFuture<Void> waiter) {
        waiters.add(waiter);
    }

    public void connected() {
        waiters.forEach(waiter -> callbacks.add(() -> waiter.complete(null)));
        waiters.clear();
    }

    /**
     * There will be no connection.
     *
     * @param why made for each of them, where callbacks run
     */
    public void ended(Supplier<? extends Exception> why) {
        waiters.forEach(waiter -> callbacks.add(() -> waiter.completeExceptionally(why.get())));
        waiters.clear();
    }
}
