package io.paddock.common.protocol;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32;

/**
 * Defines the ID and password format of a protected session (client protocol, sections 2.6 and 2.7). A session is protected if the server
 * derives its password from a configured secret, the session secret. Anyone can recognize or imitate the format without the secret, so the
 * format alone does not authenticate a client.
 */
public final class ProtectedSession {

    /**
     * The marker in the second byte of the ID. In other IDs, that byte holds the high bits of a clock. The clock would reach this value only
     * at an uptime of 13 years or in the year 2052.
     */
    public static final long ID_MARK = 0x0060_0000_0000_0000L;

    private static final long ID_MARK_MASK = 0x00ff_0000_0000_0000L;
    private static final int MAC_BYTES = SessionPassword.BYTES - Integer.BYTES;

    private ProtectedSession() {}

    public static boolean isProtected(long sessionId) {
        return (sessionId & ID_MARK_MASK) == ID_MARK;
    }

    /** Returns the first 96 bits of the MAC, followed by their checksum. */
    public static byte[] password(byte[] mac) {
        CRC32 checksum = new CRC32();
        checksum.update(mac, 0, MAC_BYTES);
        return ByteBuffer.allocate(SessionPassword.BYTES)
                .put(mac, 0, MAC_BYTES)
                .putInt((int) checksum.getValue())
                .array();
    }

    /** Whether a server could have derived this password from some secret. The password may be null. */
    public static boolean looksDerived(long sessionId, byte[] password) {
        return isProtected(sessionId)
                && password != null
                && password.length == SessionPassword.BYTES
                && Arrays.equals(password(password), password);
    }
}
