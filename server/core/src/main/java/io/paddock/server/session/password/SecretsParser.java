package io.paddock.server.session.password;

import java.util.ArrayList;
import java.util.List;

/**
 * Parses the text of {@code sessionSecretFile}. A line contains either a secret, or the keyword {@code computed} for ZooKeeper's scheme
 * without a secret. If the line starts with the keyword {@code accept}, the server accepts such passwords but does not issue them.
 */
public final class SecretsParser {
    /** A secret must be long, because any client can test guesses offline against its own password. 32 hexadecimal digits are 128 bits. */
    private static final int SECRET_CHARS_MIN = 32;

    /** Limits the number of secrets, because checking a wrong password costs one HMAC per secret. */
    private static final int SECRETS_MAX = 8;

    private static final String ADVICE = "; create one with: openssl rand -hex 32";

    private static final String SESSIONS_ADVICE =
            "If servers already run with this line, correcting it ends sessions; rotate the secret on their release first"
                    + " (docs/security/authentication.md#rotate-the-secret)";

    private SecretsParser() {}

    /** Throws {@link InvalidSecrets} if the text is invalid. The message quotes nothing from the text. */
    public static SessionPasswords parse(String text) {
        PasswordSource issued = null;
        List<PasswordSource> accepted = new ArrayList<>();
        List<String> lines = text.lines().map(String::strip).toList();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] tokens = line.split("\\s+", -1);
            boolean onlyAccepted = tokens[0].equals("accept");
            if (tokens.length != (onlyAccepted ? 2 : 1)) {
                throw new InvalidSecrets("line " + number
                        + " must be SECRET or accept SECRET, with no space in the secret and nothing after it");
            }
            PasswordSource source = source(tokens[tokens.length - 1], number);
            accepted.add(source);
            if (!onlyAccepted) {
                if (issued != null) {
                    throw new InvalidSecrets("line " + number
                            + " is the second line without accept, but a server issues only one kind of password;"
                            + " put accept before the other secret");
                }
                issued = source;
            }
        }
        if (accepted.isEmpty()) {
            throw new InvalidSecrets("it has no secret" + ADVICE);
        } else if (accepted.size() > SECRETS_MAX) {
            throw new InvalidSecrets("it has more than " + SECRETS_MAX + " secrets; remove those of earlier rotations");
        }
        return new SessionPasswords(issued, accepted);
    }

    private static PasswordSource source(String token, int line) {
        if (token.equals(SessionPasswords.COMPUTED)) {
            return PasswordSource.COMPUTED;
        }
        SuspectSecrets.mistakeIn(token).ifPresent(mistake -> {
            throw new InvalidSecrets("line " + line + " " + mistake + ". " + SESSIONS_ADVICE);
        });
        if (token.length() < SECRET_CHARS_MIN || !token.chars().allMatch(c -> c > ' ' && c <= '~')) {
            throw new InvalidSecrets("the secret in line " + line + " must consist of at least " + SECRET_CHARS_MIN
                    + " printable ASCII characters" + ADVICE);
        }
        return PasswordSource.ofSecret(token);
    }
}
