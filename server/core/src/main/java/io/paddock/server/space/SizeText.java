package io.paddock.server.space;

import java.util.Locale;

/** Formats sizes as human-readable text. A KB is 1,024 bytes, as in the heap settings. */
public final class SizeText {

    private static final String[] UNITS = {"KB", "MB", "GB", "TB", "PB", "EB"};

    private SizeText() {}

    /** For example {@code 24.9 MB} or {@code 1000 MB}. */
    public static String of(long bytes) {
        if (bytes < 1024) {
            return bytes + " bytes";
        }
        double value = bytes / 1024.0;
        int unit = 0;
        for (; value >= 1024; unit++) {
            value /= 1024;
        }
        return String.format(Locale.ROOT, value < 100 ? "%.1f %s" : "%.0f %s", value, UNITS[unit]);
    }

    /** For example {@code 20.0 MB of 25.0 MB (80%)}. The percentage is rounded down. */
    public static String usage(long usedBytes, long limitBytes) {
        return of(usedBytes) + " of " + of(limitBytes) + " (" + (long) (100.0 * usedBytes / limitBytes) + "%)";
    }
}
