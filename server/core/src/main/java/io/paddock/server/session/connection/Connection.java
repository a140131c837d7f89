package io.paddock.server.session.connection;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.server.flow.Credit;
import io.paddock.server.flow.WriteBatcher;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.ResponseLease;
import java.util.List;

/** One client connection: its identities, its phase, its request queue and its output. Owned by its event loop. */
public final class Connection {

    public enum Phase {
        /** No frame has arrived. */
        NEW,
        /** The connection carries a four-letter command instead of a session. */
        COMMAND,
        /** The connect request waits for the tree lock. */
        CONNECTING,
        /** The replica is opening or resuming the session. */
        OPENING,
        OPEN,
        /**
         * A SASL step or a custom authentication provider runs on another thread. Later requests wait, because they use the new identities.
         */
        AUTHENTICATING,
        /** The last request has arrived. The connection closes after its response. */
        CLOSING,
        /** No further responses are sent. This phase is final. */
        DISCONNECTED
    }

    private final ResponseLease id = new ResponseLease();
    private final ClientLink transport;
    private final Credit credit;
    private final RequestQueue requests;
    private final Output output = new Output();
    private final ConnectionStats stats = new ConnectionStats();
    private final WriteBatcher.Client batching = new WriteBatcher.Client();

    private Phase phase = Phase.NEW;
    private List<AuthId> identities;
    private long sessionId;
    private int timeoutMs;
    private long lastActiveMs;

    /** True if {@link #lastActiveMs} has not been reported to the replica yet. */
    private boolean activityUnreported;

    private boolean sessionEnded;

    /** True if the connection is in its event loop's {@code ReadyQueue} of connections that have work. */
    private boolean ready;

    public Connection(ClientLink transport, Credit credit, List<AuthId> identities) {
        this.transport = transport;
        this.credit = credit;
        this.requests = new RequestQueue(credit);
        this.identities = identities;
    }

    /** Returns the object that identifies this connection to the replica. */
    public ClientConnection id() {
        return id;
    }

    public ClientLink link() {
        return transport;
    }

    public Credit credit() {
        return credit;
    }

    public RequestQueue requests() {
        return requests;
    }

    Output output() {
        return output;
    }

    public ConnectionStats stats() {
        return stats;
    }

    public WriteBatcher.Client batching() {
        return batching;
    }

    public Phase phase() {
        return phase;
    }

    public void moveTo(Phase next) {
        assert phase != Phase.DISCONNECTED : "a disconnected connection cannot become " + next;
        phase = next;
    }

    public boolean isDisconnected() {
        return phase == Phase.DISCONNECTED;
    }

    /**
     * Returns false if the connection is {@linkplain Credit#isPaused paused} or carries a four-letter command. The {@code cons} command
     * shows this as the socket's read interest.
     */
    public boolean isRead() {
        return !credit.isPaused() && phase != Phase.COMMAND;
    }

    public List<AuthId> identities() {
        return identities;
    }

    /** Sets the identities for requests that arrive from now on. */
    public void authenticateAs(List<AuthId> newIdentities) {
        stats.identitiesUnreported |= !newIdentities.equals(identities);
        identities = newIdentities;
    }

    /** Returns whether the identities have changed since the previous call. */
    public boolean takeIdentityChange() {
        boolean changed = stats.identitiesUnreported;
        stats.identitiesUnreported = false;
        return changed;
    }

    /** Records why the connection is about to close. Only the first cause is kept. */
    public void closingFor(DisconnectCause cause) {
        if (stats.disconnectCause == null) {
            stats.disconnectCause = cause;
        }
    }

    public DisconnectCause disconnectCause() {
        return stats.disconnectCause == null ? DisconnectCause.OTHER : stats.disconnectCause;
    }

    public void onSessionOpened(long newSessionId, int newTimeoutMs, long nowMs) {
        moveTo(Phase.OPEN);
        sessionId = newSessionId;
        timeoutMs = newTimeoutMs;
        lastActiveMs = nowMs;
    }

    /** Returns 0 until the session is open. */
    public long sessionId() {
        return sessionId;
    }

    public int timeoutMs() {
        return timeoutMs;
    }

    /** Called when the session was closed or has expired. The connection closes after its pending responses are sent. */
    public void onSessionEnded() {
        sessionEnded = true;
        closingFor(DisconnectCause.SESSION_ENDED);
    }

    public boolean hasSessionEnded() {
        return sessionEnded;
    }

    /** Returns the code to send for this error. A ClickHouse client gets APIError instead of QuotaExceeded, which would crash it. */
    public int errorCode(int err) {
        return requests.isClickHouse() && err == ErrorCode.QUOTA_EXCEEDED.code() ? ErrorCode.API_ERROR.code() : err;
    }

    public void onActive(long nowMs) {
        activityUnreported = true;
        lastActiveMs = nowMs;
    }

    /** Counts the client as active although no packet was read. */
    public void presumeActive(long nowMs) {
        stats.packetBeforePresumedMs = lastPacketMs();
        stats.presumedActiveMs = nowMs;
        onActive(nowMs);
    }

    /** Returns the time of the last packet. It is derived from {@link #lastActiveMs}, so that a request needs to store only one timestamp. */
    public long lastPacketMs() {
        return lastActiveMs == stats.presumedActiveMs ? stats.packetBeforePresumedMs : lastActiveMs;
    }

    public long lastActiveMs() {
        return lastActiveMs;
    }

    /** Returns whether the client was active since the previous call. */
    public boolean takeActivity() {
        boolean active = activityUnreported;
        activityUnreported = false;
        return active;
    }

    public boolean hasUnreportedActivity() {
        return activityUnreported;
    }

    public ResponseLease lease() {
        return id;
    }

    /**
     * Returns true if the output is withheld because the {@link ResponseLease} has expired, which means that no leader has confirmed the
     * session recently.
     */
    public boolean isMuted() {
        return output.muted;
    }

    public void setMuted(boolean value) {
        output.muted = value;
    }

    public long unsentBytes() {
        return output.buffer == null ? 0 : output.length();
    }

    public boolean isReady() {
        return ready;
    }

    public void setReady(boolean value) {
        ready = value;
    }
}
