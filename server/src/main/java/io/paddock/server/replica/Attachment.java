package io.paddock.server.replica;

/** The claim of one connection of this server to its session. Owned by the replica thread. */
final class Attachment {

    private final long sessionId;
    private final ClientConnection connection;
    private final int timeoutMs;
    private final ResponseLease lease;

    private long token = SessionMarker.NO_TOKEN;
    private long lastMarker;
    private long confirmedMs;
    private boolean revoked;

    /** @param nowMs when the client asked for the session; if it gets the session, that lasts for a timeout from then */
    Attachment(long sessionId, ClientConnection connection, int timeoutMs, long nowMs, ResponseLease.OfServer server) {
        this.sessionId = sessionId;
        this.connection = connection;
        this.timeoutMs = timeoutMs;
        this.confirmedMs = nowMs;
        this.lease = connection instanceof ResponseLease own ? own : new ResponseLease();
        lease.begin(server, responseDeadlineMs());
    }

    long sessionId() {
        return sessionId;
    }

    ClientConnection connection() {
        return connection;
    }

    int timeoutMs() {
        return timeoutMs;
    }

    /** {@link SessionMarker#NO_TOKEN} until a leader with markers has accepted the connection. */
    long token() {
        return token;
    }

    void setToken(long zxid) {
        token = zxid;
    }

    void onMarker(long zxid) {
        lastMarker = zxid;
    }

    /** Whether a marker of a newer connection was applied. A connection's own marker is applied before its token is known. */
    boolean isFenced() {
        return isFencedBy(lastMarker);
    }

    boolean isFencedBy(long marker) {
        return token != SessionMarker.NO_TOKEN && marker > token;
    }

    long lastMarker() {
        return lastMarker;
    }

    /** The client was active at that time, and a leader with a quorum knows it. */
    void onConfirmed(long activeMs) {
        confirmedMs = Math.max(confirmedMs, activeMs);
        lease.extendTo(responseDeadlineMs());
    }

    /** A client that gets its last frame then gives up before the session can expire. */
    private long responseDeadlineMs() {
        return confirmedMs + timeoutMs / 3;
    }

    /** When a held connection must be closed. The client then has a third of its timeout to reach another server. */
    long holdDeadlineMs() {
        return confirmedMs + 2L * timeoutMs / 3;
    }

    /** From now on, no further write of the connection may reach a leader. */
    void revoke() {
        revoked = true;
        lease.freeze();
    }

    /** A client that has closed its session trusts it no longer, and should get its last responses. */
    void onClosedByClient() {
        lease.extendTo(Long.MAX_VALUE);
    }

    void onSessionEnded() {
        lease.freeze();
    }

    boolean belongsTo(ClientConnection asking) {
        return !revoked && connection.equals(asking);
    }

    boolean isRevoked() {
        return revoked;
    }
}
