package io.paddock.server.zab.leader;

import io.paddock.common.Zxid;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.ActivationPacket;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;

/**
 * ZAB's broadcast on the leader (specification, quorum protocol 10.1). It assigns zxids, proposes transactions, counts acknowledgements,
 * and commits each transaction in order once a quorum has it on disk.
 *
 * <p>Owned by the replica thread.
 */
public final class Broadcast {

    private final Self self;
    private final History history;
    private final Learners learners;
    private final ProposalQuorums proposalQuorums;
    private final LeaderAcks ownAcks;
    private final SyncRounds syncs;

    /** The zxid of the last proposal. It never decreases. */
    private long lastZxid;

    public Broadcast(Self self, Learners learners, ProposalQuorums proposalQuorums, SyncRounds syncs, long lastZxid) {
        this.self = self;
        this.history = self.history();
        this.learners = learners;
        this.proposalQuorums = proposalQuorums;
        this.ownAcks = new LeaderAcks(history, learners, proposalQuorums);
        this.syncs = syncs;
        this.lastZxid = lastZxid;
    }

    public long lastZxid() {
        return lastZxid;
    }

    /** Returns the zxid that the next proposal must have. */
    public long nextZxid() {
        return Zxid.counter(lastZxid) == Zxid.COUNTER_MAX ? Zxid.of(Zxid.epoch(lastZxid) + 1, 1) : lastZxid + 1;
    }

    void beginEpoch(long epoch) {
        lastZxid = Zxid.of(epoch, 0);
    }

    public LeaderAcks ownAcks() {
        return ownAcks;
    }

    /** Whether every proposal is committed. */
    public boolean isIdle() {
        return history.oldestOutstanding() == null;
    }

    /** Sends the proposal to the followers and to the log. */
    public void propose(Proposal proposal, long nowMs, EnsembleEffects effects) {
        if (proposal.zxid() != nextZxid()) {
            throw new IllegalStateException(
                    "proposed " + Zxid.toHex(proposal.zxid()) + " after " + Zxid.toHex(lastZxid));
        }
        lastZxid = proposal.zxid();
        if (!learners.all().isEmpty()) {
            forward(proposal, nowMs, effects);
        }
        history.append(proposal, effects);
        self.configuration().onAppended(proposal, effects);
    }

    private void forward(Proposal proposal, long nowMs, EnsembleEffects effects) {
        QuorumPacket packet = QuorumPacket.of(PacketType.PROPOSAL, proposal.zxid(), proposal.payload());
        for (Learner learner : learners.all()) {
            if (forwardsTo(learner)) {
                learner.proposed(proposal.zxid(), proposal.bytes(), nowMs);
                FollowerWindows.send(learner, packet, nowMs, effects);
            }
        }
    }

    private static boolean forwardsTo(Learner learner) {
        return learner.follower() && learner.phase().compareTo(Learner.Phase.SYNCHRONIZING) >= 0;
    }

    /** Returns true if the acknowledgement may allow a commit. Returns false if other acknowledgements have already formed the quorum. */
    public boolean onAck(Learner learner, long zxid, long nowMs) {
        learner.acked(zxid, nowMs);
        Proposal oldest = history.oldestOutstanding();
        return oldest != null && learner.mark() >= oldest.zxid();
    }

    /**
     * Commits the proposals that a quorum has on disk.
     *
     * @return the server that leads from now on. If a membership change names another server, nothing after that change is committed.
     */
    public long commit(EnsembleEffects effects) {
        long agreed = proposalQuorums.end(this::ackedZxid, this::ackedZxidOfAnyLearner);
        while (!isIdle() && history.oldestOutstanding().zxid() <= agreed) {
            Proposal proposal = history.oldestOutstanding();
            syncs.beforeCommit(proposal.zxid(), effects);
            history.commitOldest();
            if (proposalQuorums.isChange(proposal)) {
                long leader = activate(proposal, effects);
                if (leader != self.sid()) {
                    return leader;
                }
                agreed = proposalQuorums.end(this::ackedZxid, this::ackedZxidOfAnyLearner);
            } else if (!learners.all().isEmpty()) {
                announceCommit(proposal, effects);
            }
        }
        return self.sid();
    }

    private void announceCommit(Proposal proposal, EnsembleEffects effects) {
        QuorumPacket commit = QuorumPacket.of(PacketType.COMMIT, proposal.zxid());
        QuorumPacket inform = QuorumPacket.of(PacketType.INFORM, proposal.zxid(), proposal.payload());
        learners.tell(proposal.zxid(), commit, inform, effects);
    }

    /** Activates the proposed member list, and returns its leader. */
    private long activate(Proposal change, EnsembleEffects effects) {
        long leader = proposalQuorums.leaderOfProposed(this::ackedZxid);
        QuorumPacket commit = ActivationPacket.forFollowers(change, leader);
        QuorumPacket inform = ActivationPacket.forObservers(change, leader);
        learners.tell(change.zxid(), commit, inform, effects);
        proposalQuorums.activate(lastZxid, effects);
        return leader;
    }

    /**
     * Returns the server that should lead. This is another server if this server has committed a membership change that removed its own
     * vote.
     */
    public long leaderOfCurrentMembers() {
        return self.quorums().isVoter(self.sid()) ? self.sid() : proposalQuorums.leaderOfCurrent(this::ackedZxid);
    }

    /** Whether the voters that are in sync can commit everything that is proposed. */
    boolean hasQuorum() {
        return proposalQuorums.isQuorum(this::isInSync, sid -> ackedZxidOfAnyLearner(sid) > 0);
    }

    /** Whether the given server is this leader, or a follower that has caught up and acknowledges proposals. */
    public boolean isInSync(long sid) {
        return sid == self.sid() || learners.follows(sid, Broadcast::acknowledges);
    }

    private static boolean acknowledges(Learner follower) {
        return follower.phase().compareTo(Learner.Phase.SYNCHRONIZED) >= 0
                && !follower.grace().isWaiting();
    }

    /** Returns the zxid up to which a voter has everything on disk; 0 if it does not follow. */
    private long ackedZxid(long sid) {
        if (sid == self.sid()) {
            return Math.max(history.durable(), 0);
        }
        Learner learner = learners.follower(sid);
        return learner == null ? 0 : learner.mark();
    }

    /** Like {@link #ackedZxid}, but also covers an observer, which may have been a voter before a membership change. */
    private long ackedZxidOfAnyLearner(long sid) {
        Learner learner = learners.anybody(sid);
        return sid == self.sid() || learner == null ? ackedZxid(sid) : learner.mark();
    }
}
