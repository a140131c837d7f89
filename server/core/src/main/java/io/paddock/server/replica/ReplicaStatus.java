package io.paddock.server.replica;

/**
 * A replica's statistics for operators, all from one moment. They are fetched together, because each query must wait for the replica
 * thread.
 *
 * @param lastZxid the zxid of the tree; on a leader, at least the start of its epoch
 * @param znodes counted as ZooKeeper does, with the root twice, so that all servers of a mixed ensemble agree
 * @param localSessions sessions that only this server knows
 * @param heldRequests requests that the leader has not proposed yet, because of its limits, a zxid rollover or a leader change
 * @param waitingSyncs pending syncs and client reconnects. On a leader they wait for a quorum or a commit, and on a learner they wait for
 *     the leader.
 * @param pendingRevalidations reconnects that a learner has asked its leader to confirm
 */
public record ReplicaStatus(
        long lastZxid,
        long znodes,
        long ephemerals,
        long dataBytes,
        long globalSessions,
        long localSessions,
        int heldRequests,
        int waitingSyncs,
        int pendingRevalidations,
        DigestCounts digests) {}
