package io.paddock.server.session;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.ConnectRequest;
import io.paddock.common.protocol.ConnectResponse;
import io.paddock.common.protocol.ProtectedSession;
import io.paddock.common.protocol.WriteTracking;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.replica.stream.WakeFilter;
import io.paddock.server.session.connection.ConnectRefusal;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.DisconnectCause;
import io.paddock.server.session.connection.Outbox;
import io.paddock.server.session.connection.Replies;
import io.paddock.server.session.pipeline.FullDiskConnects;
import io.paddock.server.session.pipeline.ServingMode;
import io.paddock.server.session.pipeline.ShardServices;
import io.paddock.server.session.pipeline.Submissions;
import io.paddock.server.tree.Tree;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Takes a connection from its connect request to an open session, or closes it (client protocol, section 2). Owned by the event loop. */
final class Handshakes {

    private record Handshake(Connection connection, ConnectRequest request, boolean asksForTracking) {}

    private final Tree tree;
    private final Outbox outbox;
    private final Submissions submissions;
    private final WakeFilter wakeFilter;
    private final ShardServices services;
    private final Map<ClientConnection, Handshake> unfinished = new LinkedHashMap<>();
    private final Map<Long, Connection> bySession = new HashMap<>();
    private final FullDiskConnects fullDisk;
    private final boolean readOnly;
    private ShardOptions options;

    Handshakes(
            Tree tree,
            ShardOptions options,
            Outbox outbox,
            Submissions submissions,
            WakeFilter wakeFilter,
            FullDiskConnects fullDisk,
            ShardServices services) {
        this.fullDisk = fullDisk;
        this.tree = tree;
        this.options = options;
        this.readOnly = options.mode() == ServingMode.READ_ONLY;
        this.outbox = outbox;
        this.submissions = submissions;
        this.wakeFilter = wakeFilter;
        this.services = services;
    }

    /** Applies to clients that connect from now on. */
    void use(ShardOptions newOptions) {
        options = newOptions;
    }

    /** Takes a connection's first frame. Returns the reason to close the connection at once, or null. */
    String onConnectRequest(Connection connection, WireInput in) {
        ConnectRequest request;
        try {
            request = ConnectRequest.read(in);
        } catch (MalformedRecord e) {
            return "the connect request is malformed: " + e.getMessage();
        }
        services.meter().connectRequested();
        if (lacksDiskSpace(connection, request)) {
            services.listener().connectRefusedForDisk(connection);
            reportRefusal(connection, request, ConnectRefusal.THROTTLED);
            close(connection);
            return null;
        }
        int deficit = options.admission().admit(request.sessionId() != 0);
        if (deficit == Admission.REFUSED) {
            services.listener().connectRefused(connection);
            reportRefusal(connection, request, ConnectRefusal.THROTTLED);
            close(connection);
        } else if (deficit == Admission.DRAINED) {
            reportRefusal(connection, request, ConnectRefusal.DRAINED);
            close(connection);
        } else {
            services.listener().connectAdmitted(deficit);
            connection.moveTo(Connection.Phase.CONNECTING);
            connection.requests().onZxidSeen(request.lastZxidSeen());
            unfinished.put(connection.id(), new Handshake(connection, request, WriteTracking.isAsked(request, in)));
            wakeFilter.setAwaitsSessions(true);
        }
        return null;
    }

    private boolean lacksDiskSpace(Connection connection, ConnectRequest request) {
        long id = request.sessionId();
        return options.logIsScarce().getAsBoolean()
                && (id == 0 ? !options.localSessions() : hasValidPassword(request))
                && !fullDisk.tryAdmit(
                        connection.identities(), id, services.clock().nowMs());
    }

    /** Checks the request of a connecting client (section 2.5), and asks the replica for the session. Requires the tree lock. */
    void check(Connection connection) {
        ConnectRequest request = unfinished.get(connection.id()).request;
        int timeoutMs = options.negotiate(request.timeoutMs());
        if (request.lastZxidSeen() > tree.lastZxid() || (readOnly && !request.readOnly())) {
            reportRefusal(connection, request, readOnly ? ConnectRefusal.NO_LEADER : ConnectRefusal.SERVER_BEHIND);
            close(connection); // The client needs a server that is further ahead, or one that accepts writes.
        } else if (request.sessionId() == 0) {
            connection.moveTo(Connection.Phase.OPENING);
            submissions.addUrgent(new Submission.OpenSession(connection.id(), timeoutMs));
        } else if (hasValidPassword(request)) {
            connection.moveTo(Connection.Phase.OPENING);
            services.meter().resumeRequested();
            submissions.addUrgent(new Submission.ResumeSession(connection.id(), request.sessionId(), timeoutMs));
        } else if (anotherServerMayAccept(request)) {
            services.listener().connectRefusedForSecret(connection, request.sessionId());
            services.sessions().onRefused(connection, request.sessionId(), ConnectRefusal.UNKNOWN_SECRET);
            close(connection);
        } else {
            refuse(connection, request);
        }
    }

