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
 * The tracked writes of one client that have no result yet. After a lost connection it decides which of them are sent again.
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

    /** Sent on an earlier connection, oldest first. No server has reported on them yet. */
    private final ArrayDeque<Entry<W>> lost = new ArrayDeque<>();

    /** Lost and not executed. They are older than those in {@link #lost}, whose reports decide whether they may be sent again. */
    private final ArrayDeque<Entry<W>> notExecuted = new ArrayDeque<>();

    /** Continues across connections, so that a late write of an old connection is never taken for a newer write. */
    private int sequence;

    /** How many times the client has added credentials. */
    private int credentials;

    /** The transactions of the writes in {@link #unanswered} have higher zxids. */
    private long answeredZxid;

    /** The same for {@link #lost}. */
    private long lostAfterZxid;

    /** See {@link #onDiscarded}. */
    private boolean discarded;
    /** False while the client continues a session that another client has created. */
    private boolean createdSession;

    /**
     * Both consumers get writes that were not executed and never will be, oldest first. They must not call this ledger.
     *
     * @param sendAgain takes a write that the client sends again, with a new xid and before any newer request
     * @param skip takes a write that must fail instead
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

    /** The server of a new connection has offered tracking, with this zxid. */
    public void onOffer(long zxid) {
        answeredZxid = zxid;
        discarded = false;
    }

    /** Returns the xid for the next write. */
    public int nextXid() {
        return TrackedXid.of(sequence, unanswered.size());
    }

    /** The write was sent with {@link #nextXid}. */
    public void onSent(W write, OpCode type) {
        assert !hasLostWrites() : "a new write would overtake the lost ones";
        unanswered.add(new Entry<>(write, nextXid(), type, credentials));
        sequence++;
    }

    /** The client has sent new credentials. Every later connection starts with them. */
    public void onCredentialsAdded() {
        credentials++;
    }

    /** Takes the header of each response, also of a ping. Responses arrive in order, and show no later write of their connection. */
    public void onResponse(int xid, OpCode type, long zxid) {
        if (TrackedXid.isTracked(xid)) {
            unanswered.remove();
        }
        if (type != OpCode.SYNC) { // A sync is the exception: a later write may have completed it.
            answeredZxid = Math.max(answeredZxid, zxid);
        }
    }

    /** The server closes the connection, and has discarded the writes that have no response. */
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

    /** Returns a question about each lost write, oldest first. */
    public List<GetWriteResult> questions() {
        return lost.stream()
                .map(entry -> new GetWriteResult(entry.xid, entry.type, lostAfterZxid))
                .toList();
    }

    /** Takes the status of the oldest lost write. The caller completes that write, unless it was not executed: then a consumer gets it. */
    public void resolveOldest(WriteStatus status) {
        Entry<W> entry = lost.remove();
        if (status != WriteStatus.NOT_EXECUTED) {
            notExecuted.forEach(earlier -> skip.accept(earlier.write));
            notExecuted.clear();
            return;
        }
        notExecuted.add(entry);
        if (lost.isEmpty()) {
            // With further credentials, a write could pass another ACL, or give its znode another ACL.
            notExecuted.forEach(each -> (each.credentials == credentials ? sendAgain : skip).accept(each.write));
            notExecuted.clear();
        }
    }
}
