package io.paddock.server.session.password;

import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes a valid secret that the operator probably did not intend. A hexadecimal secret never matches, and a Base64 secret almost never. */
final class SuspectSecrets {

    /** Matches shell, Windows and template variables, and placeholders copied from examples. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\$\\{[^{}]+}|\\$\\([^()]+\\)|\\{\\{[^{}]+}}|^[\"']?(?:\\$\\w+|%\\w+%|<[^<>]+>)[\"']?$");

    /**
     * Matches {@code accept} without the following space, or a key followed by a colon or an equals sign. In Base64, an equals sign occurs
     * only at the end.
     */
    private static final Pattern LABEL = Pattern.compile("(?i)\\W?(?:ac+e?pt.*|accep.*|[a-z][a-z._-]{0,31}[:=][^=].*)");

    private SuspectSecrets() {}

    /** Returns the likely mistake, as the end of a sentence about the line. It quotes nothing from the secret. */
    static Optional<String> mistakeIn(String secret) {
        if (PLACEHOLDER.matcher(secret).find()) {
            return Optional.of("looks like a variable that was not expanded. The server uses that text itself as a"
                    + " secret, so it can be guessed");
        } else if (LABEL.matcher(secret).matches()) {
            return Optional.of("looks like a mistyped accept line or a key with a value. The server uses that whole"
                    + " text as a secret, because only accept and a space may come before a secret");
        }
        return Optional.empty();
    }
}
