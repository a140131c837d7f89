package io.paddock.server.journal.story;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A time interval. */
record Span(long fromMs, long toMs) {

    long lengthMs() {
        return Math.max(0, toMs - fromMs);
    }

    boolean touches(Span other) {
        return fromMs <= other.toMs && other.fromMs <= toMs;
    }

    boolean contains(long ms) {
        return fromMs <= ms && ms <= toMs;
    }

    Span until(long ms) {
        return new Span(fromMs, Math.min(toMs, ms));
    }

    /** Returns how much of this span the other spans cover. They may overlap. */
    long coveredMs(List<Span> others) {
        return lengthMs() - without(others).stream().mapToLong(Span::lengthMs).sum();
    }

    /** Returns the parts of this span that the other spans do not cover. Some parts may be empty. */
    List<Span> without(List<Span> others) {
        List<Span> parts = new ArrayList<>();
        long reachedMs = fromMs;
        for (Span other : others.stream()
                .filter(span -> touches(span) && span.lengthMs() > 0)
                .sorted(Comparator.comparingLong(Span::fromMs))
                .toList()) {
            parts.add(new Span(reachedMs, other.fromMs));
            reachedMs = Math.max(reachedMs, other.toMs);
        }
        parts.add(new Span(reachedMs, toMs));
        return parts;
    }
}
