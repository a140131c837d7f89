package io.paddock.server.metrics;

import java.util.IdentityHashMap;
import java.util.function.Supplier;

/**
 * Caches values during one read of the gauges, so that a source that several gauges share is queried once. Owned by the
 * reader that created it.
 */
final class GaugeReadCache {

    private final IdentityHashMap<Supplier<?>, Object> values = new IdentityHashMap<>();

    @SuppressWarnings("unchecked") // Each value was produced by the supplier that is its key.
    <T> T of(Supplier<T> source) {
        return (T) values.computeIfAbsent(source, Supplier::get);
    }
}
