package io.paddock.server.runtime.settings;

import io.paddock.common.TextFile;
import io.paddock.server.session.password.InvalidSecrets;
import io.paddock.server.session.password.SecretsParser;
import io.paddock.server.session.password.SessionPasswords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads {@code sessionSecretFile}, which holds the secrets from which session passwords are derived. The configuration holds only the path,
 * so no command that shows the configuration can show a secret.
 */
public final class SessionSecretFile {
    private static final int BYTES_MAX = 1 << 16;

    private SessionSecretFile() {}

    /**
     * Reads the secrets. Comments in the file may have any encoding. Throws {@link InvalidSecrets} with the file and the cause.
     *
     * @param file null if no file is configured
     */
    public static SessionPasswords read(Path file) {
        return file == null ? SessionPasswords.WITHOUT_SECRET : read(file, "sessionSecretFile");
    }

    /** @param origin tells the operator why the server reads this file */
    static SessionPasswords read(Path file, String origin) {
        String problem;
        try {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                problem = "it is missing, or is not a file that this user can read";
            } else if (Files.size(file) > BYTES_MAX) {
                problem = "it is larger than " + BYTES_MAX + " bytes; name a file with one secret per line";
            } else {
                return SecretsParser.parse(TextFile.read(file, StandardCharsets.ISO_8859_1));
            }
        } catch (InvalidSecrets | TextFile.WrongEncoding | TextFile.MissingMark e) {
            problem = e.getMessage();
        } catch (IOException e) {
            problem = e.toString();
        }
        throw new InvalidSecrets("Cannot load the session secret " + file + " (" + origin + "): " + problem);
    }
}
