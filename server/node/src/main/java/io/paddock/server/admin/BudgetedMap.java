package io.paddock.server.admin;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A large result of a {@link ServerView} query. It counts against a heap budget until the caller has sent the result and has released the
 * budget with {@link #giveBack}. Thread-safe.
 */
public final class BudgetedMap<K, V> extends AbstractMap<K, V> {

    private final Map<K, V> content;
    private final Runnable onRelease;
    private final AtomicBoolean released = new AtomicBoolean();

    public BudgetedMap(Map<K, V> content, Runnable onRelease) {
        this.content = content;
        this.onRelease = onRelease;
    }

    /** Releases the budget of a result. Does nothing if the result is not a {@code BudgetedMap} or has already been released. */
    public static void giveBack(Object result) {
        if (result instanceof BudgetedMap<?, ?> budgeted && !budgeted.released.getAndSet(true)) {
            budgeted.onRelease.run();
        }
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return content.entrySet();
    }
}
