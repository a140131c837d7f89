package io.paddock.server.config.parse;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Redacts a configuration file before it is shown to operators. Hides the values that may be secrets, even in lines that are commented out. */
public final class RedactedConfig {

    private static final String COMMENT_SIGNS = "(?m)^[ \t\f]*[#!][#! \t\f]*";

    /** Tells an entry that is commented out from a sentence, whose first word would also count as an unknown key. */
    private static final Pattern COMMENTED_ENTRY =
            Pattern.compile(COMMENT_SIGNS + "([\\w-]+\\s*=|[\\w-]+\\.[\\w.-]+\\s*[=:])");

    private RedactedConfig() {}

    /**
     * Returns the text with {@value Setting#HIDDEN} in place of each secret.
     *
     * @param text the content of a properties file
     */
    public static String of(String text) {
        String[] lines = text.split("\r\n|\r|\n", -1);
        Stream<Setting> commented = secretsOf(text.replaceAll(COMMENT_SIGNS, ""))
                .filter(entry -> Setting.isSecret(entry.key())
                        || COMMENTED_ENTRY.matcher(lines[entry.line() - 1]).lookingAt());
        List<Setting> secrets = Stream.concat(commented, secretsOf(text)).toList();
        if (secrets.isEmpty()) {
            return text;
        }
        List<Integer> wrapped = secrets.stream()
                .filter(secret ->
                        Setting.isSecret(secret.key()) && secret.value().isEmpty())
                .map(Setting::line)
                .filter(next -> next < lines.length && !lines[next].isBlank() && !hasKnownKey(lines[next]))
                .toList();
        secrets.forEach(secret -> hide(lines, secret));
        // An editor can wrap a password onto the next line, where it may look like an entry or a comment.
        wrapped.forEach(next -> lines[next] = Setting.HIDDEN);
        return String.join("\n", lines);
    }

    private static Stream<Setting> secretsOf(String text) {
        return PropertyLines.parse(text, "", new ArrayList<>()).stream().filter(Setting::mayHoldSecret);
    }

    private static boolean hasKnownKey(String line) {
        return PropertyLines.parse(line.replaceAll(COMMENT_SIGNS, ""), "", new ArrayList<>()).stream()
                .anyMatch(entry -> !entry.isUnknown());
    }

    /** Hides the value of one entry, and clears its continuation lines. */
    private static void hide(String[] lines, Setting secret) {
        int line = secret.line() - 1;
        boolean continued = lines[line].stripTrailing().endsWith("\\");
        String sign = lines[line].matches(COMMENT_SIGNS + ".*") ? "#" : "";
        lines[line] = sign + (secret.mayBeSecretLine() ? "" : secret.key() + "=") + Setting.HIDDEN;
        while (continued && ++line < lines.length) {
            continued = lines[line].stripTrailing().endsWith("\\");
            lines[line] = "";
        }
    }
}
