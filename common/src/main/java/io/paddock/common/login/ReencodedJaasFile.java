package io.paddock.common.login;

import io.paddock.common.BusyFiles;
import io.paddock.common.PrivateFiles;
import io.paddock.common.TextFile;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import java.util.Arrays;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;

/**
 * Reads a JAAS file that has a byte order mark. The JDK's parser treats the mark as part of the first section's name, and
 * reads only from a URL. This class therefore gives it a UTF-8 copy in a temporary file that only this user can read.
 */
final class ReencodedJaasFile {

    private ReencodedJaasFile() {}

    /**
     * Returns the parsed file, or null if the caller should rely on the JDK's own parsing. That is the case if the file is plain UTF-8, is
     * not local, or cannot be read.
     *
     * @param name a path or URL; may be null
     * @throws SecurityException for a syntax error, as {@link Configuration#getConfiguration()} does
     */
    static Configuration read(String name) throws LoginException {
        String text = name == null ? null : textIfNotPlain(name);
        if (text == null) {
            return null;
        }
        try {
            Path copy = Files.createTempFile("jaas", ".conf", PrivateFiles.fileAttributes(Path.of("")));
            try {
                Files.writeString(copy, text);
                return Configuration.getInstance("JavaLoginConfig", new URIParameter(copy.toUri()));
            } finally {
                BusyFiles.delete(copy);
            }
        } catch (NoSuchAlgorithmException e) {
            throw new SecurityException(e.getCause() == null ? e : e.getCause());
        } catch (IOException e) {
            throw new LoginException("The JAAS file " + name + " has a byte order mark, and converting" + " it failed: "
                    + e + ". Save it as UTF-8 without a byte order mark");
        }
    }

    private static String textIfNotPlain(String name) throws LoginException {
        try {
            Path file = name.startsWith("file:") ? Path.of(URI.create(name)) : Path.of(name);
            if (!Files.isRegularFile(file)) {
                return null; // A second read of a pipe would block.
            }
            String text = TextFile.read(file, StandardCharsets.UTF_8);
            return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), Files.readAllBytes(file)) ? null : text;
        } catch (TextFile.MissingMark e) {
            throw new LoginException("The JAAS file " + e.getMessage());
        } catch (IOException | IllegalArgumentException unreadable) {
            return null;
        }
    }
}
