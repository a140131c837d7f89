package io.paddock.server.access;

import io.paddock.common.AuthId;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Scheme {@code digest}: a client says {@code user:password} and is {@code user:<base64 of the hash of all that>}. There
 * is no list of users; who knows the password in an ACL matches it.
 *
 * <p>Unless all is ASCII, the hash depends on the server: the original reads the bytes as text in the default charset of
 * its JVM and hashes this text as UTF-8. So does this one, unless that charset cannot read all of the bytes: each letter
 * that it lacks would become the same replacement character, and a wrong password of the same shape would do. ASCII, the
 * charset of Java 17 in the locale C, lacks them all. Such a login is read as UTF-8, and what is written is what the
 * original writes in a JVM with UTF-8.
 *
 * <p>But lists come from elsewhere, too: from a JVM with another charset, from another member of the ensemble, from a
 * server that hashed the bytes as they were. For each of these readings a client has a <em>further</em> identity. It opens
 * what the client owns, and is never written or shown.
 *
 * <p>Further identities give nobody more than the list does, also those of readings that lose letters: to have one, a
 * client must send a text that hashes to it in some charset, and could as well send that text, replacement characters
 * and all, as UTF-8 to any server that reads UTF-8. They never match a list that was written without a loss.
 */
final class DigestScheme implements Scheme {

    static final String NAME = "digest";

    /** No scheme has this name: no list can hold it, no packet can claim it, and other servers ignore it. */
    static final String FURTHER = "digest-further";

    /** The default charsets of JVMs: the first since Java 18, before that whatever the locale says. */
    private static final List<Charset> CHARSETS = List.of(
            StandardCharsets.UTF_8,
            StandardCharsets.US_ASCII,
            StandardCharsets.ISO_8859_1,
            Charset.forName("windows-1252"));

    private static final int CHECKED_USER_CHARS_MAX = 1024;

    private final String algorithm;
    /** UTF-8 of {@code super:<hash>}, or null. */
    private final byte[] superDigest;

    private final Charset charset;

    DigestScheme(String algorithm, String superDigest) {
        this(algorithm, superDigest, Charset.defaultCharset());
    }

    /** @param charset of what clients say, as far as it can read that */
    DigestScheme(String algorithm, String superDigest, Charset charset) {
        this.algorithm = algorithm;
        this.superDigest = superDigest == null ? null : superDigest.getBytes(StandardCharsets.UTF_8);
        this.charset = charset;
        newHash();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isValid(String id) {
        return id.split(":").length == 2;
    }

    @Override
    public String mistakeIn(String id) {
        String given = id.substring(id.indexOf(':') + 1);
        String sample = hash(new byte[0]);
        return given.length() == sample.length() && given.indexOf('=') == sample.indexOf('=')
                ? null
                : "the text after the user is not a " + algorithm
                        + " hash; write the hash as in an ACL, and not the password";
    }

    @Override
    public boolean has(AuthId identity) {
        return identity.scheme().equals(NAME) || isFurther(identity);
    }

    @Override
    public boolean isAuthenticated() {
        return true;
    }

    @Override
    public Decision onPacket(byte[] auth, List<AuthId> who) {
        if (auth == null) {
            return Decision.refused(who);
        }
        String id = idOf(auth, reads(charset, auth) ? charset : StandardCharsets.UTF_8);
        Set<String> further = isAscii(auth) ? Set.of() : furtherIdsOf(auth);
        List<AuthId> identities = new ArrayList<>();
        if (isSuper(id) || further.stream().anyMatch(this::isSuper)) {
            identities.add(Identities.SUPER);
        }
        identities.add(new AuthId(NAME, id));
        for (String other : further) {
            if (!other.equals(id)) {
                identities.add(new AuthId(FURTHER, other));
            }
        }
        return Decision.accepted(Identities.with(who, identities.toArray(AuthId[]::new)));
    }

    @Override
    public String userName(String id) {
        return userOf(id);
    }

    /** Credentials without a colon become the user name as a whole. A very long name is not worth the hash that would tell. */
    boolean mayRevealPassword(String id) {
        String user = userOf(id);
        return user.length() > CHECKED_USER_CHARS_MAX
                || id.equals(user + ":" + hash(user.getBytes(StandardCharsets.UTF_8)));
    }

    /** Whether this identity only opens what the client has written by another reading of its password. */
    static boolean isFurther(AuthId identity) {
        return identity.scheme().equals(FURTHER);
    }

    private String idOf(byte[] auth, Charset readAs) {
        String text = new String(auth, readAs);
        return userOf(text) + ":" + hash(text.getBytes(StandardCharsets.UTF_8));
    }

    private Set<String> furtherIdsOf(byte[] auth) {
        Set<String> ids = new LinkedHashSet<>();
        ids.add(userOf(new String(auth, StandardCharsets.UTF_8)) + ":" + hash(auth));
        ids.add(idOf(auth, charset));
        for (Charset other : CHARSETS) {
            ids.add(idOf(auth, other));
        }
        return ids;
    }

    /** Whether other bytes would give another text. */
    private static boolean reads(Charset charset, byte[] bytes) {
        try {
            charset.newDecoder().decode(ByteBuffer.wrap(bytes)); // Reports what String would replace.
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    private String hash(byte[] bytes) {
        return Base64.getEncoder().encodeToString(newHash().digest(bytes));
    }

    private static boolean isAscii(byte[] bytes) {
        for (byte b : bytes) {
            if (b < 0) {
                return false;
            }
        }
        return true;
    }

    /** In a time that does not tell how much was right. */
    private boolean isSuper(String id) {
        return superDigest != null && MessageDigest.isEqual(superDigest, id.getBytes(StandardCharsets.UTF_8));
    }

    /** An id as those see it who may not administer the node. */
    static String mask(String id) {
        int colon = id.indexOf(':');
        return colon < 0 ? id : id.substring(0, colon) + ":x";
    }

    private static String userOf(String text) {
        int colon = text.indexOf(':');
        return colon < 0 ? text : text.substring(0, colon);
    }

    private MessageDigest newHash() {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalArgumentException("This Java has no digest algorithm " + algorithm, e);
        }
    }
}
