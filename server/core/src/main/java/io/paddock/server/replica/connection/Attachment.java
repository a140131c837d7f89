package io.paddock.server.replica.connection;

/**
 * Binds one client connection of this server to its session.
 *
 * <p>When a client reconnects, a leader that writes markers commits a {@link SessionMarker}. A ZooKeeper leader writes none. The marker's
 * zxid is the fencing token of the new connection, and the session's older connections can no longer write. An attachment stores this
 * token. It also stores the last client activity that the leader has confirmed, which determines how long the session is safe from expiry.
 * A local session has no deadlines: it holds no lock, and no other server can expire it.
 *
 * <p>Owned by the replica thread.
 */
public final class Attachment {

    private final long sessionId;
    private final ClientConnection connection;
    private final int timeoutMs;
    private final ResponseLease lease;

    private long token = SessionMarker.NO_TOKEN;
    private long lastMarker;
    private boolean global;
    private long confirmedMs;
    /** The end of the latest grace period. */
    private long graceEndMs = Long.MIN_VALUE;
    /** The grace period holds a silent client only until then, because the leader need not wait for it after a report without the session. */
    private long silentAtMs = Long.MIN_VALUE;

    private boolean revoked;
    private boolean expiring;

    public Attachment(long sessionId, ClientConnection connection, int timeoutMs) {
        this.sessionId = sessionId;
        this.connection = connection;
        this.timeoutMs = timeoutMs;
        this.lease = connection instanceof ResponseLease own ? own : new ResponseLease();
    }

    /**
     * Starts the deadlines. Call before asking a leader to create or resume the session. If that request succeeds, the session lasts at least
     * one timeout from {@code nowMs}.
     */
    public void becomeGlobal(long nowMs, ResponseLease.OfServer server) {
        global = true;
        confirmedMs = nowMs;
        lease.begin(server, responseDeadlineMs());
    }

    public boolean isGlobal() {
        return global;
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

    /** Returns the fencing token, or {@link SessionMarker#NO_TOKEN} until a leader that writes markers has accepted the connection. */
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

    /** Records that the client was active at {@code activeMs}, and that a leader with a quorum knows this. */
    public void onConfirmed(long activeMs) {
        confirmedMs = Math.max(confirmedMs, activeMs);
        lease.extendTo(responseDeadlineMs());
    }

    /** Starts a grace period of {@code periodMs} at confirmed activity. */
    public void onGranted(long activeMs, long periodMs) {
        graceEndMs = Math.max(graceEndMs, activeMs + periodMs);
        postponeSilence(activeMs, periodMs);
        lease.extendTo(graceEndMs);
    }

    /** Records activity that is not confirmed yet. */
    public void onActive(long activeMs, long periodMs, long nowMs) {
        if (nowMs < silentAtMs) {
            postponeSilence(activeMs, periodMs);
        }
    }

    private void postponeSilence(long activeMs, long periodMs) {
        silentAtMs = Math.max(silentAtMs, activeMs + Math.min(periodMs, 2L * timeoutMs / 3));
    }

    /**
     * Returns the last time at which this server may send anything on the connection while it may be cut off from the quorum, unless a grace
     * period lasts longer. A client that receives nothing after that time disconnects before its session can expire.
     */
    public long responseDeadlineMs() {
        return confirmedMs + timeoutMs / 3;
    }

    /**
     * Returns the time at which the connection must be closed if this server has no leader or no quorum. The client then has a third of its
     * timeout to reach another server.
     */
    public long holdDeadlineMs() {
        if (!global) {
            return Long.MAX_VALUE;
        }
        long withGraceMs = Math.min(graceEndMs + timeoutMs / 3, silentAtMs);
        return expiring ? Long.MIN_VALUE : Math.max(confirmedMs + 2L * timeoutMs / 3, withGraceMs);
    }

    /** Revokes the connection's use of the session. From now on, no write from the connection may reach a leader. */
    public void revoke() {
        revoked = true;
        lease.freeze();
    }

    /**
     * Removes the response deadline. A client that has closed its session no longer depends on the session being alive, and should get its
     * last responses.
     */
    public void onClosedByClient() {
        lease.extendTo(Long.MAX_VALUE);
    }

    /** Called when the leader has proposed the session's expiry. The connection closes on that commit, or when this server loses the leader. */
    public void onExpiring() {
        expiring = true;
        lease.freeze();
    }

    /** The pending writes of a global session must not be forwarded again, because the next leader would take it for a local session. */
    public void onSessionEnded() {
        revoked |= global;
        lease.freeze();
    }

    public boolean belongsTo(ClientConnection requester) {
        return !revoked && connection.equals(requester);
    }

    public boolean isRevoked() {
        return revoked;
    }
}
