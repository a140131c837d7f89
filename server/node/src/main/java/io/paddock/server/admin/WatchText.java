package io.paddock.server.admin;

import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/** The words {@code wchs}, {@code wchc} and {@code wchp}: who watches what. */
final class WatchText {

    private WatchText() {}

    static String wchs(ServerView.WatchTotals totals) {
        return totals.connections() + " connections watching " + totals.paths() + " paths\nTotal watches:"
                + totals.watches() + "\n";
    }

    static Iterator<String> wchc(Map<Long, ? extends Collection<String>> bySession) {
        return new Listing<Long, String>("", bySession, Listing::session, path -> path, "\n");
    }

    static Iterator<String> wchp(Map<String, ? extends Collection<Long>> byPath) {
        Map<Long, String> spelled = new HashMap<>(); // The same few, millions of times.
        return new Listing<String, Long>(
                "", byPath, path -> path, session -> spelled.computeIfAbsent(session, Listing::session), "\n");
    }
}
