package io.paddock.server.storage.history;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.BigEndian;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.storage.history.ZnodeChange.Cause;
import io.paddock.server.storage.log.LogFormat;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import java.util.Arrays;
import java.util.List;

/**
 * Splits an encoded transaction into its znode changes (storage, section 4.2). It locates the path of each change, but does not decode the
 * rest. Owned by the searching thread.
 */
final class TxnSplitter {

    static final int ZXID_AT = Long.BYTES + Integer.BYTES;
    static final int TIME_AT = ZXID_AT + Long.BYTES;

    /** The size of the type and length fields before each part of a multi. */
    private static final int PART_PREFIX_BYTES = 2 * Integer.BYTES;

    private final LoggedChange change = new LoggedChange();
    private final ChangeVisitor visitor;

    private byte[] bytes;

    /** Adding this to an index of {@link #bytes} gives the offset in the file. */
    private long toFileOffset;

    TxnSplitter(int log, ChangeVisitor visitor) {
        this.visitor = visitor;
        change.log = log;
    }

    /** Passes each change to the visitor. Throws {@link MalformedRecord} if the payload is not a valid transaction. */
    void split(byte[] payload, int from, int length, long fileOffset) {
        bytes = payload;
        toFileOffset = fileOffset - from;
        change.session = BigEndian.int64(bytes, from);
        change.zxid = BigEndian.int64(bytes, from + ZXID_AT);
        change.timeMs = BigEndian.int64(bytes, from + TIME_AT);
        OpCode type = typeAt(from + LogFormat.TYPE_OFFSET);
        int body = from + TxnHeader.BYTES;
        if (type == OpCode.MULTI) {
            splitMulti(body, from + length);
        } else if (type == OpCode.CLOSE_SESSION) {
            splitClose(from, length);
        } else {
            visit(type, type == OpCode.DELETE_CONTAINER ? Cause.CLEANUP : Cause.REQUEST, 0, body, from + length);
        }
    }

    private void splitMulti(int body, int end) {
        require(end - body >= Integer.BYTES, "a multi has no operation count");
        int count = BigEndian.int32(bytes, body);
        int at = body + Integer.BYTES;
        for (int i = 0; i < count; i++) {
            require(end - at >= PART_PREFIX_BYTES, "a multi ends before its last part");
            int length = BigEndian.int32(bytes, at + Integer.BYTES);
            require(length >= 0 && length <= end - at - PART_PREFIX_BYTES, "a part of a multi has a wrong length");
            if (typeAt(at) == OpCode.ERROR) {
                return; // The parts before a failed one had no effect either.
            }
            at += PART_PREFIX_BYTES + length;
        }
        at = body + Integer.BYTES;
        for (int i = 0; i < count; i++) {
            int partEnd = at + PART_PREFIX_BYTES + BigEndian.int32(bytes, at + Integer.BYTES);
            visit(typeAt(at), Cause.MULTI, i, at + PART_PREFIX_BYTES, partEnd);
            at = partEnd;
        }
    }

    /** Uses the full decoder, because a closeSession record has four possible formats. */
    private void splitClose(int from, int length) {
        Txn close =
                LoggedTxn.decode(Arrays.copyOfRange(bytes, from, from + length)).txn();
        List<Path> paths = ((Txn.CloseSession) close).paths();
        change.type = OpCode.DELETE;
        change.cause = Cause.SESSION_END;
        change.index = 0;
        if (paths == null) {
            visitor.onUnlistedClose(change);
            return;
        }
        for (int i = 0; i < paths.size(); i++) {
            change.setEphemeral(i, paths.get(i));
            visitor.onChange(change);
        }
    }

    private void visit(OpCode type, Cause cause, int index, int body, int end) {
        if (Operation.of(type) == null) {
            return;
        }
        require(end - body >= Integer.BYTES, "a change has no path");
        int pathLength = BigEndian.int32(bytes, body);
        require(pathLength >= 0 && pathLength <= end - body - Integer.BYTES, "a path has a wrong length");
        change.type = type;
        change.cause = cause;
        change.index = index;
        change.ephemeral = null;
        change.bodyOffset = body + toFileOffset;
        change.bodyLength = end - body;
        change.bytes = bytes;
        change.pathFrom = body + Integer.BYTES;
        change.pathLength = pathLength;
        visitor.onChange(change);
    }

    private OpCode typeAt(int at) {
        OpCode type = OpCode.of(BigEndian.int32(bytes, at));
        require(type != null, "its type is unknown");
        return type;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new MalformedRecord(problem);
        }
    }
}
