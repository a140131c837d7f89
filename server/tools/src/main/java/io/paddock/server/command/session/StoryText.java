package io.paddock.server.command.session;

import io.paddock.server.command.terminal.Table;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.journal.Durations;
import io.paddock.server.journal.Ephemerals;
import io.paddock.server.journal.SessionId;
import io.paddock.server.journal.story.Story;
import io.paddock.server.journal.story.Verdict;
import io.paddock.server.remote.Messages;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Prints a session's history (a {@link Story}) as text. The verdict, which explains why the session expired, comes after the events, so
 * that it does not scroll off the screen.
 */
record StoryText(Terminal terminal, ZoneId zone) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSXXX", Locale.ROOT);
    private static final int COLUMNS = 100;

    void print(Story story) {
        terminal.println("Session " + SessionId.text(story.session()) + " " + state(story));
        if (story.address() != null) {
            terminal.println("Client:      " + story.address() + ", timeout " + Durations.text(story.timeoutMs()));
            terminal.println(
                    "Identities:  " + (story.identities().isEmpty() ? "none" : String.join(", ", story.identities())));
        }
        printEphemerals(story.ephemerals(), story.state() == Story.State.OPEN);
        if (!story.events().isEmpty()) {
            terminal.println();
            Table table = new Table("TIME", "SERVER", "EVENT");
            story.events().forEach(line -> table.add(time(line.timeMs()), line.server(), line.text()));
            table.print(terminal);
        }
        if (story.verdict() != null) {
            printVerdict(story.verdict());
        }
        if (!story.notes().isEmpty()) {
            terminal.println();
            Messages.withoutRepeats(story.notes()).forEach(note -> printWrapped("Note: ", note));
        }
    }

    private static String state(Story story) {
        return switch (story.state()) {
            case OPEN -> "is open.";
            case CLOSED -> "was closed by its client.";
            case EXPIRED -> "expired.";
            case CLOSED_BY_OPERATOR -> "was closed by an operator.";
            case UNKNOWN ->
                story.events().isEmpty()
                        ? "is not open, and no journal knows it."
                        : "is not open, and no journal has its end.";
        };
    }

    private void printEphemerals(Ephemerals ephemerals, boolean exist) {
        if (ephemerals.count() > 0) {
            terminal.println("Ephemerals:  " + ephemerals.count() + (exist ? "" : ", deleted with the session"));
            ephemerals.paths().forEach(path -> terminal.println("  " + path));
        }
        if (ephemerals.count() > ephemerals.paths().size()) {
            terminal.println("  and " + (ephemerals.count() - ephemerals.paths().size()) + " more");
        }
    }

    private void printVerdict(Verdict verdict) {
        terminal.println();
        printWrapped("Verdict: ", verdict.summary());
        if (verdict.lastPacket() != null) {
            terminal.println("Last packet: " + time(verdict.lastPacket().timeMs()) + " at "
                    + verdict.lastPacket().server());
        }
        verdict.evidence().forEach(fact -> printWrapped("- ", fact));
    }

    private void printWrapped(String label, String text) {
        StringBuilder line = new StringBuilder(label);
        for (String word : text.split(" ", -1)) {
            if (line.length() > label.length() && line.length() + word.length() > COLUMNS) {
                terminal.println(line.toString().stripTrailing());
                line = new StringBuilder(" ".repeat(label.length()));
            }
            line.append(word).append(' ');
        }
        terminal.println(line.toString().stripTrailing());
    }

    private String time(long ms) {
        return TIME.format(Instant.ofEpochMilli(ms).atZone(zone));
    }
}
