package io.paddock.server.replica;

import io.paddock.server.tree.Tree;
import io.paddock.server.txn.WriteRequest;

/**
 * A client that has come back to its session. It is told so when its server shows everything that was decided for it before: of a write
 * whose answer was lost with the old connection the first read shows the effect, or there never is one. Locks depend on that:
 * they look whether they have made their node already.
 *
 * <p>Owned by the replica thread.
 */
final class Resumption implements WriteRequest.Origin {

    private final SessionOpened granted;
    private boolean refused;

    Resumption(ClientConnection connection, long sessionId, int timeoutMs) {
        this.granted = new SessionOpened(connection, sessionId, timeoutMs);
    }

    long sessionId() {
        return granted.sessionId();
    }

    int timeoutMs() {
        return granted.timeoutMs();
    }

    /** Whoever decides about sessions has no such session: there is nothing to wait for. */
    SessionOpened refuse() {
        refused = true;
        return new SessionOpened(granted.connection(), granted.sessionId(), 0);
    }

    boolean isRefused() {
        return refused;
    }

    /** The session may have ended while its client waited. */
    SessionOpened outcome(Tree tree) {
        return tree.sessions().containsKey(granted.sessionId()) ? granted : refuse();
    }
}
