package io.paddock.server.metrics;

import java.util.IdentityHashMap;
import java.util.function.Supplier;

/**
 * Caches values during one pass over the gauges. Several gauges can take their values from the same supplier, and the cache calls that
 * supplier only once. Owned by the reader that created it.
 */
final class GaugeReadCache {

    private final IdentityHashMap<Supplier<?>, Object> values = new IdentityHashMap<>();

    @SuppressWarnings("unchecked") // Each value was produced by the supplier that is its key.
    <T> T of(Supplier<T> source) {
        return (T) values.computeIfAbsent(source, Supplier::get);
    }
}
