package io.paddock.server.session.connection;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.MultiHeader;
import io.paddock.common.protocol.ReplyHeader;
import io.paddock.common.protocol.Sync;
import io.paddock.common.protocol.WatchEventType;
import io.paddock.common.protocol.WatcherEvent;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.txn.Outcome;
import java.util.List;

/** Frames from the server: their length is known only behind them, so it is patched in. */
public final class Replies {

    private Replies() {}

    /** Begins a frame: answers its start, which {@link #end} wants back. */
    public static int begin(WireOutput out, int xid, long zxid, int err) {
        int start = out.size();
        out.int32(0).int32(xid).int64(zxid).int32(err);
        return start;
    }

    /** Makes the frame that starts there an error without body. */
    public static void fail(WireOutput out, int start, int err) {
        out.truncate(start + Integer.BYTES + ReplyHeader.BYTES);
        out.setInt32(start + Integer.BYTES + 12, err);
    }

    public static void setZxid(WireOutput out, int start, long zxid) {
        out.setInt32(start + 2 * Integer.BYTES, (int) (zxid >>> Integer.SIZE));
        out.setInt32(start + 3 * Integer.BYTES, (int) zxid);
    }

    public static void end(WireOutput out, int start) {
        out.setInt32(start, out.size() - start - Integer.BYTES);
    }

    public static void event(WireOutput out, WatchEventType type, Path path, long zxid) {
        int start = begin(out, ReplyHeader.NOTIFICATION_XID, zxid, 0);
        new WatcherEvent(type, WatcherEvent.SYNC_CONNECTED, path).write(out);
        end(out, start);
    }

    /**
     * Writes the whole response to a write or sync.
     *
     * @param request may be null, except for a sync, a createIfNotExists, and a multi with Keeper's operations
     */
    public static void toWrite(
            WireOutput out, Connection to, int xid, OpCode type, ClientRequest request, long zxid, Outcome outcome) {
        int start = begin(out, xid, zxid, to.errorCode(outcome.err()));
        if (outcome.err() == 0 && request instanceof Sync sync) {
            out.path(sync.path());
        } else if (outcome.err() == 0) {
            written(out, to, type, request, outcome);
        }
        end(out, start);
    }

    /** The body of the reply to a write that succeeded: all that its outcome has, but create answers no stat. */
    public static void written(WireOutput out, Connection to, OpCode type, ClientRequest request, Outcome outcome) {
        if (type == OpCode.CREATE_IF_NOT_EXISTS) {
            out.path(request.path());
            return;
        }
        if (outcome.path() != null) {
            out.path(outcome.path());
        }
        if (outcome.data() != null) {
            out.buffer(outcome.data());
        }
        if (outcome.stat() != null && type != OpCode.CREATE) {
            outcome.stat().write(out);
        }
        if (outcome.parts() != null) {
            List<ClientRequest> ops =
                    request instanceof Multi multi && multi.usesKeeperExtension() ? multi.ops() : null;
            for (int i = 0; i < outcome.parts().size(); i++) {
                part(out, to, ops == null ? null : ops.get(i), outcome.parts().get(i));
            }
            MultiHeader.CLOSING.write(out);
        }
    }

    /** @param op needed only for Keeper's operations, whose transactions have other types */
    private static void part(WireOutput out, Connection to, ClientRequest op, Outcome part) {
        if (part.type() == OpCode.ERROR) {
            // The code stands twice, and err 0 is what parts before the failing one have.
            int err = to.errorCode(part.err());
            multiHeader(out, OpCode.ERROR, err);
            out.int32(err);
            return;
        }
        OpCode type = op != null && op.usesKeeperExtension() ? op.op() : part.type();
        boolean asCreate2 = type == OpCode.CREATE_CONTAINER || type == OpCode.CREATE_TTL;
        multiHeader(out, asCreate2 ? OpCode.CREATE2 : type, 0);
        written(out, to, type, op, part);
    }

    private static void multiHeader(WireOutput out, OpCode type, int err) {
        out.int32(type.code()).bool(false).int32(err);
    }
}
