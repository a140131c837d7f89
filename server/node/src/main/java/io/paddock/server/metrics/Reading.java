package io.paddock.server.metrics;

import java.util.IdentityHashMap;
import java.util.function.Supplier;

/** One look at the gauges: a source that several of them share is asked once. Belongs to the reader that made it. */
final class Reading {

    private final IdentityHashMap<Supplier<?>, Object> answers = new IdentityHashMap<>();

    @SuppressWarnings("unchecked") // Each answer is that of its key.
    <T> T of(Supplier<T> source) {
        return (T) answers.computeIfAbsent(source, Supplier::get);
    }
}
