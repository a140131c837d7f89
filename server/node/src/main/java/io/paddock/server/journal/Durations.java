package io.paddock.server.journal;

import java.util.Locale;

/** Formats durations for messages. */
public final class Durations {

    private Durations() {}

    public static String text(long ms) {
        if (ms < 1_000) {
            return ms + " ms";
        }
        return ms < 600_000 ? String.format(Locale.ROOT, "%.1f s", ms / 1e3) : ms / 60_000 + " min";
    }
}
