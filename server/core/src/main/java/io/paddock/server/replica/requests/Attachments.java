package io.paddock.server.replica.requests;

import io.paddock.server.replica.connection.Attachment;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.replica.connection.ResponseLease;
import io.paddock.server.replica.connection.Resumption;
import io.paddock.server.replica.connection.Revocation;
import io.paddock.server.replica.connection.SessionMarker;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.replica.stream.AppliedStream;
import io.paddock.server.zab.ages.ActivityTimes;
import io.paddock.server.zab.ages.Grace;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tracks which connection of this server may use each session, and for how long that session is safe from expiry. The writes of a closed
 * connection can still arrive, so only a connection with a current entry may write. Any connection may close the session.
 *
 * <p>When a client reconnects, a leader that writes markers commits a {@link SessionMarker}. The marker's zxid is the new connection's
 * token, and the marker <em>fences</em> the older connections, so that they can no longer write. A session is safe from expiry for one
 * timeout after its last <em>confirmed</em> activity, which is activity that a leader with a quorum knows of.
 *
 * <p>Owned by the replica thread.
 */
public final class Attachments {

    /**
     * @param activeMs when the client was active, on the clock of {@link StepTime#nowMs}
     * @param reportedMs when the activity was reported to the role, on the clock of {@link StepTime#memberMs}
     */
    private record Activity(Attachment attachment, long activeMs, long reportedMs) {}

    private final AppliedStream stream;
    private final StepTime time;

    private final Map<Long, Attachment> bySession = new LinkedHashMap<>();
    private final ArrayDeque<Activity> unconfirmed = new ArrayDeque<>();
    /** The pending reconnects. Includes attachments that a newer connection has replaced, because their clients wait for a response too. */
    private final Set<Attachment> resuming = new LinkedHashSet<>();

    private ResponseLease.OfServer leases = new ResponseLease.OfServer();

    public Attachments(AppliedStream stream, StepTime time) {
        this.stream = stream;
        this.time = time;
    }

    /** Returns the session's attachment, or null. */
    Attachment of(long sessionId) {
        return bySession.get(sessionId);
    }

    public Collection<Attachment> all() {
        return bySession.values();
    }

    /** Attaches the connection of a new session, or of a local one. Neither needs a marker. */
    public Attachment attach(long sessionId, ClientConnection connection, int timeoutMs) {
        Attachment attachment = replace(sessionId, connection, timeoutMs);
        attachment.setToken(SessionMarker.FIRST_TOKEN);
        return attachment;
    }

    /** See {@link Attachment#becomeGlobal}. */
    void makeGlobal(Attachment attachment) {
        attachment.becomeGlobal(time.nowMs(), leases);
    }

    private Attachment replace(long sessionId, ClientConnection connection, int timeoutMs) {
        Attachment attachment = new Attachment(sessionId, connection, timeoutMs);
        Attachment former = bySession.put(sessionId, attachment);
        if (former != null) {
            former.revoke(); // The old connection's event loop closes it when the new connection opens.
            attachment.onMarker(former.lastMarker());
        }
        return attachment;
    }

    // Reconnecting.

    /** Called when a client asks to resume its session. The role then calls {@link #grant} or {@link #refuse}. */
    public Resumption beginResumption(long sessionId, ClientConnection connection, int timeoutMs) {
        Attachment attachment = replace(sessionId, connection, timeoutMs);
        makeGlobal(attachment);
        resuming.add(attachment);
        return new Resumption(attachment);
    }

    /**
     * Lets the client resume its session. Call only if every write of the session's earlier connections is committed on this server, or
     * precedes the marker that the token identifies.
     */
    public void grant(Resumption resumption, long token) {
        Attachment attachment = resumption.attachment();
        if (!resuming.remove(attachment)) {
            return; // The reconnect was refused before its sync completed.
        }
        attachment.setToken(token);
        closeIfFenced(attachment);
        if (attachment.isRevoked()) {
            turnAway(attachment);
        } else {
            stream.resumed(resumption);
        }
    }

    /**
     * Notifies the client that it cannot resume its session.
     *
     * @param inTree true if the session's closing is not committed yet, so that a later leader may continue the session
     */
    public void refuse(Resumption resumption, boolean inTree) {
        Attachment attachment = resumption.attachment();
        if (resuming.remove(attachment)) {
            stream.opened(resumption.refusal());
            close(attachment, CloseReason.SESSION_MOVED);
            if (!inTree) {
                bySession.remove(attachment.sessionId(), attachment);
            }
        }
    }

