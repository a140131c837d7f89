package io.paddock.server.zab.leader;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Oracle;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.ensemble.Quorums;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.Proposal;
import java.util.Comparator;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;

/**
 * Decides which quorums must acknowledge a leader's proposals, including during a membership change (specification, quorum protocol 15).
 *
 * <p>A transaction that is proposed after a change, but before the change is activated, needs a quorum of both the old and the new members.
 * This holds even if the acknowledgements arrive after the activation. So the new members commit a transaction on their own only if it was
 * proposed after the activation. So each server persists the new membership before that transaction. As a result, a server that is a voter only in a proposed membership never
 * needs to lead, even if it has the newest history ({@code Establishing}).
 *
 * <p>Owned by the replica thread.
 */
public final class ProposalQuorums {

    private final long self;
    private final Configuration members;
    private final History history;
    private final Learners learners;
    private final Oracle oracle;

    /**
     * The joint quorums of the old and the new members of the last change. The proposals after that change, up to {@link #lastJointZxid}, need a
     * quorum of both member lists.
     */
    private Quorums jointQuorums;

    private long lastJointZxid = Long.MIN_VALUE;

    public ProposalQuorums(Self self, Learners learners) {
        this.learners = learners;
        this.oracle = self.oracle();
        this.self = self.sid();
        this.members = self.configuration();
        this.history = self.history();
        this.jointQuorums = members.quorums();
    }

    /**
     * Returns the highest zxid that the required quorums have acknowledged.
     *
     * @param ackedZxid returns the zxid up to which a voter has everything on disk; 0 for a voter that does not follow
     * @param ackedZxidOfAnyLearner like {@code ackedZxid}, but also covers an observer, which may have been a voter before the change
     */
    public long end(LongUnaryOperator ackedZxid, LongUnaryOperator ackedZxidOfAnyLearner) {
        long quorumZxid = learners.deciders(members.quorums()).quorumFloor(ackedZxid);
        long end = members.changes() ? Math.max(quorumZxid, beforeChange(ackedZxid)) : quorumZxid;
        if (!needsJointQuorums()) {
            return end;
        }
        long jointZxid = learners.deciders(jointQuorums).quorumFloor(ackedZxidOfAnyLearner);
        return jointZxid < lastJointZxid ? Math.min(end, jointZxid) : end;
    }

    /** Returns the highest acknowledged zxid before the pending change. Those proposals need only a quorum of the current members. */
    private long beforeChange(LongUnaryOperator ackedZxid) {
        return Math.min(
                learners.deciders(members.current()).quorumFloor(ackedZxid),
                members.lastSeen().version() - 1);
    }

    /** True if a membership change affects any outstanding proposal. */
    boolean changes() {
        return members.changes() || needsJointQuorums();
    }

    private boolean needsJointQuorums() {
        return history.committed() < lastJointZxid;
    }

    /**
     * True if the present voters are enough to commit all proposals.
     *
     * @param presentOrObserving like {@code present}, but also matches a server that is now an observer
     */
    public boolean isQuorum(LongPredicate present, LongPredicate presentOrObserving) {
        return oracle.deciders(members.quorums(), present).isQuorum(present)
                && (!needsJointQuorums()
                        || oracle.deciders(jointQuorums, present).isQuorum(presentOrObserving));
    }

    public boolean isChange(Proposal proposal) {
        return members.changes() && members.lastSeen().version() == proposal.zxid();
    }

    /** Activates the proposed member list. */
    public void activate(long lastProposed, EnsembleEffects effects) {
        jointQuorums = members.quorums();
        lastJointZxid = lastProposed;
        members.activate(members.lastSeen(), effects);
    }

    /**
     * Returns the leader of the proposed members. This server remains the leader if it is still a voter and keeps its addresses. Otherwise
     * the voter that has acknowledged the most becomes the leader, because outstanding proposals that it lacks may be lost.
     */
    public long leaderOfProposed(LongUnaryOperator ackedZxid) {
        return leaderOf(members.lastSeen(), members.current().peer(self), ackedZxid);
    }

    /** Returns the leader of the current members, for the case that this server is no longer one of their voters. */
    public long leaderOfCurrent(LongUnaryOperator ackedZxid) {
        return leaderOf(members.current(), null, ackedZxid);
    }

    private long leaderOf(Ensemble ensemble, Peer oldEntry, LongUnaryOperator ackedZxid) {
        Peer newEntry = ensemble.peer(self);
        if (newEntry != null
                && newEntry.voter()
                && (oldEntry == null || newEntry.addresses().equals(oldEntry.addresses()))) {
            return self;
        }
        return ensemble.voters().stream()
                .filter(voter -> voter != self && ackedZxid.applyAsLong(voter) > 0)
                .max(Comparator.comparingLong(ackedZxid::applyAsLong))
                .orElse(self);
    }
}
