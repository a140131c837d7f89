package io.paddock.server.session.connection;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.server.policy.Grants;
import io.paddock.server.policy.Subject;
import io.paddock.server.read.DeferredRead;
import io.paddock.server.replica.stream.Answer;
import java.util.List;

/**
 * A request that has been decoded and has no response yet. It is one of three kinds: a <em>write</em> goes to the replica, a <em>decided</em> request
 * already has its result, and every other request is a <em>read</em>. A sync is a write in an ensemble and a read on a standalone server.
 *
 * <p>Owned by the event loop of its connection.
 */
public final class Request {

    /** A placeholder for the zxid of a decided request. The response then carries the zxid that the tree has when the response is written. */
    public static final long ZXID_OF_TREE = Long.MIN_VALUE;

    /** A result that needs neither the tree nor the replica. */
    public record Decision(ErrorCode err, long zxid) {}

    private final Connection connection;
    private final int xid;
    private final OpCode type;
    private final List<AuthId> identities;
    private final int frameBytes;
    private final long heapBytes;
    private final long receivedNanos;

    /**
     * True if the request counts toward the limit on large requests. Stored because an operator may change the threshold before the
     * response is sent.
     */
    private final boolean large;

    private ClientRequest body;
    private boolean write;
    private boolean last;
    private Decision decision;
    private Answer answer;
    private DeferredRead deferred;
    private Subject subject;
    private Grants allowedBy;

    public Request(
            Connection connection,
            int xid,
            OpCode type,
            ClientRequest body,
            int frameBytes,
            boolean large,
            long receivedNanos) {
        this.connection = connection;
        this.xid = xid;
        this.type = type;
        this.body = body;
        this.identities = connection.identities();
        this.frameBytes = frameBytes;
        this.heapBytes = RequestFootprint.of(body, frameBytes);
        this.large = large;
        this.receivedNanos = receivedNanos;
    }

    public Connection connection() {
        return connection;
    }

    public int xid() {
        return xid;
    }

    /** Returns null for an unknown type. */
    public OpCode type() {
        return type;
    }

    /** Returns null if the body is malformed. For a SASL step, this is the server's token. */
    public ClientRequest body() {
        return body;
    }

    /**
     * Frees the body of a finished write. The batch of applied transactions still references this request until every event loop has
     * reached a later batch, and no memory limit would cover the body during that time.
     */
    public void releaseBody() {
        body = null;
    }

    /** The identities that the connection had when the request arrived. */
    public List<AuthId> identities() {
        return identities;
    }

    public int frameBytes() {
        return frameBytes;
    }

    /** Returns the estimated heap usage of the request. */
    public long heapBytes() {
        return heapBytes;
    }

    public boolean isLarge() {
        return large;
    }

    public long receivedNanos() {
        return receivedNanos;
    }

    public void markAsWrite() {
        write = true;
        last = type == OpCode.CLOSE_SESSION;
    }

    /** Marks a write that the access policy forbids. It is ordered like a read, because its response may depend on the tree. */
    public void markAsRefusedWrite() {
        write = false;
    }

    public boolean isRefusedWrite() {
        return subject != null && !write && decision == null && type.kind() == OpCode.Kind.WRITE;
    }

    /** Returns the client's subject under the access policy when the request arrived, or null if no policy has checked the request. */
    public Subject subject() {
        return subject;
    }

    public void setSubject(Subject client) {
        subject = client;
    }

    /** Returns the access policy's grants at the time of arrival if they allowed this whole read, or else null. */
    public Grants allowedBy() {
        return allowedBy;
    }

    public void setAllowedBy(Grants grants) {
        allowedBy = grants;
    }

    public boolean isWrite() {
        return write;
    }

    /** Turns a read, or a write that is not in flight, into a decided request. */
    public void decide(ErrorCode err, long zxid, boolean closesConnection) {
        decision = new Decision(err, zxid);
        last = closesConnection;
        write = false;
    }

    /** Returns null unless the request is decided. */
    public Decision decision() {
        return decision;
    }

    /** Returns true if the connection closes after the response. */
    public boolean isLast() {
        return last;
    }

    /** The result of a write; null until the replica has responded. */
    public Answer answer() {
        return answer;
    }

    public void setAnswer(Answer newAnswer) {
        answer = newAnswer;
    }

    /** Returns the {@link DeferredRead} if this is a read that later writes may overtake, or else null. */
    public DeferredRead deferred() {
        return deferred;
    }

    void setDeferred(DeferredRead read) {
        deferred = read;
    }
}
