package io.paddock.server.zab.history;

import io.paddock.server.zab.wire.HistoryEnd;
import io.paddock.server.zab.wire.RecoveryCutoff;

/**
 * A description of a server's data for operators. It is available even without a quorum. A <em>recovery</em> is a run of
 * {@code paddock recover}.
 *
 * @param end the end of the server's history; its zxid is -1 if the server has no data
 * @param highestEpoch the highest epoch that the server knows
 * @param recoveredEpoch the epoch of the newest recovery that the server knows, or 0
 * @param recoveryStamp the {@link RecoveryId#stamp} of that recovery; 0 unless the server has the data of that recovery
 * @param cutoff the data loss that the operator has accepted; null unless the server has the data of a recovery that has had no leader yet
 * @param progress whether the recovery has ended; null if the server has no recovered data
 */
public record HistoryReport(
        HistoryEnd end,
        long highestEpoch,
        long recoveredEpoch,
        long recoveryStamp,
        RecoveryCutoff cutoff,
        RecoveryProgress progress) {

    public HistoryReport(HistoryEnd end, long highestEpoch, long recoveredEpoch, long recoveryStamp) {
        this(end, highestEpoch, recoveredEpoch, recoveryStamp, null, null);
    }

    public HistoryReport(HistoryEnd end, long highestEpoch, long recoveredEpoch) {
        this(end, highestEpoch, recoveredEpoch, 0);
    }

    /**
     * Returns the recovery that the server's data descends from. Returns {@link RecoveryId#NONE} if the server knows of a recovery but
     * lacks its data.
     */
    public RecoveryId recovery() {
        return recoveredEpoch > 0 && end.epoch() >= recoveredEpoch
                ? new RecoveryId(recoveredEpoch, recoveryStamp)
                : RecoveryId.NONE;
    }

    /** True if {@code paddock recover} ran on this server, and the server has had no leader since. See {@link RecoveryId#hasServed}. */
    public boolean isWaitingSurvivor() {
        return recovery().exists() && end.epoch() == recoveredEpoch + 1;
    }

    public boolean hasServedRecovery() {
        return recovery().hasServed(end.epoch());
    }
}
