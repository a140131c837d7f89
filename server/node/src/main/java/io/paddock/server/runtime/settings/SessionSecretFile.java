package io.paddock.server.runtime.settings;

import io.paddock.common.TextFile;
import io.paddock.server.session.password.InvalidSecrets;
import io.paddock.server.session.password.SecretsParser;
import io.paddock.server.session.password.SessionPasswords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Reads {@code sessionSecretFile}, which holds the secrets from which session passwords are derived. The configuration holds only the path,
 * so no command that shows the configuration can show a secret.
 */
public final class SessionSecretFile {
    private static final int BYTES_MAX = 1 << 16;

    /**
     * The advice that is appended to a warning about a line of the file. Simply correcting the line is unsafe, because the passwords of
     * live sessions may have been derived from it.
     */
    public static final String REMEDY =
            "Replace the secret by a rotation (docs/security/authentication.md#session-secret),"
                    + " because sessions that got their passwords from this line expire if you only correct it.";

    private SessionSecretFile() {}

    /**
     * Reads the secrets. Comments in the file may have any encoding. Throws {@link InvalidSecrets} with the file and the cause.
     *
     * @param file null if no file is configured
     * @param warnings receives a message for each line that is valid, but probably a mistake
     */
    public static SessionPasswords read(Path file, Consumer<String> warnings) {
        if (file == null) {
            return SessionPasswords.WITHOUT_SECRET;
        }
        String problem;
        try {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                problem = "it is missing, or is not a file that this user can read";
            } else if (Files.size(file) > BYTES_MAX) {
                problem = "it is larger than " + BYTES_MAX + " bytes; name a file with one secret per line";
            } else {
                return SecretsParser.parse(
                        TextFile.read(file, StandardCharsets.ISO_8859_1),
                        warning -> warnings.accept("In " + file + " (sessionSecretFile), " + warning + "."));
            }
        } catch (InvalidSecrets | TextFile.WrongEncoding e) {
            problem = e.getMessage();
        } catch (IOException e) {
            problem = e.toString();
        }
        throw new InvalidSecrets("Cannot load the session secret " + file + " (sessionSecretFile): " + problem);
    }
}
