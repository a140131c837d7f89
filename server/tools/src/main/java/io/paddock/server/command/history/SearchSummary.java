package io.paddock.server.command.history;

import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.Messages;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds the summary that {@code paddock history} prints after the changes. From the result pages, it collects how far back the logs reach
 * and which transactions may be missing. Used by the main thread.
 */
final class SearchSummary {

    private final Set<Page.Gap> gaps = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private long changes;
    private long unconfirmed;
    private boolean hasUnknownClient;
    private long transactions;
    private Page.Oldest oldest;
    private String next;
    private String order = ", newest first. ";

    void add(Page page) {
        for (Page.Change change : page.changes()) {
            changes++;
            unconfirmed += change.confirmed() ? 0 : 1;
            hasUnknownClient |= change.session() != null && change.client() == null;
        }
        gaps.addAll(page.gaps());
        warnings.addAll(page.warnings());
        transactions += page.transactions();
        oldest = page.oldest();
        next = page.next();
    }

    void addSeries(Page page) {
        List<Page.Change> shown = page.changes();
        hasUnknownClient = shown.stream().anyMatch(series -> series.client() == null);
        order = " in " + page.series() + " series; " + shown.size() + " shown, recursive and long ones first. ";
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

    Object json(Collection<String> journalFailures) {
        record Summary(
                long changes,
                long unconfirmed,
                long transactions,
                Page.Oldest oldest,
                String next,
                Set<Page.Gap> gaps,
                Set<String> warnings,
                Collection<String> unread_journals) {}
        return Map.of(
                "summary",
                new Summary(changes, unconfirmed, transactions, oldest, next, gaps, warnings, journalFailures));
    }

    void print(Terminal terminal, Collection<String> journalFailures) {
        String coverage = oldest != null
                ? "The logs go back to " + ChangeText.time(oldest.time()) + ", zxid " + oldest.zxid() + "."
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
        for (Page.Gap gap : gaps) {
            terminal.warn("The logs lack transactions after " + gap.after()
                    + (gap.before() == null ? "" : " and before " + gap.before()) + ": " + gap.reason()
                    + ". Another server may have them.");
        }
        warnings.forEach(terminal::warn);
    }
}
