package io.paddock.server.replica.recovery;

import io.paddock.server.zab.history.RecoveryId;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The recoveries that have had a leader, according to recent notifications from members. Entries expire, so that an operator can abandon a
 * recovery by stopping its servers.
 *
 * <p>Owned by the replica thread.
 */
final class ServedRecoveries {

    private record Heard(RecoveryId recovery, boolean refuses, long atMs) {}

    private final TreeMap<Long, Heard> bySid = new TreeMap<>();

    /** A member refuses this server's recovery if it has served since that recovery was made. */
    void onHeard(long from, RecoveryId recovery, long currentEpoch, boolean refuses, long nowMs) {
        if (refuses || recovery.hasServed(currentEpoch)) {
            bySid.put(from, new Heard(recovery, refuses, nowMs));
        } else {
            bySid.remove(from);
        }
    }

    /** True if a member has served under another recovery, which the given recovery was not made to replace. */
    boolean conflictWith(RecoveryId recovery, long nowMs) {
        return recent(nowMs)
                .anyMatch(heard -> !recovery.isSame(heard.recovery()) && !recovery.follows(heard.recovery()));
    }

    boolean anyRefuses(long nowMs) {
        return recent(nowMs).anyMatch(Heard::refuses);
    }

    private Stream<Heard> recent(long nowMs) {
        return bySid.values().stream().filter(heard -> nowMs - heard.atMs() <= OtherHistories.VALID_MS);
    }
}
