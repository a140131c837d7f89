package io.paddock.server.replica.recovery;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.zab.history.RecoveryId;
import java.util.TreeMap;

/**
 * Each member's {@link VoterGuard} state and member list, from its last notification. They are stored because a server may receive a
 * notification before it has the recovered data, and no further notification may follow.
 *
 * <p>Owned by the replica thread.
 */
final class GuardReports {

    /**
     * The state of a server's {@link VoterGuard}, which is active from a {@code paddock recover} until the original voters have rejoined.
     */
    enum State {
        /** The server has no guard record on disk, or runs ZooKeeper. */
        UNKNOWN(""),
        ACTIVE("#guard active\n"),
        ENDED("#guard ended\n");

        private final String comment;

        State(String comment) {
            this.comment = comment;
        }

        String toComment() {
            return comment;
        }

        private static State find(String comments) {
            return comments.contains(ENDED.comment) ? ENDED : comments.contains(ACTIVE.comment) ? ACTIVE : UNKNOWN;
        }
    }

    private record Report(RecoveryId recovery, State state, Ensemble list) {

        boolean matches(State expectedState, RecoveryId expectedRecovery) {
            return state == expectedState && recovery.isSame(expectedRecovery);
        }
    }

    private final TreeMap<Long, Report> bySid = new TreeMap<>();

    /** Records the member list of a notification. The sender's guard state is a comment in that text. {@code members} may be null. */
    void onNotification(long from, RecoveryId recovery, String members) {
        bySid.remove(from);
        try {
            if (members != null) {
                bySid.put(from, new Report(recovery, State.find(members), EnsembleText.read(members)));
            }
        } catch (MalformedRecord unreadable) {
            // The election reports the malformed list.
        }
    }

    boolean isActiveOnAnyMember(RecoveryId recovery) {
        return bySid.keySet().stream().anyMatch(sid -> isActiveOn(sid, recovery));
    }

    boolean isActiveOn(long sid, RecoveryId recovery) {
        return bySid.containsKey(sid) && bySid.get(sid).matches(State.ACTIVE, recovery);
    }

    /** True if some member has reported the end of the recovery, and that member uses the same voters as the given list. */
    boolean hasEndedUnder(RecoveryId recovery, Ensemble list) {
        return bySid.values().stream()
                .filter(report -> report.matches(State.ENDED, recovery))
                .anyMatch(report -> report.list().sameVoters(list));
    }

    boolean hasVotersOf(long sid, Ensemble list) {
        return bySid.containsKey(sid) && bySid.get(sid).list().sameVoters(list);
    }
}
