package io.paddock.server.zab.leader;

import io.paddock.server.zab.history.History;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;

/**
 * The leader's own acknowledgements, for far followers that are a quorum with it, as each is among three (decision 0030). Such a follower commits what
 * it has on disk too, and saves the round trip of its ACK and the COMMIT.
 *
 * <ol>
 *   <li>That is the leader's own condition for a commit, found true at the other end of the link: two disks that are a quorum have the transaction,
 *       and neither server had promised a later epoch when it knew that of its own. Every later leader hears from one of them.
 *   <li>Nothing is said while the members change: then more have to agree, and the change has a commit of its own kind.
 *   <li>So a follower may answer before its leader has committed. A sync waits for all that was acknowledged here, and sees it all the same. And a
 *       voter that has lost its disk is given back all that was acknowledged here, not only what is committed.
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
public final class LeaderAcks {

    private final History history;
    private final Learners learners;
    private final Agreement agreement;
    private long withheld;

    public LeaderAcks(History history, Learners learners, Agreement agreement) {
        this.history = history;
        this.learners = learners;
        this.agreement = agreement;
    }

    /** No follower is to commit that, or what follows it, before this server has. */
    public void withholdUntil(long zxid) {
        withheld = zxid;
    }

    public long withheld() {
        return withheld;
    }

    /** When all is committed that can be. */
    public void onLogSynced(EnsembleEffects effects) {
        if (history.committed() < withheld || history.durable() <= history.committed() || agreement.changes()) {
            return;
        }
        for (Learner learner : learners.all()) {
            if (learners.commitsEarly(learner)) {
                learners.onLeaderAcked(history.durable());
                effects.send(learner.link(), QuorumPacket.of(PacketType.LEADER_ACK, history.durable()));
            }
        }
    }
}
