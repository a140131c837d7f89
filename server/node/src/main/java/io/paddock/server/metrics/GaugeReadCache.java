package io.paddock.server.metrics;

import java.util.IdentityHashMap;
import java.util.function.Supplier;

/**
 * Caches values during one read of the gauges, so that a source that several gauges share is queried once. Owned by the
 * reader that created it.
 */
final class GaugeReadCache {

    private final IdentityHashMap<Supplier<?>, Object> answers = new IdentityHashMap<>();

    @SuppressWarnings("unchecked") // Each answer is that of its key.
    <T> T of(Supplier<T> source) {
        return (T) answers.computeIfAbsent(source, Supplier::get);
    }
}
