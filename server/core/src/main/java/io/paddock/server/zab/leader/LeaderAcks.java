package io.paddock.server.zab.leader;

import io.paddock.server.zab.history.History;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;

/**
 * Sends the leader's own acknowledgements to followers on high-latency connections (decision 0030). A follower gets them only if it forms a
 * quorum together with the leader, which is true of any follower in an ensemble of 3 voters. Such a follower commits an acknowledged
 * transaction once it is on the follower's disk too. This saves the round trip of the ACK and the COMMIT.
 *
 * <ol>
 *   <li>The follower uses the same commit condition as the leader: two servers that form a quorum have the transaction on disk. Neither
 *       server had promised a later epoch when it learned that its copy was durable. The quorum of every later leader includes one of the
 *       two servers.
 *   <li>The leader sends no acknowledgements during a membership change. More servers must agree then, and the change has its own kind of
 *       commit.
 *   <li>A follower may thus respond to a client before the leader has committed. A sync still sees that write, because it waits for every
 *       transaction that the leader has acknowledged. Likewise, a voter that has lost its disk receives all those transactions, not only
 *       the committed ones.
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
public final class LeaderAcks {

    private final History history;
    private final Learners learners;
    private final ProposalQuorums proposalQuorums;
    private long withheldZxid;

    public LeaderAcks(History history, Learners learners, ProposalQuorums proposalQuorums) {
        this.history = history;
        this.learners = learners;
        this.proposalQuorums = proposalQuorums;
    }

    /** Keeps followers from committing the given zxid, or any later one, before this server has committed that zxid. */
    public void withholdUntil(long zxid) {
        withheldZxid = zxid;
    }

    public long withheld() {
        return withheldZxid;
    }

    /** Sends the leader's acknowledgements. Call after committing every proposal that has a quorum. */
    public void onLogSynced(EnsembleEffects effects) {
        if (history.committed() < withheldZxid
                || history.durable() <= history.committed()
                || proposalQuorums.changes()) {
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
