package io.paddock.server.storage.history;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.storage.history.ZnodeChange.Cause;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.TxnHeader;
import java.util.Arrays;

/**
 * A znode change as it is stored in a transaction log, before it is decoded. A scan reuses one instance, so that it creates no garbage in a
 * running server. Owned by the searching thread.
 */
final class LoggedChange {

    long zxid;
    int index;
    long timeMs;
    long session;
    OpCode type;
    Cause cause;

    /** The index of the log file in {@link RetainedLogs}. The next two fields locate the change's body in that file. */
    int log;

    long bodyOffset;
    int bodyLength;

    /** The path of an ephemeral that was deleted with its session. Such a change has no body. Null for other changes. */
    Path ephemeral;

    /** The path of a copy, if {@link NewestMatches} was asked to keep it. Otherwise null. */
    Path keptPath;

    /** Holds the path, which is the first field of every body. Valid only during a call of the {@link ChangeVisitor}. */
    byte[] bytes;

    int pathFrom;
    int pathLength;

    /** Makes this the deletion of an ephemeral by the current transaction. */
    void setEphemeral(int number, Path path) {
        index = number;
        ephemeral = path;
        bytes = path.utf8();
        pathFrom = 0;
        pathLength = path.length();
    }

    /** Copies the fields that stay valid after the visitor's call. */
    void copyFrom(LoggedChange other) {
        zxid = other.zxid;
        index = other.index;
        timeMs = other.timeMs;
        session = other.session;
        type = other.type;
        cause = other.cause;
        log = other.log;
        bodyOffset = other.bodyOffset;
        bodyLength = other.bodyLength;
        ephemeral = other.ephemeral;
    }

    Position position() {
        return new Position(zxid, index);
    }

    /** Returns the path. May be called only from the visitor. */
    Path path() {
        return ephemeral != null ? ephemeral : Path.ofUtf8(Arrays.copyOfRange(bytes, pathFrom, pathFrom + pathLength));
    }

    /** Returns the change as a separate transaction. May be called only from the visitor. */
    LoggedTxn decode() {
        return decode(bytes, pathFrom - Integer.BYTES);
    }

    /** Like {@link #decode()}, but for a body that was read from the file again. Throws {@link io.paddock.common.wire.MalformedRecord}. */
    LoggedTxn decode(byte[] in, int bodyFrom) {
        WireOutput out = new WireOutput(TxnHeader.BYTES);
        new TxnHeader(session, 0, zxid, timeMs, type).write(out);
        if (ephemeral != null) {
            return LoggedTxn.decode(out.path(ephemeral).toByteArray());
        }
        byte[] payload = Arrays.copyOf(out.array(), TxnHeader.BYTES + bodyLength);
        System.arraycopy(in, bodyFrom, payload, TxnHeader.BYTES, bodyLength);
        return LoggedTxn.decode(payload);
    }
}
