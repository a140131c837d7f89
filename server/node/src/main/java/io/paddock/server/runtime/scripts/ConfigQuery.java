package io.paddock.server.runtime.scripts;

import io.paddock.common.ScriptValues;
import io.paddock.common.TextFile;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.PropertyLines;
import io.paddock.server.config.parse.Setting;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints the values of a {@code zoo.cfg} that the scripts need, as {@link ScriptValues}. The file arrives on standard input, because Java
 * 17 cannot open a file whose name the caller's locale cannot encode.
 *
 * <p>The file is parsed as the server would parse it, but nothing is validated or resolved: {@code stop} and {@code status} must work with
 * a file that the server would refuse.
 */
public final class ConfigQuery {

    private final List<Setting> entries;

    /** The progress messages of the search for the client port, with ZooKeeper's wording. */
    private final StringBuilder search = new StringBuilder();

    private String port;
    private String address;

    /** The TLS address in this server's {@code server.N} line; empty if there is none. */
    private String secureInLine = "";

    private final String myid;
    private final boolean ssl;

    /** Parses the text of a {@code zoo.cfg}. Also reads the {@code myid} file and the dynamic configuration file that the text names. */
    public ConfigQuery(String text) {
        entries = parse(text);
        port = value(Keys.CLIENT_PORT);
        address = value(Keys.CLIENT_PORT_ADDRESS);
        myid = textOf(value(Keys.DATA_DIR) + "/myid").split("[\r\n]", 2)[0].strip();
        findPlainPort(myid);
        ssl = port.isEmpty();
        if (ssl) {
            findSecurePort();
        }
    }

    public static void main(String[] arguments) throws IOException {
        StringWriter text = new StringWriter();
        try {
            TextFile.reader(System.in, StandardCharsets.ISO_8859_1).transferTo(text);
            new ConfigQuery(text.toString()).print();
        } catch (TextFile.MissingMark | UncheckedIOException e) {
            System.err.println("Error: cannot read the configuration: " + e.getMessage() + ".");
            System.exit(1);
        }
    }

    private void print() {
        String dataDir = value(Keys.DATA_DIR);
        ScriptValues.print("data_dir", dataDir);
        ScriptValues.print("data_log_dir", value(Keys.DATA_LOG_DIR));
        ScriptValues.print("pid_dir", pidDirectory());
        ScriptValues.print("member", isMember());
        ScriptValues.print("port", port);
        ScriptValues.print("address", address());
        ScriptValues.print("ssl", ssl);
    }

    /** Returns the plaintext client port, or else the TLS port, as written. Empty if there is neither. */
    public String port() {
        return port;
    }

    public String portSearch() {
        return search.toString();
    }

    public String address() {
        return address.isEmpty() ? "localhost" : address;
    }

    /** Returns true if {@link #port} is a TLS port. */
    public boolean isSecure() {
        return ssl;
    }

    /** Returns where {@code zkServer.sh} keeps the PID file, unless {@code ZOOPIDFILE} is set. */
    public String pidDirectory() {
        return asUtf8(value(Keys.DATA_DIR));
    }

    /** Returns the server id, or an empty string if the file cannot be read. */
    public String myid() {
        return myid;
    }

    /** Returns the {@code server}, {@code group} and {@code weight} lines, from the dynamic file if there is one. */
    public String memberLines() {
        String dynamicFile = value(Keys.DYNAMIC_CONFIG_FILE);
        StringBuilder lines = new StringBuilder();
        for (Setting entry : dynamicFile.isEmpty() ? entries : parse(textOf(dynamicFile))) {
            if (entry.key().matches("(server|group|weight)\\.[0-9]+")) {
                lines.append(entry.key()).append('=').append(entry.value()).append('\n');
            }
        }
        return lines.toString();
    }

    /**
     * Decodes the value again as UTF-8, if it is valid UTF-8. The server reads the file as ISO 8859-1, but ZooKeeper's script copies the
     * bytes of {@code dataDir} into the path of the PID file. That path must stay the same, because systemd units refer to it.
     */
    private static String asUtf8(String value) {
        String decoded = new String(value.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        String encodedAgain = new String(decoded.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        return encodedAgain.equals(value) ? decoded : value;
    }

    public boolean isMember() {
        for (Setting entry : entries) {
            if (entry.key().matches("server\\.[0-9]+")) {
                return true;
            }
        }
        return !value(Keys.DYNAMIC_CONFIG_FILE).isEmpty();
    }

    private void findPlainPort(String myid) {
        boolean hasClientPort = !port.isEmpty();
        if (!myid.matches("\\+?[0-9]+")) {
            if (!hasClientPort) {
                search.append(
                        "myid could not be determined, will not able to locate clientPort in the server configs.\n");
            }
            return;
        }
        // Even with a clientPort, the server listens only on the address in its own line.
        String ownKey = "server\\.0*" + myid.replaceFirst("\\+?0*(?=[0-9])", "");
        parseOwnLine(entries, ownKey);
        if (port.isEmpty()) {
            search.append("Client port not found in static config file. Looking in dynamic config file.\n");
        }
        if (port.isEmpty() || hasClientPort) {
            parseOwnLine(parse(textOf(value(Keys.DYNAMIC_CONFIG_FILE))), ownKey);
        }
        if (port.isEmpty()) {
            search.append("Client port not found in the server configs\n");
        }
    }

    /** Reads only the client addresses of the line, so that a mistake before the first semicolon does not matter. */
    private void parseOwnLine(List<Setting> lines, String keyPattern) {
        String line = "";
        for (Setting entry : lines) {
            if (entry.key().matches(keyPattern)) {
                line = entry.value();
            }
        }
        String[] parts = line.replace(" ", "").replace("\t", "").split(";", 3);
        if (parts.length > 1) {
            parseAddress(parts[1]);
        }
        if (parts.length > 2) {
            secureInLine = parts[2];
        }
    }

    private void findSecurePort() {
        search.append("Client port not found. Looking for secureClientPort in the static config.\n");
        port = value(Keys.SECURE_CLIENT_PORT);
        address = value(Keys.SECURE_CLIENT_PORT_ADDRESS);
        if (port.isEmpty()) {
            parseAddress(secureInLine);
        }
    }

    /** Sets the address and the port from the parts of {@code [host:]port} that are present. */
    private void parseAddress(String text) {
        int colon = text.lastIndexOf(':');
        if (colon >= 0) {
            address = text.substring(0, colon);
        }
        if (colon + 1 < text.length()) {
            port = text.substring(colon + 1);
        }
    }

    /** Returns the last value of the key, or an empty string. */
    public String value(Key key) {
        String value = "";
        for (Setting entry : entries) {
            if (entry.key().equals(key.name())) {
                value = entry.value();
            }
        }
        return value;
    }

    private static List<Setting> parse(String text) {
        return PropertyLines.parse(text, "", new ArrayList<>());
    }

    /** Returns an empty string for a file that cannot be opened. The server reports such a file. */
    private static String textOf(String file) {
        try {
            Path path = Path.of(file);
            return Files.isRegularFile(path) ? TextFile.read(path, StandardCharsets.ISO_8859_1) : "";
        } catch (TextFile.MissingMark e) {
            throw new UncheckedIOException(e.getMessage(), e);
        } catch (IOException | InvalidPathException unreadable) {
            return "";
        }
    }
}
