package io.paddock.server.command.history;

import io.paddock.server.command.terminal.Terminal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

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
    private Object lastZxid;

    ChangeText(Terminal terminal) {
        this.terminal = terminal;
    }

    static String time(Object ms) {
        return TIME.format(Instant.ofEpochMilli(((Number) ms).longValue()));
    }

    void print(Map<String, Object> change) {
        if (!change.get("zxid").equals(lastZxid)) {
            lastZxid = change.get("zxid");
            terminal.println(heading(change));
        }
        if (change.get("deletes") instanceof Number deletes && deletes.longValue() > 1) {
            String kind = Boolean.TRUE.equals(change.get("recursive")) ? "recursive, until " : "until ";
            terminal.println("  delete " + deletes + " znodes in " + change.get("top") + "  (" + kind
                    + time(change.get("last_time")) + ")");
            return;
        }
        terminal.println("  " + change.get("op") + " " + change.get("path") + details(change));
        if (change.get("previous_acl") instanceof List<?> acl) {
            printLines(List.of("-" + join(acl)));
        }
        if (change.get("acl") instanceof List<?> acl && !(change.containsKey("mode") && acl.equals(OPEN_ACL))) {
            printLines(List.of((change.containsKey("mode") ? "ACL " : "+") + join(acl)));
        }
        if (change.get("excerpts") instanceof List<?> excerpts) {
            printLines(excerpts);
        } else if (change.get("diff") instanceof List<?> diff) { // The server omits excerpts that equal the diff.
            printLines(diff);
        } else if (change.get("value") instanceof Map<?, ?> value && value.get("text") instanceof String text) {
            printLines(text.lines().map(line -> "+" + line).toList());
        }
    }

    private static String heading(Map<String, Object> change) {
        List<String> parts = new ArrayList<>(List.of(time(change.get("time")), "zxid " + change.get("zxid")));
        parts.add(change.get("session") == null ? "by the server" : "session " + change.get("session"));
        if (change.get("client") instanceof Map<?, ?> client) {
            if (client.get("address") != null) {
                parts.add("from " + client.get("address"));
            }
            if (client.get("identities") instanceof List<?> identities && !identities.isEmpty()) {
                parts.add("as " + join(identities));
            }
        }
        String cause = switch (String.valueOf(change.get("cause"))) {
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
        if (Boolean.FALSE.equals(change.get("confirmed"))) {
            parts.add("(unconfirmed)");
        }
        return String.join("  ", parts);
    }

    private static String details(Map<String, Object> change) {
        List<String> details = new ArrayList<>();
        if (change.containsKey("mode") && !"persistent".equals(change.get("mode"))) {
            details.add(String.valueOf(change.get("mode")));
        }
        if (change.get("version") instanceof Number version && version.intValue() >= 0) {
            details.add("version " + version);
        }
        if (change.get("value") instanceof Map<?, ?> value) {
            details.add(size(value));
        }
        if (change.get("previous") instanceof Map<?, ?> previous) {
            if (!change.containsKey("diff")) {
                details.add("was " + size(previous));
            }
            if (List.of().equals(change.getOrDefault("diff", change.get("excerpts")))) {
                details.add("no visible difference");
            }
        } else if (change.containsKey("version") && !change.containsKey("previous_acl")) {
            details.add("previous value unknown");
        }
        return details.isEmpty() ? "" : "  (" + String.join(", ", details) + ")";
    }

    private static String size(Map<?, ?> value) {
        long bytes = ((Number) value.get("bytes")).longValue();
        return bytes
                + (bytes == 1 ? " byte" : " bytes")
                + (value.containsKey("text") ? "" : " of binary or large data");
    }

    private void printLines(List<?> lines) {
        boolean cut = lines.size() > LINES_MAX;
        for (Object line : lines.subList(0, Math.min(LINES_MAX, lines.size()))) {
            String text = line.toString();
            cut |= text.length() > LINE_CHARS_MAX;
            terminal.println("      " + text.substring(0, Math.min(LINE_CHARS_MAX, text.length())));
        }
        if (cut) {
            terminal.println("      (shortened; --json prints all of it)");
        }
    }

    private static String join(List<?> items) {
        return items.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