    /** Cancels all pending reconnects, because the leader is gone and may or may not have proposed their markers. */
    public void cancelResumptions() {
        cancelResumptionsIf(each -> true);
    }

    /** Cancels the reconnects that have waited for a third of their timeout, so that their clients have time to try other servers. */
    public void cancelOverdueResumptions() {
        cancelResumptionsIf(each -> each.responseDeadlineMs() <= time.nowMs());
    }

    private void cancelResumptionsIf(Predicate<Attachment> condition) {
        for (Attachment attachment : resuming.stream().filter(condition).toList()) {
            resuming.remove(attachment);
            close(attachment, CloseReason.SESSION_MOVED);
            turnAway(attachment);
        }
    }

    /** Closes a connection that still waits for its session, so that the client tries another server. */
    public void turnAway(Attachment attachment) {
        stream.opened(SessionOpened.elsewhere(attachment.connection(), attachment.sessionId()));
    }

    // Closing.

    public void onMarker(long sessionId, long zxid) {
        Attachment attachment = of(sessionId);
        if (attachment != null) {
            attachment.onMarker(zxid);
            closeIfFenced(attachment);
            if (zxid == attachment.token() && !attachment.isRevoked()) {
                stream.resumed(new Resumption(attachment));
            }
        }
    }

    /**
     * Returns the zxid of the session's last marker since the session was attached to this server, or 0. That marker also fences the
     * connections that were replaced on this server.
     */
    public long lastMarker(long sessionId) {
        Attachment attachment = of(sessionId);
        return attachment == null ? 0 : attachment.lastMarker();
    }

    private void closeIfFenced(Attachment attachment) {
        if (attachment.isFenced()) {
            close(attachment, CloseReason.SESSION_MOVED);
        }
    }

    /** Does nothing if the attachment is null or revoked. */
    public void close(Attachment attachment, CloseReason reason) {
        if (attachment != null && !attachment.isRevoked()) {
            attachment.revoke();
            stream.revoked(new Revocation(attachment.sessionId(), reason));
        }
    }

    public void onSessionEnded(long sessionId) {
        Attachment attachment = bySession.remove(sessionId);
        if (attachment != null) {
            attachment.onSessionEnded();
        }
    }

    /** Called when this server has stopped serving its clients. No more requests arrive from the old connections. */
    public void clear() {
        bySession.clear();
        unconfirmed.clear();
        resuming.clear();
        leases = new ResponseLease.OfServer();
    }

    // Confirming.

    /** Allows responses on every connection until the given time, on the clock of {@link StepTime#nowMs}. */
    public void connectedUntil(long ms) {
        leases.connectedUntil(ms);
    }

    public void onActive(long sessionId, long activeMs) {
        Attachment attachment = of(sessionId);
        if (attachment != null && attachment.isGlobal() && !attachment.isRevoked()) {
            attachment.onActive(activeMs, Grace.periodMs(attachment.timeoutMs()), time.nowMs());
            unconfirmed.add(new Activity(attachment, activeMs, time.memberMs()));
        }
    }

    public void onExpiring(long sessionId) {
        Attachment attachment = of(sessionId);
        if (attachment != null) {
            attachment.onExpiring();
        }
    }

    public void confirmBefore(long ms, Predicate<Attachment> getsGrace) {
        while (!unconfirmed.isEmpty() && unconfirmed.peek().reportedMs < ms) {
            Activity activity = unconfirmed.remove();
            activity.attachment.onConfirmed(activity.activeMs);
            if (getsGrace.test(activity.attachment)) {
                activity.attachment.onGranted(activity.activeMs, Grace.periodMs(activity.attachment.timeoutMs()));
            }
        }
    }

    /**
     * Reports the unconfirmed activity again, to a new role. Old activity could renew a dead client's session: an older leader treats it
     * as current, and no leader counts from before its own start. Activity older than a third of the timeout is therefore dropped; a live
     * client has pinged again by then.
     */
    public void reportAgain(Serving serving) {
        Map<Long, Long> latestMs = new LinkedHashMap<>();
        for (int left = unconfirmed.size(); left > 0; left--) {
            Activity activity = unconfirmed.remove();
            if (time.nowMs() - activity.activeMs <= activity.attachment.timeoutMs() / 3) {
                latestMs.merge(activity.attachment.sessionId(), activity.activeMs, Math::max);
                unconfirmed.add(new Activity(activity.attachment, activity.activeMs, time.memberMs()));
            }
        }
        ActivityTimes times = new ActivityTimes();
        latestMs.forEach(times::put);
        serving.touchedEarlier(times);
    }
}
