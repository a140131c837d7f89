package org.apache.zookeeper.server.auth;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/**
 * The program that manuals name for {@code zookeeper.DigestAuthenticationProvider.superDigest} and for ids of the scheme
 * {@code digest}: of each argument {@code user:password} it tells what the server knows that user by.
 */
public final class DigestAuthenticationProvider {

    private static final String ALGORITHM = "zookeeper.DigestAuthenticationProvider.digestAlg";

    private DigestAuthenticationProvider() {}

    /** {@code user:<base64 of the hash of all that>}; the user ends at the first colon. */
    public static String generateDigest(String idPassword) throws NoSuchAlgorithmException {
        MessageDigest hash = MessageDigest.getInstance(System.getProperty(ALGORITHM, "SHA1"));
        byte[] digest = hash.digest(idPassword.getBytes(StandardCharsets.UTF_8));
        return idPassword.split(":", 2)[0] + ":" + Base64.getEncoder().encodeToString(digest);
    }

    public static void main(String[] args) throws NoSuchAlgorithmException {
        for (String idPassword : args) {
            System.out.println(idPassword + "->" + generateDigest(idPassword));
        }
    }
}
