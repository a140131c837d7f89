package io.paddock.server.zab;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.EnsembleEffects;

/** Activates a committed membership change on a learner. */
final class Activation {

    private Activation() {}

    /**
     * Activates the members.
     *
     * @param appointed the server that leads under the new member list
     * @param asVoter whether the learner joined its leader as a voter
     * @return the next role; null if the learner keeps its role and its leader
     */
    static Looking carryOut(
            Ensemble members,
            long appointed,
            Self self,
            boolean asVoter,
            long leaderSid,
            long connectionId,
            EnsembleEffects effects) {
        self.configuration().activate(members, effects);
        if (appointed == leaderSid && self.voter() == asVoter) {
            return null;
        }
        String reason = appointed == leaderSid
                ? "this server has a different role in " + members
                : "the membership changed, and server " + appointed + " is the new leader";
        effects.unlink(connectionId, reason);
        return Looking.forAppointed(appointed, reason);
    }
}
