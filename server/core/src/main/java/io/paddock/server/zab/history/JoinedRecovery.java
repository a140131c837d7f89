package io.paddock.server.zab.history;

/**
 * Records that a server is waiting for the data of a recovery (a run of {@code paddock recover}). The server persists this record before it
 * adopts that recovery's member list, because its old data could otherwise form a second quorum under the new list (hazard H52).
 *
 * @param isFinal true if an operator has chosen a recovery that had already had a leader. Until a recovery has had a leader, the operator
 *     may repeat it under a new ID.
 */
public record JoinedRecovery(RecoveryId recovery, boolean isFinal) {

    public static final JoinedRecovery NONE = new JoinedRecovery(RecoveryId.NONE, false);

    /** True if the server still waits for the data. A server writes a recovery's epoch only after it has written the data. */
    public boolean isPendingAt(long acceptedEpoch) {
        return acceptedEpoch < recovery.epoch();
    }

    /** True if the server must not accept the other recovery's data, although that recovery's epoch is high enough. */
    public boolean excludes(RecoveryId other) {
        return isFinal && other.epoch() >= recovery.epoch() && !other.isSame(recovery) && !other.follows(recovery);
    }
}
