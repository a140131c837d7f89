package io.paddock.server.txn;

import io.paddock.common.Path;

/**
 * A request that the leader has refused for lack of space.
 *
 * @param path the first znode that the request would have grown; null for a new session, and when only deletes are allowed
 * @param limit the value of the exceeded limit: bytes for {@link Limit#TREE} and {@link Limit#SESSIONS}, 0 for {@link Limit#DISK}, and
 *     otherwise a count
 */
public record SpaceRefusal(Limit kind, long sessionId, Path path, long limit) {

    public enum Limit {
        TREE,
        DISK,
        SESSIONS,
        EPHEMERALS_PER_SESSION,
        CHILDREN_PER_ZNODE
    }
}