    private boolean hasValidPassword(ConnectRequest request) {
        return services.passwords().accepts(request.sessionId(), request.password());
    }

    /**
     * A server that lacks a secret must not tell a client that its live session has expired. If no server has the secret, the session does expire,
     * and the client is told then. A read-only server's tree may lack a live session.
     */
    private boolean anotherServerMayAccept(ConnectRequest request) {
        return ProtectedSession.looksDerived(request.sessionId(), request.password())
                && (readOnly || tree.sessions().containsKey(request.sessionId()));
    }

    /** Takes the replica's decision on a session of any loop. Returns the connection of this loop that is now open, or null. */
    Connection onDecision(SessionOpened session, long zxid, boolean offersTracking) {
        Connection former = bySession.get(session.sessionId());
        if (former != null && !former.id().equals(session.connection()) && session.timeoutMs() > 0) {
            former.closingFor(DisconnectCause.SESSION_MOVED);
            outbox.closeAfterFlush(former); // The session has moved to another connection.
        }
        Handshake handshake = finish(session.connection());
        if (handshake == null) {
            return null;
        } else if (session.refused()) {
            reportRefusal(handshake.connection, handshake.request, ConnectRefusal.SESSION_ENDED);
            refuse(handshake.connection, handshake.request);
            return null;
        } else if (session.isElsewhere()) {
            reportRefusal(handshake.connection, handshake.request, ConnectRefusal.NO_LEADER);
            close(handshake.connection);
            return null;
        }
        if (handshake.asksForTracking && offersTracking) {
            handshake.connection.requests().startTrackingWrites();
        }
        open(handshake.connection, handshake.request, session, zxid);
        return handshake.connection;
    }

    private void open(Connection connection, ConnectRequest request, SessionOpened session, long zxid) {
        long id = session.sessionId();
        byte[] password = services.passwords().issue(id, request.password());
        respond(connection, ConnectResponse.accepted(request, session.timeoutMs(), id, password, readOnly), zxid);
        long nowMs = services.clock().nowMs();
        connection.onSessionOpened(id, session.timeoutMs(), nowMs);
        int cxid = request.sessionId() == 0 ? 0 : -1; // As in ZooKeeper's output of cons.
        connection.stats().answered(OpCode.CREATE_SESSION, cxid, zxid, nowMs, 0);
        if (request.sessionId() == 0) {
            services.meter().sessionCreated();
        } else {
            connection.requests().markResumed();
            connection.requests().setAwaitsMarker(session.awaitsMarker());
        }
        if (bySession.put(id, connection) == null) {
            wakeFilter.addSession(id);
        }
        services.sessions().onConnected(connection, request.sessionId() != 0);
    }

    private void reportRefusal(Connection connection, ConnectRequest request, ConnectRefusal reason) {
        if (hasValidPassword(request)) {
            services.sessions().onRefused(connection, request.sessionId(), reason);
        }
    }

    /** Returns null if the session has no connection here. */
    Connection connectionOf(long sessionId) {
        return bySession.get(sessionId);
    }

    int sessionCount() {
        return bySession.size();
    }

    /** The sessions that the replica is resuming. Their clients wait, and cannot send heartbeats. */
    List<Long> resumingSessions() {
        return unfinished.values().stream()
                .filter(each -> each.connection.phase() == Connection.Phase.OPENING && each.request.sessionId() != 0)
                .map(each -> each.request.sessionId())
                .toList();
    }

    void onDisconnected(Connection connection) {
        finish(connection.id());
        if (bySession.remove(connection.sessionId(), connection)) {
            wakeFilter.removeSession(connection.sessionId());
        }
    }

    private Handshake finish(ClientConnection id) {
        Handshake handshake = unfinished.remove(id);
        if (handshake != null) {
            wakeFilter.setAwaitsSessions(!unfinished.isEmpty());
        }
        return handshake;
    }

    /** Tells the client that its session has expired. */
    private void refuse(Connection connection, ConnectRequest request) {
        respond(connection, ConnectResponse.refused(request, readOnly), 0);
        close(connection);
    }

    /** Without a response, the client tries another server. */
    private void close(Connection connection) {
        connection.moveTo(Connection.Phase.CLOSING);
        outbox.closeAfterFlush(connection);
    }

    private void respond(Connection connection, ConnectResponse response, long zxid) {
        WireOutput out = outbox.of(connection).buffer();
        int start = out.size();
        out.int32(0);
        response.write(out);
        if (connection.requests().tracksWrites()) {
            WriteTracking.writeOffer(zxid, out);
        }
        Replies.end(out, start);
        services.meter().sent();
    }
}
