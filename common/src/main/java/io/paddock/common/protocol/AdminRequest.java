package io.paddock.common.protocol;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/**
 * An AdminServer command that an operator sends over the client port instead of HTTP. This is a Paddock extension. Wire format: post
 * boolean, target string. The connection has no session (client protocol, "Admin requests").
 *
 * @param target the AdminServer command and its URL-encoded parameters, such as {@code sessions?limit=5}
 */
public record AdminRequest(boolean post, String target) {

    /** The first bytes of the connection, {@code admn}. Servers without this extension treat them as an invalid length. */
    public static final int PREFIX = 0x61646d6e;

    public static final int OPCODE = 220;

    /** Asks for the challenge that a {@link #SIGNED_OPCODE signed request} needs. The frame has no body. */
    public static final int CHALLENGE_OPCODE = 221;

    /** A request of the server's own user. Wire format: the request, signature string. */
    public static final int SIGNED_OPCODE = 222;

    /** The longest frame in either direction. A Kerberos ticket from Active Directory can have 64 KB. */
    public static final int FRAME_BYTES_MAX = 96 << 10;

    /**
     * One frame of the server's response. Wire format: HTTP status int32, more boolean, bytes buffer. The buffer can be null only in a
     * frame that carries a SASL token.
     */
    @SuppressWarnings("ArrayRecordComponent") // Pages are never compared.
    public record Page(int status, boolean more, byte[] bytes) {

        public static Page read(WireInput in) {
            return new Page(in.int32(), in.bool(), in.buffer());
        }

        public byte[] toFrame() {
            WireOutput out = new WireOutput().int32(0).int32(status).bool(more).buffer(bytes);
            out.setInt32(0, out.size() - Integer.BYTES);
            return out.toByteArray();
        }
    }

    public static AdminRequest read(WireInput in) {
        AdminRequest request = new AdminRequest(in.bool(), in.string());
        if (request.target == null || !request.target.matches("[!-~]*")) {
            throw new MalformedRecord("the command is missing or not URL-encoded");
        }
        return request;
    }

    public void write(WireOutput out) {
        out.bool(post).string(target);
    }
}
