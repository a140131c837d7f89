package io.paddock.common.tracking;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.GetWriteResult;
import io.paddock.common.protocol.TrackedXid;
import io.paddock.common.protocol.WriteStatus;
import io.paddock.common.protocol.WriteTracking;
import io.paddock.common.wire.WireOutput;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Records one client's tracked writes that have no result yet. A write is <em>tracked</em> if the servers remember its result (see
 * {@link TrackedXid}). A write is <em>lost</em> if its connection closed before the response arrived. After reconnecting, the client asks a
 * server for the status of each lost write, and this class decides which writes are sent again.
 *
 * <p>The client sends no other write while {@link #hasLostWrites} is true, so all lost writes are from one connection. A write is sent
 * again only if neither it nor any later write was executed. So the executed writes are always in the order in which they were first sent.
 *
 * <p>Owned by the client's I/O thread.
 *
 * @param <W> the client's own representation of a write
 */
public final class WriteLedger<W> {

    private record Entry<W>(W write, int xid, OpCode type, int credentials) {}

    private final Consumer<W> sendAgain;
    private final Consumer<W> skip;

    /** The writes that await a response on the current connection, oldest first. */
    private final ArrayDeque<Entry<W>> pending = new ArrayDeque<>();

    /** The writes that were sent on an earlier connection and got no response, oldest first. No server has reported their status yet. */
    private final ArrayDeque<Entry<W>> lost = new ArrayDeque<>();

    /**
     * The lost writes that are known not to have been executed. They are older than the writes in {@link #lost}, whose status decides
     * whether they may be sent again.
     */
    private final ArrayDeque<Entry<W>> notExecuted = new ArrayDeque<>();

    /**
     * Counts the tracked writes. It is not reset for a new connection, so that a late write of an old connection is never mistaken for a
     * newer write.
     */
    private int sequence;

    /** How many times the client has added credentials. */
    private int credentials;

    /** A lower bound: the transactions of the writes in {@link #pending} have higher zxids. */
    private long lastResponseZxid;

    /** The transactions of the writes in {@link #lost} have higher zxids. */
    private long lostAfterZxid;

    /** True if the server has announced that it discarded the pending writes of the current connection. */
    private boolean discarded;
    /** False while the client continues a session that another client has created. */
    private boolean createdSession;

    /**
     * Creates a ledger. Both consumers receive writes that were not executed and never will be, oldest first. The consumers must not call
     * this ledger.
     *
     * @param sendAgain receives a write that the client must send again, with a new xid and before any newer request
     * @param skip receives a write that must fail instead
     */
    public WriteLedger(Consumer<W> sendAgain, Consumer<W> skip) {
        this.sendAgain = sendAgain;
        this.skip = skip;
    }

    /** Writes the connect request. Only the creator of a session asks for tracking, because two clients would use the same xids. */
    public void writeConnectRequest(ConnectRequest request, WireOutput out) {
        createdSession |= request.sessionId() == 0;
        if (createdSession) {
            WriteTracking.writeAsking(request, out);
        } else {
            request.write(out);
        }
    }

    /** Called when the server of a new connection has offered tracking with this zxid. */
    public void onOffer(long zxid) {
        lastResponseZxid = zxid;
        discarded = false;
    }

    /** Returns the xid for the next write. */
    public int nextXid() {
        return TrackedXid.of(sequence, pending.size());
    }

    /** Called after the write was sent with {@link #nextXid}. */
    public void onSent(W write, OpCode type) {
        assert !hasLostWrites() : "a new write would overtake the lost ones";
        pending.add(new Entry<>(write, nextXid(), type, credentials));
        sequence++;
    }

    /** Called when the client has sent new credentials. Every later connection starts with them. */
    public void onCredentialsAdded() {
        credentials++;
    }

    /**
     * Called with the header of each response, including pings. Responses arrive in order, and every later write on the connection gets a
     * higher zxid than the zxid in the response, unless the response is for a sync.
     */
    public void onResponse(int xid, OpCode type, long zxid) {
        if (TrackedXid.isTracked(xid)) {
            pending.remove();
        }
        if (type != OpCode.SYNC) { // The zxid in a sync response may be that of a later write.
            lastResponseZxid = Math.max(lastResponseZxid, zxid);
        }
    }

    /** Called when the server announces that it is closing the connection, and has discarded the writes that have no response. */
    public void onDiscarded() {
        discarded = true;
    }

    public void onDisconnected() {
        if (!pending.isEmpty()) {
            lost.addAll(pending);
            pending.clear();
            lostAfterZxid = lastResponseZxid;
            while (discarded && hasLostWrites()) {
                resolveOldest(WriteStatus.NOT_EXECUTED);
            }
        }
    }

    public boolean hasLostWrites() {
        return !lost.isEmpty();
    }

    /** Returns the oldest lost write, which the next call of {@link #resolveOldest} resolves, or null if there is none. */
    public W oldestLost() {
        return lost.isEmpty() ? null : lost.element().write;
    }

    /** Returns a status request for each lost write, oldest first. */
    public List<GetWriteResult> questions() {
        return lost.stream()
                .map(entry -> new GetWriteResult(entry.xid, entry.type, lostAfterZxid))
                .toList();
    }

    /**
     * Records the status of the oldest lost write. A write that was not executed is passed to one of the consumers. The caller completes any
     * other write.
     */
    public void resolveOldest(WriteStatus status) {
        Entry<W> entry = lost.remove();
        if (status != WriteStatus.NOT_EXECUTED) {
            notExecuted.forEach(earlier -> skip.accept(earlier.write));
            notExecuted.clear();
            return;
        }
        notExecuted.add(entry);
        if (lost.isEmpty()) {
            // With additional credentials, a resent write could pass a different ACL check, or give its znode a
            // different ACL.
            notExecuted.forEach(each -> (each.credentials == credentials ? sendAgain : skip).accept(each.write));
            notExecuted.clear();
        }
    }
}
