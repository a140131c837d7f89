package io.paddock.server.session.password;

import io.paddock.common.protocol.ProtectedSession;
import io.paddock.common.protocol.SessionPassword;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.function.LongFunction;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives a password from a session ID, either with a secret or with ZooKeeper's fixed formula ({@link #COMPUTED}). All releases must give
 * the same results, because their servers check each other's passwords.
 *
 * @param name identifies the source without revealing its secret, so it is safe to display
 */
record PasswordSource(String name, LongFunction<byte[]> passwords) {
    static final PasswordSource COMPUTED = new PasswordSource(SessionPasswords.COMPUTED, SessionPassword::of);

    private static final String ALGORITHM = "HmacSHA256";
    private static final int FINGERPRINT_BYTES = 4;

    static PasswordSource ofSecret(String secret) {
        SecretKeySpec key = new SecretKeySpec(secret.getBytes(StandardCharsets.US_ASCII), ALGORITHM);
        // The HMAC's input is longer than a session ID, so the fingerprint cannot be a part of any password.
        byte[] fingerprint = mac(key, "fingerprint".getBytes(StandardCharsets.US_ASCII));
        return new PasswordSource(
                HexFormat.of().formatHex(fingerprint, 0, FINGERPRINT_BYTES),
                id -> ProtectedSession.password(
                        mac(key, ByteBuffer.allocate(Long.BYTES).putLong(id).array())));
    }

    /** Creates a new {@link Mac} for each call, because all event loops share a source. */
    private static byte[] mac(SecretKeySpec key, byte[] message) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return mac.doFinal(message);
        } catch (GeneralSecurityException e) {
            throw new InvalidSecrets(
                    "this JVM cannot compute " + ALGORITHM + " with it (" + e + "); check the security providers");
        }
    }
}
