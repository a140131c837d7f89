package io.paddock.common.protocol;

import io.paddock.common.OpCode;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;

/**
 * Requests the outcome of a write that this session sent on an earlier connection (client protocol, section 3.12). Wire format: xid int32,
 * type int32, afterZxid int64.
 *
 * @param xid the write's xid; see {@link TrackedXid}
 * @param type the write's operation
 * @param afterZxid a lower bound: if the write was executed, its zxid is higher than this value
 */
public record GetWriteResult(int xid, OpCode type, long afterZxid) implements ClientRequest {

    public static GetWriteResult read(WireInput in) {
        int xid = in.int32();
        int code = in.int32();
        OpCode type = OpCode.of(code);
        if (!TrackedXid.isTracked(xid) || type == null || !canTrack(type)) {
            throw new MalformedRecord("a request with xid " + xid + " and type " + code + " is not tracked");
        }
        return new GetWriteResult(xid, type, in.int64());
    }

    /** Returns true if a server can build the response to this request from the request's type and its transaction. */
    public static boolean canTrack(ClientRequest request) {
        return canTrack(request.op()) && !(request instanceof Multi && request.usesKeeperExtension());
    }

    private static boolean canTrack(OpCode type) {
        return type.kind() == OpCode.Kind.WRITE
                && type != OpCode.CLOSE_SESSION
                && type != OpCode.CREATE_IF_NOT_EXISTS
                && type != OpCode.RAISE_VERSIONS;
    }

    @Override
    public OpCode op() {
        return OpCode.GET_WRITE_RESULT;
    }

    @Override
    public void write(WireOutput out) {
        out.int32(xid).int32(type.code()).int64(afterZxid);
    }
}
