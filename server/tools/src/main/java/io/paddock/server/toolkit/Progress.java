package io.paddock.server.toolkit;

import java.io.PrintStream;
import java.util.Locale;

/**
 * Shows a tool's progress on a terminal, in one line that it overwrites. The line appears after 1 s. Used by one
 * thread.
 */
public final class Progress {

    private static final long FIRST_NANOS = 1_000_000_000L;
    private static final long NEXT_NANOS = 250_000_000L;

    private final PrintStream terminal;
    private String what = "";
    private long total;
    private long startNanos;
    private long nextNanos;
    private int shown;

    /** @param terminal null if nobody looks */
    public Progress(PrintStream terminal) {
        this.terminal = terminal;
    }

    public void begin(String newWhat, long newTotal) {
        end();
        what = newWhat;
        total = newTotal;
        startNanos = System.nanoTime();
        nextNanos = startNanos + FIRST_NANOS;
    }

    public void at(long done) {
        long now = System.nanoTime();
        if (terminal == null || now - nextNanos < 0 || total <= 0) {
            return;
        }
        nextNanos = now + NEXT_NANOS;
        double share = Math.min(1, (double) done / total);
        long leftS = Math.round((now - startNanos) / 1e9 * (1 - share) / Math.max(share, 1e-6));
        String line = String.format(Locale.ROOT, "%s: %.0f %%, %d s left", what, 100 * share, leftS);
        terminal.print("\r" + line + " ".repeat(Math.max(0, shown - line.length())));
        terminal.flush();
        shown = line.length();
    }

    /** Leaves an empty line for what comes next. */
    public void end() {
        if (shown > 0) {
            terminal.print("\r" + " ".repeat(shown) + "\r");
            terminal.flush();
            shown = 0;
        }
    }
}
