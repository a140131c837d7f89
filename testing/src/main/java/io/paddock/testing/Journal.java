package io.paddock.testing;

import java.util.ArrayDeque;

/** Records the latest actions of a server and its test, to help diagnose a failure. Thread-safe. */
final class Journal {

    private static final int LINES_MAX = 200;

    private final long startNanos = System.nanoTime();
    private final ArrayDeque<String> lines = new ArrayDeque<>();
    private long omitted;

    /** @param actor the party that acted: a client, the test or the server */
    void add(String actor, String action) {
        long micros = (System.nanoTime() - startNanos) / 1_000;
        String line = String.format("%7d.%03d ms  %s %s", micros / 1_000, micros % 1_000, actor, action);
        synchronized (lines) {
            lines.add(line);
            if (lines.size() > LINES_MAX) {
                lines.remove();
                omitted++;
            }
        }
    }

    String text() {
        synchronized (lines) {
            String beginning = omitted == 0 ? "" : "(" + omitted + " earlier lines omitted)\n";
            return beginning + String.join("\n", lines);
        }
    }
}
