package io.paddock.server.zab;

import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.LookingVoters;
import io.paddock.server.zab.wire.HistoryEnd;
import java.util.Set;
import java.util.TreeSet;

/**
 * Detects, for a voter that is joining a leader, that the other voters have abandoned that leader (hazard H17). The
 * voter would otherwise wait for {@code initLimit}, while the others need it for a quorum.
 *
 * <p>A timeout alone proves nothing, because a leader may be slow. But a looking voter follows a live leader at once.
 * So other voters must keep looking while the leader does not respond, and the remaining voters must not form a quorum.
 * Owned by the replica thread.
 */
final class AbandonedLeader {

    private final Self self;
    private final long leader;
    private final boolean isPatient;
    private LookingVoters lookingVoters;
    private long silentSinceMs;

    /** A patient server leaves only a leader that is looking itself. */
    AbandonedLeader(Self self, long leader, boolean isPatient, long nowMs) {
        this.isPatient = isPatient;
        this.self = self;
        this.leader = leader;
        restart(nowMs);
    }

    private void restart(long leaderHeardMs) {
        silentSinceMs = leaderHeardMs;
        lookingVoters = new LookingVoters(self.quorums(), leaderHeardMs);
    }

    void onLookingHeard(long sid, HistoryEnd vote, Set<Long> absent, long leaderHeardMs, long nowMs) {
        if (leaderHeardMs != silentSinceMs) {
            restart(leaderHeardMs);
        }
        // Only voters with data can elect another leader.
        if (vote.zxid() != -1 && self.voter() && !self.history().blank()) {
            Set<Long> silent = new TreeSet<>(absent);
            silent.add(leader);
            lookingVoters.onLookingHeard(sid, silent, nowMs);
        }
    }

    /** Returns the next role, or null if this server should keep waiting. */
    Looking tryLeave(long leaderHeardMs, long nowMs) {
        long silentMs = nowMs - leaderHeardMs;
        boolean isAbandoned = leaderHeardMs == silentSinceMs
                && silentMs > self.options().joinSilenceMs()
                && (lookingVoters.includes(leader)
                        || (!isPatient && lookingVoters.leaveNoQuorum(sid -> sid == self.sid())));
        return isAbandoned ? new Looking("leader " + leader + " is silent, and " + lookingVoters, true, leader) : null;
    }
}
