package io.paddock.simulation;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import io.paddock.server.replica.context.SessionScope;

/**
 * Checks, from the client's side, where a session can be resumed (LS1), when it becomes global (LS2), and how long it lasts while it is local (LS3). A session
 * is local until a transaction creates it.
 */
final class SessionScopeChecker {
    /** The interval of an event loop's reports, a late event loop and a late replica. */
    private static final long REPORTING_MS = 400;

    private final ClientSession session;
    private final Workload workload;
    private final Agenda agenda;
    private final int timeoutMs;

    /** The process that has opened the session; null before that. */
    private SimProcess home;
    /** The process of the present connection. */
    private SimProcess server;

    private boolean wasGlobalAtConnect;
    private long connectMs;
    /** When the client sent its newest request that has a response. */
    private long activeMs;
    /** The client was silent for about its timeout since the session was last known to live. */
    private boolean wasSilent;

    private boolean wantsEphemeral;
    private boolean closing;
    private boolean closed;

    SessionScopeChecker(ClientSession session, SimWorld world, int timeoutMs) {
        this.session = session;
        this.workload = world.workload();
        this.agenda = world.agenda();
        this.timeoutMs = timeoutMs;
    }

    boolean isGlobal() {
        workload.committed().catchUp();
        return workload.committed().isGlobal(session.id());
    }

    /** Whether the present connection has resumed a global session. Only then are the older connections fenced. */
    boolean wasGlobalAtConnect() {
        return wasGlobalAtConnect;
    }

    /** Whether that server has opened the session, and has not restarted since. */
    boolean isHome(SimPeer peer) {
        return peer.isUp() && peer.process().equals(home);
    }

    void onConnecting(SimPeer peer) {
        server = peer.process();
        connectMs = agenda.nowMs();
        wasGlobalAtConnect = isGlobal();
    }

    /** Call when the session has its ID. */
    void onAccepted(boolean isNew, boolean readOnly) {
        boolean localSessions = workload.sessionScope() != SessionScope.GLOBAL;
        if (isNew) {
            home = server;
            if (isGlobal() == (localSessions || readOnly)) {
                throw new Broken("LS2", session + " gets a new " + (isGlobal() ? "global" : "local") + " session");
            }
        } else if (!isGlobal() && (!server.equals(home) || closed || !(localSessions || readOnly))) {
            throw new Broken("LS1", session + " resumes a local session that its server cannot have");
        } else if (!isGlobal()) {
            workload.reached(RarePath.LOCAL_SESSION_RESUMED);
        } else if (localSessions && !server.equals(home)) {
            workload.reached(RarePath.UPGRADED_SESSION_MOVED);
        }
        activeMs = connectMs;
        wasSilent = false;
    }

    void onRefused() {
        if (isGlobal() || workload.sessionScope() == SessionScope.GLOBAL) {
            return;
        } else if (!server.equals(home)) {
            workload.reached(RarePath.LOCAL_SESSION_LOST_BY_MOVE);
        } else if (!closing && !isUpgrading()) { // A leader change can lose an upgrade, and the session with it.
            requireSilence("is refused");
            workload.reached(RarePath.LOCAL_SESSION_EXPIRED);
        }
    }

    private boolean isUpgrading() {
        return wantsEphemeral && workload.sessionScope() == SessionScope.LOCAL_UNTIL_EPHEMERAL;
    }

    void onSent(ClientRequest request) {
        wantsEphemeral |= createsEphemeral(request);
        closing |= request instanceof CloseSession;
    }

    private static boolean createsEphemeral(ClientRequest request) {
        return KeeperModel.operations(request).stream()
                .anyMatch(op -> op instanceof Create create && (create.flags() & 1) != 0);
    }

    /** The server has responded to a request that counts as activity. */
    void onActive(long sentMs) {
        wasSilent |= isSilent();
        activeMs = Math.max(activeMs, sentMs);
    }

    /** A server's clock may be 10 % fast. */
    private boolean isSilent() {
        return agenda.nowMs() - activeMs >= timeoutMs * 9L / 10 - REPORTING_MS;
    }

    private void requireSilence(String what) {
        if (!wasSilent && !isSilent()) {
            throw new Broken(
                    "LS3",
                    session + " was active at " + activeMs + " with a timeout of " + timeoutMs
                            + ", but its local session " + what);
        }
    }

    /** The server has closed the session without a transaction. */
    void onClosedLocally() {
        if (isGlobal()) {
            throw new Broken("LS2", session + " has a global session, which is closed without a transaction");
        }
        closed = true;
        workload.reached(RarePath.LOCAL_SESSION_CLOSED);
    }

    /** Takes the response to a write that has a transaction. */
    void onWritten(ClientRequest write, Response response) {
        boolean refusedAsLocal = response.err() == ErrorCode.EPHEMERAL_ON_LOCAL_SESSION.code();
        boolean expired = response.errOfAnyPart() == ErrorCode.SESSION_EXPIRED.code();
        if (refusedAsLocal && (workload.sessionScope() != SessionScope.LOCAL || !createsEphemeral(write))) {
            throw new Broken("LS2", session + " gets EphemeralOnLocalSession for " + write);
        } else if (refusedAsLocal) {
            workload.reached(RarePath.EPHEMERAL_ON_LOCAL_SESSION);
        } else if (isGlobal()) {
            checkUpgrade();
        } else if (write.op() == OpCode.CREATE && createsEphemeral(write) && response.err() == 0) {
            throw new Broken("LS2", session + " creates an ephemeral znode in a local session");
        } else if (createsEphemeral(write) && isUpgrading()) {
            requireSilence("is not upgraded");
        } else if (expired
                && !(write instanceof Multi && createsEphemeral(write))) { // A multi keeps the leader's error.
            requireSilence("has expired");
        }
    }

    private void checkUpgrade() {
        if (isUpgrading()) {
            workload.reached(RarePath.SESSION_UPGRADED);
        } else if (workload.sessionScope() != SessionScope.GLOBAL) {
            throw new Broken("LS2", session + " has a global session without need");
        }
    }
}
