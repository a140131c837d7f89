package io.paddock.server.command.history;

import io.paddock.server.command.terminal.Terminal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints the text output of {@code paddock history}: one line for each transaction, followed by the znodes that it changed. Used by the
 * main thread.
 */
final class ChangeText {

    /** A format that {@code --since} also accepts. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX").withZone(ZoneId.systemDefault());

    private static final int LINES_MAX = 40;
    private static final int LINE_CHARS_MAX = 2_000;
    private static final List<String> OPEN_ACL = List.of("world:anyone:cdrwa");

    private final Terminal terminal;
    private String lastZxid;

    ChangeText(Terminal terminal) {
        this.terminal = terminal;
    }

    static String time(long ms) {
        return TIME.format(Instant.ofEpochMilli(ms));
    }

    void print(Page.Change change) {
        if (!change.zxid().equals(lastZxid)) {
            lastZxid = change.zxid();
            terminal.println(heading(change));
        }
        if (change.deletes() > 1) {
            String kind = change.recursive() ? "recursive, until " : "until ";
            terminal.println("  delete " + change.deletes() + " znodes in " + change.top() + "  (" + kind
                    + time(change.last_time()) + ")");
            return;
        }
        terminal.println("  " + change.op() + " " + change.path() + details(change));
        if (change.previous_acl() != null) {
            printLines(List.of("-" + String.join(",", change.previous_acl())));
        }
        if (change.acl() != null && !(change.mode() != null && change.acl().equals(OPEN_ACL))) {
            printLines(List.of((change.mode() != null ? "ACL " : "+") + String.join(",", change.acl())));
        }
        if (change.excerpts() != null) {
            printLines(change.excerpts());
        } else if (change.diff() != null) { // The server omits excerpts that equal the diff.
            printLines(change.diff());
        } else if (change.value() != null && change.value().text() != null) {
            printLines(change.value().text().lines().map(line -> "+" + line).toList());
        }
    }

    private static String heading(Page.Change change) {
        List<String> parts = new ArrayList<>(List.of(time(change.time()), "zxid " + change.zxid()));
        parts.add(change.session() == null ? "by the server" : "session " + change.session());
        Page.Client client = change.client();
        if (client != null) {
            if (client.address() != null) {
                parts.add("from " + client.address());
            }
            if (!client.identities().isEmpty()) {
                parts.add("as " + String.join(",", client.identities()));
            }
        }
        String cause = switch (String.valueOf(change.cause())) {
            case "multi" -> "multi";
            case "session_closed" -> "session closed";
            case "session_expired" -> "session expired";
            case "session_ended" -> "session closed or expired";
            case "ttl" -> "TTL expired";
            case "container" -> "empty container";
            case "ttl_or_container" -> "TTL expired, or empty container";
            default -> null;
        };
        if (cause != null) {
            parts.add("(" + cause + ")");
        }
        if (!change.confirmed()) {
            parts.add("(unconfirmed)");
        }
        return String.join("  ", parts);
    }

    private static String details(Page.Change change) {
        List<String> details = new ArrayList<>();
        if (change.mode() != null && !"persistent".equals(change.mode())) {
            details.add(change.mode());
        }
        if (change.version() != null && change.version() >= 0) {
            details.add("version " + change.version());
        }
        if (change.value() != null) {
            details.add(size(change.value()));
        }
        if (change.previous() != null) {
            if (change.diff() == null) {
                details.add("was " + size(change.previous()));
            }
            if (List.of().equals(change.diff() != null ? change.diff() : change.excerpts())) {
                details.add("no visible difference");
            }
        } else if (change.version() != null && change.previous_acl() == null) {
            details.add("previous value unknown");
        }
        return details.isEmpty() ? "" : "  (" + String.join(", ", details) + ")";
    }

    private static String size(Page.Value value) {
        long bytes = value.bytes();
        return bytes + (bytes == 1 ? " byte" : " bytes") + (value.text() != null ? "" : " of binary or large data");
    }

    private void printLines(List<String> lines) {
        boolean cut = lines.size() > LINES_MAX;
        for (String text : lines.subList(0, Math.min(LINES_MAX, lines.size()))) {
            cut |= text.length() > LINE_CHARS_MAX;
            terminal.println("      " + text.substring(0, Math.min(LINE_CHARS_MAX, text.length())));
        }
        if (cut) {
            terminal.println("      (shortened; --json prints all of it)");
        }
    }
}
