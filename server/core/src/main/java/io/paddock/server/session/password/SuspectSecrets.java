package io.paddock.server.session.password;

import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes a text that the operator did not mean as a secret. A hexadecimal secret never matches, and a Base64 secret almost never. */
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
            return Optional.of("looks like a variable that was not expanded, which anyone could guess."
                    + " Replace it with a secret from: openssl rand -hex 32");
        } else if (LABEL.matcher(secret).matches()) {
            return Optional.of("looks like a mistyped accept line or a key with a value."
                    + " Write only the secret, or accept, a space and the secret");
        }
        return Optional.empty();
    }
}
