package io.paddock.server.replica.connection;

import io.paddock.server.tree.Tree;
import io.paddock.server.txn.WriteRequest;

/**
 * A client that has come back to its session. It is told so when its server shows everything that was decided for it before: of a write
 * whose answer was lost with the old connection the first read shows the effect, or there never is one. Locks depend on that:
 * they look whether they have made their node already.
 *
 * <p>Owned by the replica thread.
 */
public record Resumption(Attachment attachment) implements WriteRequest.Origin {

    public long sessionId() {
        return attachment.sessionId();
    }

    public int timeoutMs() {
        return attachment.timeoutMs();
    }

    public SessionOpened refusal() {
        return new SessionOpened(attachment.connection(), sessionId(), 0);
    }

    /** The session may have ended while its client waited. */
    public SessionOpened outcome(Tree tree) {
        return tree.sessions().containsKey(sessionId())
                ? new SessionOpened(attachment.connection(), sessionId(), timeoutMs())
                : refusal();
    }
}
