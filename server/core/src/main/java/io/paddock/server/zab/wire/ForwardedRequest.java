package io.paddock.server.zab.wire;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Multi;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.txn.PlainCreates;
import java.util.Arrays;

/**
 * The data of a REQUEST: sessionId int64, cxid int32, opcode int32, and the request record as the client sent it.
 *
 * @param bytes end with the request record; not to be changed
 */
public record ForwardedRequest(long sessionId, int cxid, int opCode, byte[] bytes, int bodyFrom) {

    /**
     * Instead of the zxid -1, in a sync to a leader of ours: the answer may come before the commits of what other sessions have asked for by this
     * learner.
     */
    public static final long SESSION_SYNC = -2;

    /** Instead of the zxid -1, in a createSession: the leader may propose it before this learner's earlier writes. Older leaders ignore it. */
    public static final long MAY_GO_FIRST = -3;

    /**
     * The operation code of a multi that contains Keeper's extensions. ZooKeeper's learners forward any multi unread, and could not respond to such a
     * one. So under the usual code, the leader treats it as malformed.
     */
    public static final int KEEPER_MULTI = 0x5041_0000 + 14;

    public static final int HEADER_BYTES = 16;

    public ForwardedRequest(long sessionId, int cxid, int opCode, byte[] body) {
        this(sessionId, cxid, opCode, body, 0);
    }

    /** Throws {@link io.paddock.common.wire.MalformedRecord}. */
    public static ForwardedRequest read(byte[] data) {
        WireInput in = new WireInput(data == null ? new byte[0] : data);
        long sessionId = in.int64();
        int cxid = in.int32();
        int opCode = in.int32();
        return new ForwardedRequest(sessionId, cxid, opCode, data, HEADER_BYTES);
    }

    /** Applies {@link PlainCreates#of} to the multi in a REQUEST. Returns any other packet as it is. */
    public static QuorumPacket withPlainCreates(QuorumPacket packet) {
        if (packet.type() != PacketType.REQUEST) {
            return packet;
        }
        ForwardedRequest request = read(packet.data());
        Multi multi = request.multiOrNull();
        ClientRequest plain = PlainCreates.of(multi);
        if (plain == multi) {
            return packet;
        }
        WireOutput out = new WireOutput(request.bytes.length);
        plain.write(writeHeader(out, request.sessionId, request.cxid, request.opCode));
        return new QuorumPacket(packet.code(), packet.zxid(), out.toByteArray(), packet.identities());
    }

    private Multi multiOrNull() {
        try {
            return opCode == OpCode.MULTI.code() ? Multi.read(readBody()) : null;
        } catch (MalformedRecord e) {
            return null; // The leader makes an error transaction of it.
        }
    }

    /** A copy of the request record. */
    public byte[] body() {
        return Arrays.copyOfRange(bytes, bodyFrom, bytes.length);
    }

    public WireInput readBody() {
        return new WireInput(bytes, bodyFrom, bytes.length);
    }

    public byte[] toBytes() {
        int bodyLength = bytes.length - bodyFrom;
        return writeHeader(new WireOutput(HEADER_BYTES + bodyLength), sessionId, cxid, opCode)
                .raw(bytes, bodyFrom, bodyLength)
                .array();
    }

    /** Begins the data of a REQUEST, whose body is to be written behind it. */
    public static WireOutput writeHeader(WireOutput out, long sessionId, int cxid, int opCode) {
        return out.int64(sessionId).int32(cxid).int32(opCode);
    }
}
