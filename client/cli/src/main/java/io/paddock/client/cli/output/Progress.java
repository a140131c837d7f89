package io.paddock.client.cli.output;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Shows the progress of a task on a terminal, in one line that it overwrites. The line appears when nothing has been printed for 1 s. The
 * shell and all tools use this class. Thread-safe.
 */
public final class Progress {

    private static final long INITIAL_DELAY_NANOS = 1_000_000_000L;
    private static final long INTERVAL_NANOS = 250_000_000L;

    private final Consumer<String> terminal;
    private final LongSupplier clockNanos;

    /** Null between tasks. */
    private String label;

    /** Null unless the task counts znodes. */
    private Supplier<CompletableFuture<Long>> znodeCounter;

    /** Null until the {@link #znodeCounter} is called. */
    private CompletableFuture<Long> total;

    private long done;
    private long startNanos;
    private long nextNanos;
    private int shownLength;

    /** @param terminal prints text at once; null if there is no terminal */
    public Progress(Consumer<String> terminal) {
        this(terminal, System::nanoTime);
    }

    public Progress(Consumer<String> terminal, LongSupplier clockNanos) {
        this.terminal = terminal;
        this.clockNanos = clockNanos;
    }

    /** Begins a task of a known size, in any unit. If the task directly follows another, the line appears without a new delay. */
    public synchronized void begin(String newLabel, long newTotal) {
        start(newLabel);
        total = CompletableFuture.completedFuture(newTotal);
    }

    /**
     * Begins a task that counts znodes.
     *
     * @param counter requests the total. It is called when the line first appears, because ZooKeeper scans its whole tree to count a subtree.
     *     Without a positive total, the line shows only the number of finished znodes.
     */
    public synchronized void beginZnodes(String newLabel, Supplier<CompletableFuture<Long>> counter) {
        start(newLabel);
        znodeCounter = counter;
    }

    private void start(String newLabel) {
        startNanos = clockNanos.getAsLong();
        if (label == null) {
            nextNanos = startNanos + INITIAL_DELAY_NANOS;
        }
        label = newLabel;
        znodeCounter = null;
        total = null;
        done = 0;
    }

    public synchronized void advance(long amount) {
        at(done + amount);
    }

    public synchronized void at(long newDone) {
        done = newDone;
        if (terminal == null || label == null) {
            return;
        }
        long now = clockNanos.getAsLong();
        if (now - nextNanos >= 0) {
            nextNanos = now + INTERVAL_NANOS;
            String line = Printable.of(label) + ": " + figures(now);
            terminal.accept("\r" + line + " ".repeat(Math.max(0, shownLength - line.length())));
            shownLength = line.length();
        }
    }

    /**
     * Updates the line until a task on another thread has ended, and leaves its result to the caller. The client's own threads must not
     * print, because a terminal can block them until the session expires.
     */
    public void until(Future<?> task, LongSupplier doneSoFar) throws InterruptedException {
        while (true) {
            try {
                task.get(INTERVAL_NANOS, TimeUnit.NANOSECONDS);
                return;
            } catch (ExecutionException failed) {
                return;
            } catch (TimeoutException running) {
                at(doneSoFar.getAsLong());
            }
        }
    }

    private String figures(long now) {
        if (total == null) {
            total = znodeCounter.get().exceptionally(unknown -> 0L);
        }
        long all = total.getNow(0L);
        String znodes = znodeCounter == null ? "" : done + " znodes, ";
        double elapsedS = (now - startNanos) / 1e9;
        if (all <= 0 || done <= 0) {
            return String.format(Locale.ROOT, "%s%.0f s", znodes, elapsedS);
        }
        double share = Math.min(1, (double) done / all);
        return String.format(
                Locale.ROOT, "%s%.0f %%, %.0f s left", znodes, 100 * share, elapsedS * (1 - share) / share);
    }

    /** Erases the line, so that other output can follow. The task continues. */
    public synchronized void hide() {
        if (terminal == null || label == null) {
            return;
        }
        nextNanos = clockNanos.getAsLong() + INITIAL_DELAY_NANOS;
        if (shownLength > 0) {
            terminal.accept("\r" + " ".repeat(shownLength) + "\r");
            shownLength = 0;
        }
    }

    /** Erases the line and ends the task, if there is one. */
    public synchronized void end() {
        hide();
        label = null;
    }
}
