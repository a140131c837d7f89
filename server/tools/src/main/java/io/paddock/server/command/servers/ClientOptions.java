package io.paddock.server.command.servers;

import io.paddock.common.TextFile;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.remote.ClientSettings;
import io.paddock.server.remote.LocalKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import picocli.CommandLine.Option;

/** The options for TLS and credentials. Used by the main thread. */
public class ClientOptions {

    private static final int AUTH_BYTES_MAX = 64 << 10;

    @Option(
            names = "--client-configuration",
            paramLabel = "FILE",
            description = "Client properties, such as the TLS stores.")
    Path clientConfiguration;

    /**
     * The {@code bin/paddock} script consumes this option, prompts for the password and sets {@code ZOO_AUTH}. The option reaches Java only
     * if it was used incorrectly.
     */
    @Option(names = "--user", paramLabel = "NAME", description = "Ask for the password of this digest user.")
    String user;

    @Option(
            names = "--auth-file",
            paramLabel = "FILE",
            description = "A file with 'digest user:password'; default: $ZOO_AUTH.")
    Path authFile;

    /** Reads the client settings. Call this only once, because a file may be a pipe. */
    public ClientSettings read(Terminal terminal) throws IOException {
        return ClientSettings.read(
                        Objects.toString(clientConfiguration, null), System.getProperties(), credentials(terminal))
                .with(LocalKey.read(terminal.environment()));
    }

    /** Returns a scheme and credentials with one space between them, or an empty string. */
    private String credentials(Terminal terminal) throws IOException {
        if (user != null) {
            throw new UsageError(
                    "--user takes only the name, and excludes --auth-file. The command asks for the password.");
        }
        String text = authFile == null ? terminal.environment().getOrDefault("ZOO_AUTH", "") : readAuthFile();
        String credentials = text.strip().replaceFirst("[ \t]+", " ");
        boolean isMalformed = credentials.chars().anyMatch(Character::isISOControl)
                || (!credentials.contains(" ")
                        && (credentials.contains(":") || (credentials.isEmpty() && authFile != null)));
        if (isMalformed) {
            throw new IOException((authFile == null ? "ZOO_AUTH" : authFile)
                    + " must hold one line with a scheme and credentials, such as 'digest super:password'.");
        }
        return credentials;
    }

    private String readAuthFile() throws IOException {
        try (InputStream in = Files.newInputStream(authFile)) {
            byte[] bytes = in.readNBytes(AUTH_BYTES_MAX + 1);
            if (bytes.length > AUTH_BYTES_MAX) {
                throw new IOException(authFile + " has more than " + AUTH_BYTES_MAX + " bytes of credentials.");
            }
            StringWriter text = new StringWriter();
            TextFile.reader(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8)
                    .transferTo(text);
            return text.toString();
        }
    }
}
