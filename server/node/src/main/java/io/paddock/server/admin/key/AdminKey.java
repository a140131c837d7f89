package io.paddock.server.admin.key;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.common.BusyFiles;
import io.paddock.common.PrivateFiles;
import io.paddock.common.protocol.AdminRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A secret that lasts for one run of one server. A caller proves that it can read the key's file by signing a request. The secret is never
 * sent, because another program may listen on the port that the caller connects to.
 *
 * <p>Such a program can do nothing with a signature. The signature covers the address and port that the caller connected to, so the real
 * server rejects a relayed one. It covers a challenge that the server accepts once, so it cannot be replayed. And it covers the request.
 *
 * <p>Immutable. Not a record, so that no {@code toString} shows the secret.
 */
public final class AdminKey {

    /** The file's name in {@code dataDir}. */
    public static final String FILE = "paddock.admin-key";

    /** The scheme of the header {@code Authorization: paddock-key CHALLENGE:SIGNATURE}. */
    public static final String SCHEME = "paddock-key";

    /** The server's error for a wrong signature. */
    public static final String REJECTED =
            "Not authenticated: the admin key's signature is wrong. It works only on a direct connection to the server, without a proxy or a forwarded port";

    private static final String ALGORITHM = "HmacSHA256";
    private static final int RANDOM_BYTES = 32;
    private static final int FILE_BYTES_MAX = 256;
    private static final Pattern CHALLENGE = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern CONTENT = Pattern.compile("(\\w{1,32}) ([0-9a-f]{64})\n");

    private final String instance;
    private final String secret;

    private AdminKey(String instance, String secret) {
        this.instance = instance;
        this.secret = secret;
    }

    /** Creates the key for the run of the server that has this public name. */
    public static AdminKey generate(String instance) {
        return new AdminKey(instance, randomText());
    }

    /** Reads a key's file. Refuses links and pipes, because root may read a directory that the server's user controls. */
    public static AdminKey read(Path file) throws IOException {
        if (Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .isRegularFile()) {
            try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
                Matcher content = CONTENT.matcher(new String(in.readNBytes(FILE_BYTES_MAX), US_ASCII));
                if (content.matches()) {
                    return new AdminKey(content.group(1), content.group(2));
                }
            }
        }
        throw new IOException("the file holds no key");
    }

    /** Replaces the file with a new one that only this user can read. An existing file may have other readers, or be a link. */
    public void write(Path file) throws IOException {
        BusyFiles.deleteIfExists(file);
        try (OutputStream out = Channels.newOutputStream(Files.newByteChannel(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PrivateFiles.fileAttributes(file)))) {
            out.write((instance + " " + secret + "\n").getBytes(US_ASCII));
        }
    }

    /** Returns the name by which the key's server identifies itself until it restarts. The name is not secret. */
    public String instance() {
        return instance;
    }

    public static String newChallenge() {
        return randomText();
    }

    private static String randomText() {
        byte[] bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes); // No constant, because most tools only read a key.
        return HexFormat.of().formatHex(bytes);
    }

    /**
     * Signs a request. Throws if the challenge is malformed, because it comes from a program that is not known to be the server.
     *
     * @param server the resolved address that the caller has connected to
     * @param request over HTTP, its target is the path and the query of the URL
     */
    public String sign(String challenge, InetSocketAddress server, AdminRequest request) throws IOException {
        if (!CHALLENGE.matcher(challenge).matches()) {
            throw new IOException("the challenge is malformed");
        }
        return signature(challenge, server, request);
    }

    /**
     * Checks a signature. The caller must have issued the challenge, and must not accept it again.
     *
     * @param server the server's own end of the connection
     */
    public boolean verifies(String signature, String challenge, InetSocketAddress server, AdminRequest request) {
        return MessageDigest.isEqual(signature(challenge, server, request).getBytes(UTF_8), signature.getBytes(UTF_8));
    }

    private String signature(String challenge, InetSocketAddress server, AdminRequest request) {
        String message = String.join(
                "\n",
                challenge,
                HexFormat.of().formatHex(server.getAddress().getAddress()),
                Integer.toString(server.getPort()),
                request.post() ? "POST" : "GET",
                request.target());
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret.getBytes(US_ASCII), ALGORITHM));
            return HexFormat.of().formatHex(mac.doFinal(message.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JVM has " + ALGORITHM, e);
        }
    }
}
