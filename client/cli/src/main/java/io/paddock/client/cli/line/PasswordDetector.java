package io.paddock.client.cli.line;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Recognizes the entries of the shell's command history that may contain a password. An entry may have several lines. */
public record PasswordDetector(Predicate<String> isCommand) {

    /** Matches a SHA-1, SHA-256 or SHA-512 hash in Base64. */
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

    /**
     * Returns whether the entry may contain a password. Each line is checked separately, even inside quotes, because the user may have
     * typed a command without noticing that a quote was still open.
     */
    public boolean mayHoldPassword(String entry) {
        return hasCredentials(entry) || entry.lines().anyMatch(this::isUnrecognized);
    }

    /**
     * Returns true if the line does not start with a known command. Such a line may be a mistyped {@code addauth} or a bare password. A
     * line whose first argument is a path is considered harmless.
     */
    private boolean isUnrecognized(String line) {
        List<String> tokens = Words.of(line);
        if (tokens.isEmpty() || line.startsWith("#") || isCommand.test(tokens.get(0))) {
            return false;
        }
        return tokens.size() < 2 || !tokens.get(1).startsWith("/");
    }
}
