package io.paddock.server.admin;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A result of {@link ServerView} that counts against a heap budget until the caller has sent and released it. Any
 * thread.
 */
public final class BudgetedMap<K, V> extends AbstractMap<K, V> {

    private final Map<K, V> content;
    private final Runnable onGivenBack;
    private final AtomicBoolean givenBack = new AtomicBoolean();

    public BudgetedMap(Map<K, V> content, Runnable onGivenBack) {
        this.content = content;
        this.onGivenBack = onGivenBack;
    }

    /** Does nothing for an answer that is not lent, and nothing the second time. */
    public static void giveBack(Object answer) {
        if (answer instanceof BudgetedMap<?, ?> lent && !lent.givenBack.getAndSet(true)) {
            lent.onGivenBack.run();
        }
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return content.entrySet();
    }
}
