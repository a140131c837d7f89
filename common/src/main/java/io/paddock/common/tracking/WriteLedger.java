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
 * The tracked writes of one client that have no result yet. After a lost connection, this class decides which of them are sent again.
 *
 * <p>The client sends no other write while {@link #hasLostWrites}, so all lost writes are from one connection. A write is sent again only if
 * neither it nor any later write was executed. So the executed writes are always in the order in which they were first sent.
 *
 * <p>Owned by the client's I/O thread.
 *
 * @param <W> the client's own representation of a write
 */
public final class WriteLedger<W> {

    private record Entry<W>(W write, int xid, OpCode type, int credentials) {}

    private final Consumer<W> sendAgain;
    private final Consumer<W> skip;

    /** Sent on the current connection, oldest first. */
    private final ArrayDeque<Entry<W>> unanswered = new ArrayDeque<>();

    /** Sent on an earlier connection, oldest first. No server has reported their status yet. */
    private final ArrayDeque<Entry<W>> lost = new ArrayDeque<>();

    /** Lost and not executed. They are older than the writes in {@link #lost}, whose status decides whether they may be sent again. */
    private final ArrayDeque<Entry<W>> notExecuted = new ArrayDeque<>();

    /** Continues across connections, so that a late write of an old connection is never mistaken for a newer write. */
    private int sequence;

    /** How many times the client has added credentials. */
    private int credentials;

    /** A lower bound: the transactions of the writes in {@link #unanswered} have higher zxids. */
    private long answeredZxid;

    /** The transactions of the writes in {@link #lost} have higher zxids. */
    private long lostAfterZxid;

    /** See {@link #onDiscarded}. */
    private boolean discarded;
    /** False while the client continues a session that another client has created. */
    private boolean createdSession;

    /**
     * Both consumers get writes that were not executed and never will be, oldest first. They must not call this ledger.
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
        answeredZxid = zxid;
        discarded = false;
    }

    /** Returns the xid for the next write. */
    public int nextXid() {
        return TrackedXid.of(sequence, unanswered.size());
    }

    /** Called after the write was sent with {@link #nextXid}. */
    public void onSent(W write, OpCode type) {
        assert !hasLostWrites() : "a new write would overtake the lost ones";
        unanswered.add(new Entry<>(write, nextXid(), type, credentials));
        sequence++;
    }

    /** Called when the client has sent new credentials. Every later connection starts with them. */
    public void onCredentialsAdded() {
        credentials++;
    }

    /**
     * Called with the header of each response, including pings. Responses arrive in order, and a response's zxid does not cover any later
     * write of its connection.
     */
    public void onResponse(int xid, OpCode type, long zxid) {
        if (TrackedXid.isTracked(xid)) {
            unanswered.remove();
        }
        if (type != OpCode.SYNC) { // A sync is the exception: a later write may have completed it.
            answeredZxid = Math.max(answeredZxid, zxid);
        }
    }

    /** Called when the server announces that it is closing the connection, and has discarded the writes that have no response. */
    public void onDiscarded() {
        discarded = true;
    }

    public void onDisconnected() {
        if (!unanswered.isEmpty()) {
            lost.addAll(unanswered);
            unanswered.clear();
            lostAfterZxid = answeredZxid;
            while (discarded && hasLostWrites()) {
                resolveOldest(WriteStatus.NOT_EXECUTED);
            }
        }
    }

    public boolean hasLostWrites() {
        return !lost.isEmpty();
    }

    /** Returns the write that the next {@link #resolveOldest} concerns, or null. */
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
