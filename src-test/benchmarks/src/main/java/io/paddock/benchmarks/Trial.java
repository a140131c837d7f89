package io.paddock.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;

/** One round of one contender in an {@link Outages} workload. It records the figures of that round. */
record Trial(Contender contender, Options options, Readings readings) {

    /** A part that is timed. */
    @FunctionalInterface
    interface Step {
        void take() throws IOException;
    }

    /** Takes that step on another thread. */
    static CompletableFuture<Void> meanwhile(Step step) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        step.take();
                    } catch (IOException failed) {
                        throw new UncheckedIOException(failed);
                    }
                },
                task -> new Thread(task, "benchmark-step").start());
    }

    void note(String quantity, double value) {
        readings.add(contender, quantity, value);
    }

    void time(String what, Step step) throws IOException {
        long start = System.nanoTime();
        step.take();
        note(what + ", ms", (System.nanoTime() - start) / 1e6);
    }
}
