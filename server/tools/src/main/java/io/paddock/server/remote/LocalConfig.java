package io.paddock.server.remote;

import io.paddock.client.ConnectString;
import io.paddock.client.ConnectString.Server;
import io.paddock.common.Platform;
import io.paddock.common.TextFile;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.PropertyLines;
import io.paddock.server.runtime.scripts.ConfigQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The {@code zoo.cfg} of this machine, read without validation, as the scripts read it.
 *
 * @param file null for the built-in defaults
 */
public record LocalConfig(Path file, ConfigQuery values) {

    /** Reads the file that {@code bin/paddock} has chosen. */
    public static LocalConfig read(Map<String, String> environment) throws IOException {
        return read(environment.getOrDefault("PADDOCK_CONFIG", ""));
    }

    /** An empty name selects the built-in defaults. */
    public static LocalConfig read(String file) throws IOException {
        return file.isEmpty()
                ? new LocalConfig(null, new ConfigQuery("clientPort=" + ConnectString.DEFAULT_PORT))
                : read(Path.of(file));
    }

    public static LocalConfig read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException("the configuration file " + file + " does not exist or cannot be read.");
        }
        try {
            return new LocalConfig(file, new ConfigQuery(TextFile.read(file, StandardCharsets.ISO_8859_1)));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    public Path dataDir() throws IOException {
        String directory = values.value(Keys.DATA_DIR);
        if (directory.isEmpty()) {
            throw new IOException(
                    file == null
                            ? "There is no zoo.cfg. Name the data directory, or pass --config."
                            : "there is no dataDir in " + file);
        }
        return unambiguous(directory);
    }

    public Path dataLogDir() throws IOException {
        String directory = values.value(Keys.DATA_LOG_DIR);
        return directory.isEmpty() ? dataDir() : unambiguous(directory);
    }

    /** Throws if the server would reject a Windows path as ambiguous, so that no tool changes the wrong data. */
    private Path unambiguous(String directory) throws IOException {
        if (Platform.WINDOWS && file != null) {
            PropertyLines.withEscapedPaths(TextFile.read(file, StandardCharsets.ISO_8859_1), file.toString());
        }
        return Path.of(directory);
    }

    /** Returns the address to which a client on this machine connects. */
    public Server clientAddress() throws IOException {
        String port = values.port();
        if (!port.matches("\\+?[0-9]{1,5}") || Integer.parseInt(port) < 1 || Integer.parseInt(port) > 65_535) {
            throw new IOException(file + " names no usable client port. Set clientPort or secureClientPort.");
        }
        String host = values.address().replaceAll("^\\[|]$", "");
        return new Server(host.matches("0\\.0\\.0\\.0|::") ? "localhost" : host, Integer.parseInt(port));
    }

    /** Returns the number in {@code myid}, or {@link Member#UNKNOWN_ID}. */
    public long id() {
        return StatusParser.number(values.myid());
    }
}
