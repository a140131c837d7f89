package io.paddock.server.replica.leader;

import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.replica.sessions.LocalSessions;
import io.paddock.server.replica.sessions.SessionIds;
import io.paddock.server.replica.sessions.SessionTable;
import io.paddock.server.txn.KnownSessions;

/**
 * The sessions whose requests a leader accepts: the global sessions in its table and, if enabled, the local sessions of
 * all servers.
 */
record LeaderSessions(SessionTable sessions, LocalSessions locals, ReplicaOptions options) implements KnownSessions {

    @Override
    public boolean isOpen(long id) {
        return sessions.isOpen(id) || (!sessions.remembers(id) && isLocal(id));
    }

    /**
     * True if the ID may belong to a local session. This server can check only its own local sessions, and trusts the other servers to
     * check their local sessions.
     */
    private boolean isLocal(long id) {
        boolean localSessionsEnabled = options.newSessions() != SessionScope.GLOBAL;
        return localSessionsEnabled
                && (locals.contains(id) || locals.isUpgrading(id) || !SessionIds.isOf(options.serverId(), id));
    }

    @Override
    public boolean isGlobal(long id) {
        return sessions.isOpen(id);
    }
}
