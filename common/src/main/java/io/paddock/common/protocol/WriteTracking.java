package io.paddock.common.protocol;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * The part of the handshake in which a client requests write tracking and a server offers it (client protocol, section 3.12). With write
 * tracking, the servers remember the results of the client's writes, so that the client can ask for them after a lost connection. Servers
 * without this Paddock extension ignore the request.
 */
public final class WriteTracking {

    /**
     * The xid of an unsolicited frame that a server sends before it closes a connection on purpose. The frame means that the server has
     * discarded all requests that have no response.
     */
    public static final int CLOSING_XID = -16;

    /** "PWT1" in ASCII. */
    private static final int TAG = 0x50575431;

    /**
     * The password with which a client requests tracking for a new session. The request uses the password field because all servers ignore
     * the password of a new session, whereas some servers would reject an additional field.
     */
    private static final byte[] NEW_SESSION_PASSWORD = "paddock:tracking".getBytes(StandardCharsets.US_ASCII);

    private WriteTracking() {}

    /** Writes a connect request that also requests tracking. The connect request must have its readOnly field. */
    public static void writeAsking(ConnectRequest request, WireOutput out) {
        if (request.sessionId() == 0) {
            new ConnectRequest(
                            request.protocolVersion(),
                            request.lastZxidSeen(),
                            request.timeoutMs(),
                            0,
                            NEW_SESSION_PASSWORD,
                            true,
                            request.readOnly())
                    .write(out);
            return;
        }
        request.write(out);
        // Append the tag only if the password has a format that ZooKeeper or Paddock issues. Both ignore additional
        // fields, but other servers may not.
        if (SessionPassword.matches(request.sessionId(), request.password())
                || ProtectedSession.looksDerived(request.sessionId(), request.password())) {
            out.int32(TAG);
        }
    }

    /** Returns true if the client requests tracking. {@code rest} is the frame after the request's last field. */
    public static boolean isAsked(ConnectRequest request, WireInput rest) {
        return request.sessionId() == 0
                ? request.hasReadOnly() && Arrays.equals(request.password(), NEW_SESSION_PASSWORD)
                : hasTag(rest);
    }

    /** Appends the server's offer of tracking to a connect response. Every write on the connection will get a zxid above {@code zxid}. */
    public static void writeOffer(long zxid, WireOutput out) {
        out.int32(TAG).int64(zxid);
    }

    /** Returns the zxid of the offer, if there is one. {@code rest} is the frame after the response's last field. */
    public static OptionalLong readOffer(WireInput rest) {
        return hasTag(rest) ? OptionalLong.of(rest.int64()) : OptionalLong.empty();
    }

    private static boolean hasTag(WireInput rest) {
        return rest.remaining() >= Integer.BYTES && rest.int32() == TAG;
    }
}
