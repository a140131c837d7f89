package io.paddock.client.cli.connection;

import io.paddock.client.SaslLogin;
import io.paddock.client.Tls;
import io.paddock.common.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;

/**
 * What the properties of a ZooKeeper client say, from a file and as system properties, as far as it concerns this one.
 *
 * @param replyBytesMax of {@code jute.maxbuffer}
 * @param tls of {@code zookeeper.ssl.*} if {@code zookeeper.client.secure} is true, else null
 * @param login by SASL, if a JAAS file is named; null for none
 * @param loginProblem why there is none although a JAAS file is named; null if nothing is wrong
 */
public record ClientProperties(int replyBytesMax, Tls tls, SaslLogin login, String loginProblem) {

    private static final int REPLY_BYTES_MAX = 16 << 20;

    /** A file cannot be used. The message is a sentence. */
    public static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1;

        Unreadable(String message) {
            super(message);
        }
    }

    /** The file may be null. Its properties come before those of the system. */
    public static ClientProperties read(String file, Properties system) throws Unreadable {
        Properties all = new Properties(system);
        if (file != null) {
            load(file, all);
        }
        SaslLogin login = null;
        String loginProblem = null;
        try {
            login = SaslLogin.ofProperties(all).orElse(null);
        } catch (IllegalArgumentException e) {
            loginProblem = e.getMessage();
        }
        return new ClientProperties(
                replyBytesMax(all.getProperty("jute.maxbuffer")),
                Boolean.parseBoolean(
                                all.getProperty("zookeeper.client.secure", "").strip())
                        ? Tls.ofProperties(all)
                        : null,
                login,
                loginProblem);
    }

    /** For sessions with this timeout. */
    public ConnectionSettings settings(int timeoutMs, boolean readOnly) {
        return new ConnectionSettings(timeoutMs, readOnly, replyBytesMax, tls, login);
    }

    private static void load(String file, Properties into) throws Unreadable {
        try {
            into.load(new StringReader(TextFile.read(Path.of(file), StandardCharsets.ISO_8859_1)));
        } catch (NoSuchFileException e) {
            throw new Unreadable("The client configuration cannot be read: " + file + " file is missing");
        } catch (IOException | IllegalArgumentException e) {
            throw new Unreadable("The client configuration " + file + " cannot be read: " + e.getMessage());
        }
    }

    /** Decimal, or hexadecimal with 0x, as ZooKeeper takes it. */
    private static int replyBytesMax(String text) throws Unreadable {
        try {
            return text == null ? REPLY_BYTES_MAX : Math.max(Integer.decode(text.strip()), 1);
        } catch (NumberFormatException e) {
            throw new Unreadable("jute.maxbuffer is " + text + ", which is not a number of bytes.");
        }
    }
}
