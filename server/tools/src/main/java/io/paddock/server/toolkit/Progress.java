package io.paddock.server.toolkit;

import java.io.PrintStream;
import java.util.Locale;

/**
 * Shows a tool's progress on a terminal, in one line that it overwrites. The line appears after 1 s. Used by one
 * thread.
 */
public final class Progress {

    private static final long INITIAL_DELAY_NANOS = 1_000_000_000L;
    private static final long INTERVAL_NANOS = 250_000_000L;

    private final PrintStream terminal;
    private String label = "";
    private long total;
    private long startNanos;
    private long nextNanos;
    private int shownLength;

    /** Creates an indicator that prints to {@code terminal}, or prints nothing if that is null. */
    public Progress(PrintStream terminal) {
        this.terminal = terminal;
    }

    public void begin(String newLabel, long newTotal) {
        end();
        label = newLabel;
        total = newTotal;
        startNanos = System.nanoTime();
        nextNanos = startNanos + INITIAL_DELAY_NANOS;
    }

    public void at(long done) {
        long now = System.nanoTime();
        if (terminal == null || now - nextNanos < 0 || total <= 0) {
            return;
        }
        nextNanos = now + INTERVAL_NANOS;
        double share = Math.min(1, (double) done / total);
        long leftS = Math.round((now - startNanos) / 1e9 * (1 - share) / Math.max(share, 1e-6));
        String line = String.format(Locale.ROOT, "%s: %.0f %%, %d s left", label, 100 * share, leftS);
        terminal.print("\r" + line + " ".repeat(Math.max(0, shownLength - line.length())));
        terminal.flush();
        shownLength = line.length();
    }

    /** Erases the progress line, so that other output can follow. */
    public void end() {
        if (shownLength > 0) {
            terminal.print("\r" + " ".repeat(shownLength) + "\r");
            terminal.flush();
            shownLength = 0;
        }
    }
}
