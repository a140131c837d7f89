package io.paddock.server.zab;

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
final class LeaderAcks {

    private final History history;
    private final Learners learners;
    private final Agreement agreement;
    private long withheld;

    LeaderAcks(History history, Learners learners, Agreement agreement) {
        this.history = history;
        this.learners = learners;
        this.agreement = agreement;
    }

    /** No follower is to commit that, or what follows it, before this server has. */
    void withholdUntil(long zxid) {
        withheld = zxid;
    }

    long withheld() {
        return withheld;
    }

    /** When all is committed that can be. */
    void onLogSynced(EnsembleEffects effects) {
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
