package io.paddock.server.replica.connection;

/** The claim of one connection of this server to its session. Owned by the replica thread. */
public final class Attachment {

    private final long sessionId;
    private final ClientConnection connection;
    private final int timeoutMs;
    private final ResponseLease lease;

    private long token = SessionMarker.NO_TOKEN;
    private long lastMarker;
    private long confirmedMs;
    private boolean revoked;
    private boolean expiring;

    /** @param nowMs when the client asked for the session; if it gets the session, that lasts for a timeout from then */
    public Attachment(
            long sessionId, ClientConnection connection, int timeoutMs, long nowMs, ResponseLease.OfServer server) {
        this.sessionId = sessionId;
        this.connection = connection;
        this.timeoutMs = timeoutMs;
        this.confirmedMs = nowMs;
        this.lease = connection instanceof ResponseLease own ? own : new ResponseLease();
        lease.begin(server, responseDeadlineMs());
    }

    public long sessionId() {
        return sessionId;
    }

    public ClientConnection connection() {
        return connection;
    }

    public int timeoutMs() {
        return timeoutMs;
    }

    /** {@link SessionMarker#NO_TOKEN} until a leader with markers has accepted the connection. */
    public long token() {
        return token;
    }

    public void setToken(long zxid) {
        token = zxid;
    }

    public void onMarker(long zxid) {
        lastMarker = zxid;
    }

    /** Whether the connection's own marker is not applied yet. A write of an older connection may then still take effect. */
    public boolean awaitsMarker() {
        return lastMarker < token;
    }

    /** Whether a marker of a newer connection was applied. A connection's own marker may be applied before its token is known. */
    public boolean isFenced() {
        return isFencedBy(lastMarker);
    }

    public boolean isFencedBy(long marker) {
        return token != SessionMarker.NO_TOKEN && marker > token;
    }

    public long lastMarker() {
        return lastMarker;
    }

    /** The client was active at that time, and a leader with a quorum knows it. */
    public void onConfirmed(long activeMs) {
        confirmedMs = Math.max(confirmedMs, activeMs);
        lease.extendTo(responseDeadlineMs());
    }

    /** A client that gets its last frame then gives up before the session can expire. */
    private long responseDeadlineMs() {
        return confirmedMs + timeoutMs / 3;
    }

    /** When a held connection must be closed. The client then has a third of its timeout to reach another server. */
    public long holdDeadlineMs() {
        return expiring ? Long.MIN_VALUE : confirmedMs + 2L * timeoutMs / 3;
    }

    /** From now on, no further write of the connection may reach a leader. */
    public void revoke() {
        revoked = true;
        lease.freeze();
    }

    /** A client that has closed its session trusts it no longer, and should get its last responses. */
    public void onClosedByClient() {
        lease.extendTo(Long.MAX_VALUE);
    }

    /** The leader has proposed the session's expiry. The connection closes with that commit, or when this server loses the leader. */
    public void onExpiring() {
        expiring = true;
        lease.freeze();
    }

    public void onSessionEnded() {
        lease.freeze();
    }

    public boolean belongsTo(ClientConnection asking) {
        return !revoked && connection.equals(asking);
    }

    public boolean isRevoked() {
        return revoked;
    }
}
