package io.paddock.server.zab;

import io.paddock.common.Path;
import io.paddock.common.wire.BigEndian;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import java.util.Arrays;

/**
 * The data of a REQUEST: sessionId int64, cxid int32, opcode int32, and the request record as the client sent it.
 *
 * @param body to the end of the data
 */
public record ForwardedRequest(long sessionId, int cxid, int opCode, byte[] body) {

    private static final int HEADER_BYTES = 16;

    /** Throws {@link io.paddock.common.wire.MalformedRecord}. */
    public static ForwardedRequest read(byte[] data) {
        WireInput in = new WireInput(data == null ? new byte[0] : data);
        long sessionId = in.int64();
        int cxid = in.int32();
        int opCode = in.int32();
        byte[] body = new byte[in.remaining()];
        System.arraycopy(data, in.position(), body, 0, body.length);
        return new ForwardedRequest(sessionId, cxid, opCode, body);
    }

    public byte[] toBytes() {
        return writeHeader(new WireOutput(HEADER_BYTES + body.length), sessionId, cxid, opCode)
                .raw(body)
                .array();
    }

    /** Begins the data of a REQUEST, whose body is to be written behind it. */
    public static WireOutput writeHeader(WireOutput out, long sessionId, int cxid, int opCode) {
        return out.int64(sessionId).int32(cxid).int32(opCode);
    }

    /** What the body of that REQUEST begins with, if that could be a path; else null. A guess: nothing is to be decided by it. */
    public static Path likelyPath(QuorumPacket request) {
        byte[] data = request.data();
        int from = HEADER_BYTES + Integer.BYTES;
        int length = data == null || data.length < from ? 0 : BigEndian.int32(data, HEADER_BYTES);
        return length > 0 && length <= data.length - from
                ? Path.ofUtf8(Arrays.copyOfRange(data, from, from + length))
                : null;
    }
}
