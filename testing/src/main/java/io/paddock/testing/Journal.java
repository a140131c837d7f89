package io.paddock.testing;

import java.util.ArrayDeque;

/** Records the latest actions of a server and its test, to help diagnose a failure. Thread-safe. */
final class Journal {

    private static final int LINES_MAX = 200;

    private final long startNanos = System.nanoTime();
    private final ArrayDeque<String> lines = new ArrayDeque<>();
    private long forgotten;

    /** @param who of whom the line tells: a client, the test, the server */
    void add(String who, String what) {
        long micros = (System.nanoTime() - startNanos) / 1_000;
        String line = String.format("%7d.%03d ms  %s %s", micros / 1_000, micros % 1_000, who, what);
        synchronized (lines) {
            lines.add(line);
            if (lines.size() > LINES_MAX) {
                lines.remove();
                forgotten++;
            }
        }
    }

    String text() {
        synchronized (lines) {
            String beginning = forgotten == 0 ? "" : "(" + forgotten + " earlier lines omitted)\n";
            return beginning + String.join("\n", lines);
        }
    }
}
