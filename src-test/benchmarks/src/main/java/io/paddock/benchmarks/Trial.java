package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.LatencyProbeClients;
import io.paddock.benchmarks.load.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.HdrHistogram.Histogram;

/** One run of one contender at one size of a {@link Scale}. It records the run's figures. */
record Trial(Contender contender, Options options, int size, Readings readings) {
    private static final int BYSTANDERS = 5;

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

    BenchedServer startServer() throws IOException {
        return new BenchedServer(contender, options)
                .config("4lw.commands.whitelist", "srvr,ruok,cons,wchs,wchc,wchp")
                .start();
    }

    BenchedEnsemble startEnsemble() throws IOException {
        BenchedEnsemble ensemble = new BenchedEnsemble(contender, options);
        try {
            ensemble.start();
            return ensemble;
        } catch (IOException failed) {
            ensemble.close();
            throw failed;
        }
    }

    void note(String quantity, double value) {
        readings.add(contender, quantity, value, null);
    }

    void time(String what, Step step) throws IOException {
        long start = System.nanoTime();
        step.take();
        note(what + ", ms", (System.nanoTime() - start) / 1e6);
    }

    /** Also notes what other clients of that server, with short sessions, notice of it. */
    void time(String what, BenchedServer server, Step step) throws IOException {
        try (LatencyProbeClients others = LatencyProbeClients.of(Target.plain(server.port()), BYSTANDERS)) {
            AtomicBoolean done = new AtomicBoolean();
            byte[] read = Frames.exists("/", false);
            CompletableFuture<Histogram> waits =
                    CompletableFuture.supplyAsync(() -> others.askUntil(done::get, connection -> read));
            try {
                time(what, step);
            } finally {
                done.set(true);
                note(what + ": longest wait of others, ms", waits.join().getMaxValue() / 1e6);
            }
            readings.add(contender, what + ": sessions of others lost", others.lost(), Aim.atMost(0));
        }
    }

    void noteHeap(BenchedServer server) throws IOException {
        note("live heap, MB", server.liveHeapBytes() / 1e6);
    }
}
