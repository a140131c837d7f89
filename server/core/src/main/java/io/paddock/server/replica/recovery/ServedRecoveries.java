package io.paddock.server.replica.recovery;

import io.paddock.server.zab.history.RecoveryId;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks which recoveries (runs of {@code paddock recover}) have had a leader, according to recent notifications from members. It also
 * tracks the members that refuse this server's recovery. Entries expire, so that an operator can abandon a recovery by stopping its
 * servers.
 *
 * <p>Owned by the replica thread.
 */
final class ServedRecoveries {

    private record Report(RecoveryId recovery, boolean refuses, long atMs) {}

    private final TreeMap<Long, Report> bySid = new TreeMap<>();

    /**
     * Records a member's notification.
     *
     * @param refuses true if the member refuses this server's recovery, because the member has served clients since that recovery was made
     */
    void onNotification(long from, RecoveryId recovery, long currentEpoch, boolean refuses, long nowMs) {
        if (refuses || recovery.hasServed(currentEpoch)) {
            bySid.put(from, new Report(recovery, refuses, nowMs));
        } else {
            bySid.remove(from);
        }
    }

    /**
     * True if a member has had a leader under a conflicting recovery. Any other recovery conflicts, unless the given recovery was made to
     * replace it.
     */
    boolean conflictWith(RecoveryId recovery, long nowMs) {
        return recent(nowMs)
                .anyMatch(report -> !recovery.isSame(report.recovery()) && !recovery.follows(report.recovery()));
    }

    boolean anyRefuses(long nowMs) {
        return recent(nowMs).anyMatch(Report::refuses);
    }

    private Stream<Report> recent(long nowMs) {
        return bySid.values().stream().filter(report -> nowMs - report.atMs() <= OtherHistories.VALID_MS);
    }
}
