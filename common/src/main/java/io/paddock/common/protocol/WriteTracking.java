package io.paddock.common.protocol;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * The part of the handshake in which a client requests write tracking and a server offers it (client protocol, section 3.12). Servers
 * without the extension ignore the request.
 */
public final class WriteTracking {

    /**
     * The xid of an unsolicited frame that a server sends before it closes a connection on purpose. The frame means that the server has
     * discarded all requests that have no response.
     */
    public static final int CLOSING_XID = -16;

    /** "PWT1" in ASCII. */
    private static final int TAG = 0x50575431;

    /** Requests tracking for a new session. Servers ignore the password of a new session, whereas some would reject an additional field. */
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
        // Only ZooKeeper and Paddock issue such a password, and both ignore additional fields.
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

    /** Appends the offer to a connect response. Every write of the connection will get a higher zxid than this one. */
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
