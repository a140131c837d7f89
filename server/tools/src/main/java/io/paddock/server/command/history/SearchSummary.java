package io.paddock.server.command.history;

import io.paddock.server.admin.history.HistoryClients;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.Messages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds the summary that {@code paddock history} prints after the changes. From the result pages, it collects how far back the logs reach
 * and which transactions may be missing. Used by the main thread.
 */
final class SearchSummary {

    private final Set<Object> gaps = new LinkedHashSet<>();
    private final Set<Object> warnings = new LinkedHashSet<>();
    private long changes;
    private long unconfirmed;
    private boolean hasUnknownClient;
    private long transactions;
    private Object oldest;
    private String next;
    private String order = ", newest first. ";

    void add(Map<String, Object> page) {
        for (Map<String, Object> change : HistoryClients.changesOf(page)) {
            changes++;
            unconfirmed += Boolean.FALSE.equals(change.get("confirmed")) ? 1 : 0;
            hasUnknownClient |= change.get("session") != null && !change.containsKey("client");
        }
        gaps.addAll((List<?>) page.get("gaps"));
        warnings.addAll((List<?>) page.get("warnings"));
        transactions += ((Number) page.get("transactions")).longValue();
        oldest = page.get("oldest");
        next = (String) page.get("next");
    }

    void addSeries(Map<String, Object> page) {
        List<Map<String, Object>> shown = HistoryClients.changesOf(page);
        hasUnknownClient = shown.stream().anyMatch(series -> !series.containsKey("client"));
        order = " in " + page.get("series") + " series; " + shown.size() + " shown, recursive and long ones first. ";
    }

    long changes() {
        return changes;
    }

    /** Returns the position at which the next page begins, or null if there is no further page. */
    String next() {
        return next;
    }

    /** Whether changes may be missing from the range that was searched. */
    boolean isIncomplete() {
        return !gaps.isEmpty() || !warnings.isEmpty();
    }

    Map<String, Object> fields(Collection<String> journalFailures) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("changes", changes);
        fields.put("unconfirmed", unconfirmed);
        fields.put("transactions", transactions);
        fields.put("oldest", oldest);
        fields.put("next", next);
        fields.put("gaps", new ArrayList<>(gaps));
        fields.put("warnings", new ArrayList<>(warnings));
        fields.put("unread_journals", List.copyOf(journalFailures));
        return Map.of("summary", fields);
    }

    void print(Terminal terminal, Collection<String> journalFailures) {
        String coverage = oldest instanceof Map<?, ?> first
                ? "The logs go back to " + ChangeText.time(first.get("time")) + ", zxid " + first.get("zxid") + "."
                : "There is no transaction log.";
        terminal.note(changes + (changes == 1 ? " change" : " changes") + order + coverage);
        if (next != null) {
            terminal.note("There may be older changes. Add --limit all, or --before " + next + ".");
            terminal.note("Among many locks, --skip-routine shortens the list, and --deletes finds a mass delete.");
        } else if (changes == 0) {
            terminal.note("Check the path and the filters. For older changes, read a backup with --dir.");
        }
        if (unconfirmed > 0) {
            terminal.note("These files do not prove that the changes marked as unconfirmed were committed."
                    + " A running server of the ensemble may know.");
        }
        if (hasUnknownClient) {
            Messages.withoutRepeats(journalFailures).forEach(terminal::note);
        }
        for (Object each : gaps) {
            Map<?, ?> gap = (Map<?, ?>) each;
            terminal.warn("The logs lack transactions after " + gap.get("after")
                    + (gap.get("before") == null ? "" : " and before " + gap.get("before")) + ": " + gap.get("reason")
                    + ". Another server may have them.");
        }
        warnings.forEach(warning -> terminal.warn(warning.toString()));
    }
}
