package io.paddock.server.replica.connection;

import io.paddock.common.ErrorCode;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;

/**
 * The transaction that a leader commits before a session is served on a new connection. It is an error transaction, so it changes no data, and
 * every ZooKeeper version can log and apply it.
 *
 * <p>The zxid of a marker is the <em>fencing token</em> of the new connection. Each write carries the token of its connection to the leader,
 * which refuses the write if it has proposed a later marker. A server that applies a later marker closes the connection. Together, these two rules
 * keep a session's old connections from writing, under this leader and under all later ones.
 */
public final class SessionMarker {

    /**
     * The cxid of a marker. Client libraries use only a few small negative xids. If a client sends this xid anyway, the worst result is
     * that its own connection is closed.
     */
    public static final int CXID = TxnHeader.SESSION_MARKER_CXID;

    /** The token of the connection that created its session. */
    public static final long FIRST_TOKEN = 0;
    /**
     * Means that a write has no token. A token travels in the zxid field of a REQUEST packet, and ZooKeeper sends this value in that field.
     * For a write without a token, the leader checks which server the write comes from.
     */
    public static final long NO_TOKEN = -1;

    private SessionMarker() {}

    public static boolean isMarker(LoggedTxn txn) {
        return txn.header().cxid() == CXID && isSessionMoved(txn);
    }

    public static boolean isSessionMoved(LoggedTxn txn) {
        return txn.txn() instanceof Txn.Failure failure && failure.err() == ErrorCode.SESSION_MOVED.code();
    }
}
