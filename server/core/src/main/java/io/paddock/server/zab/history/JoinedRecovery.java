package io.paddock.server.zab.history;

/**
 * The recovery whose data a server waits for. The server has this on disk before it has that recovery's member list, because its old data could
 * otherwise form a second quorum under the new list (hazard H52).
 *
 * @param isFinal an operator has chosen a recovery that had served. Until a recovery serves, the operator may repeat it under a new ID
 */
public record JoinedRecovery(RecoveryId recovery, boolean isFinal) {

    public static final JoinedRecovery NONE = new JoinedRecovery(RecoveryId.NONE, false);

    /** A server writes a recovery's epoch only after its data. */
    public boolean isPendingAt(long acceptedEpoch) {
        return acceptedEpoch < recovery.epoch();
    }

    /** Whether the server must not take that recovery's data, although its epoch is high enough. */
    public boolean excludes(RecoveryId other) {
        return isFinal && other.epoch() >= recovery.epoch() && !other.isSame(recovery) && !other.follows(recovery);
    }
}
