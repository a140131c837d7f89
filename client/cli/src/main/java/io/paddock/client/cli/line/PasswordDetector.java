package io.paddock.client.cli.line;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Recognizes the history entries that may hold a password. An entry may have several lines. */
public record PasswordDetector(Predicate<String> isCommand) {

    /** SHA-1, SHA-256 or SHA-512 in Base64. */
    private static final String HASH = "([a-z0-9+/]{27}=|[a-z0-9+/]{43}=|[a-z0-9+/]{86}==)";

    /**
     * Matches the {@code addauth} command, its usual arguments, an {@code auth} ACL entry with an ID, or a {@code digest} entry without a
     * hash.
     */
    private static final Pattern CREDENTIALS = Pattern.compile("(?i)addauth|digest[\"']?\\s+[^\\s:]+:"
            + "|\\bauth:(?!:[cdrwa]*([\\s,\"']|$))" + "|\\bdigest:(?![^\\s:]*:" + HASH + ":)");

    public static boolean hasCredentials(String entry) {
        return CREDENTIALS.matcher(entry).find();
    }

    /** Also checks each line inside quotes, because the user may not have noticed that a quote was open. */
    public boolean mayHoldPassword(String entry) {
        return hasCredentials(entry) || entry.lines().anyMatch(this::isUnrecognized);
    }

    /** A line without a command may be a mistyped {@code addauth} or a bare password, unless its first argument is a path. */
    private boolean isUnrecognized(String line) {
        List<String> words = Words.of(line);
        if (words.isEmpty() || line.startsWith("#") || isCommand.test(words.get(0))) {
            return false;
        }
        return words.size() < 2 || !words.get(1).startsWith("/");
    }
}
