package io.paddock.server.peerport.authentication;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireOutput;

/**
 * A SASL packet between servers: magic number int64, status int32, token buffer (quorum protocol, section 4.8).
 *
 * @param token empty if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // Packets are never compared.
record AuthPacket(Status status, byte[] token) {

    /** The state of the authentication, as the sender of the packet sees it. */
    enum Status {
        IN_PROGRESS(0),
        SUCCESS(1),
        ERROR(-1);

        private final int code;

        Status(int code) {
            this.code = code;
        }

        private static Status of(int code) {
            for (Status status : values()) {
                if (status.code == code) {
                    return status;
                }
            }
            throw new MalformedRecord("unknown SASL status " + code);
        }
    }

    /** Identifies a SASL packet. No other protocol between servers begins with these bytes. */
    static final long MAGIC = 0x5f2435013501edccL;

    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES + Integer.BYTES;

    /** A Kerberos ticket that lists all groups of its owner can have tens of thousands of bytes. */
    private static final int TOKEN_BYTES_MAX = 1 << 18;

    private static final byte[] EMPTY = {};

    AuthPacket {
        token = token == null ? EMPTY : token;
    }

    /** Reads the first packet from the buffer. Returns null, and consumes nothing, if the packet is incomplete. */
    static AuthPacket tryRead(ByteBuf in) {
        if (in.readableBytes() < HEADER_BYTES) {
            return null;
        }
        int at = in.readerIndex();
        if (in.getLong(at) != MAGIC) {
            throw new MalformedRecord("expected a SASL packet and received something else");
        }
        Status status = Status.of(in.getInt(at + Long.BYTES));
        int length = in.getInt(at + HEADER_BYTES - Integer.BYTES);
        if (length < -1 || length > TOKEN_BYTES_MAX) {
            throw new MalformedRecord(
                    "a SASL packet announces " + length + " bytes, " + TOKEN_BYTES_MAX + " are allowed");
        }
        if (in.readableBytes() < HEADER_BYTES + Math.max(0, length)) {
            return null;
        }
        byte[] token = new byte[Math.max(0, length)];
        in.skipBytes(HEADER_BYTES).readBytes(token);
        return new AuthPacket(status, token);
    }

    ByteBuf toBytes() {
        return Unpooled.wrappedBuffer(new WireOutput(HEADER_BYTES + token.length)
                .int64(MAGIC)
                .int32(status.code)
                .buffer(token)
                .toByteArray());
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "AuthPacket[" + status + "]";
    }
}
