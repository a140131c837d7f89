package io.paddock.server.replica.connection;

import io.paddock.server.tree.Tree;
import io.paddock.server.txn.WriteRequest;

/**
 * A client's request to resume its session after a reconnect. The server serves it once its tree shows all earlier
 * writes of that session. So if a write's response was lost with the old connection, either the first read shows the
 * write, or the write never takes effect. Lock recipes depend on this when they check whether they have already created
 * their znode.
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

    /** Returns the response to the client. It is a refusal if the session ended while the client waited. */
    public SessionOpened outcome(Tree tree) {
        return tree.sessions().containsKey(sessionId())
                ? new SessionOpened(attachment.connection(), sessionId(), timeoutMs(), attachment.awaitsMarker())
                : refusal();
    }
}
