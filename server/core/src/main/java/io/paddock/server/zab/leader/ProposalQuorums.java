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
 * Decides which quorums must acknowledge a leader's proposals, including during a membership change (specification,
 * quorum protocol 15).
 *
 * <p>A transaction that is proposed after a change, but before the change is activated, needs a quorum of both the old
 * and the new members. This holds even if the acknowledgements arrive after the activation. So every transaction that
 * the new members commit on their own was proposed to servers that had persisted the new membership. A server that is a
 * voter only in a proposed membership therefore never needs to lead, however recent its history is
 * ({@code Establishing}).
 *
 * <p>Owned by the replica thread.
 */
public final class ProposalQuorums {

    private final long self;
    private final Configuration members;
    private final History history;
    private final Learners learners;
    private final Oracle oracle;

    /** Those before and those after the last change, who both have to agree to what came behind it, up to {@link #bothEnd}. */
    private Quorums both;

    private long bothEnd = Long.MIN_VALUE;

    public ProposalQuorums(Self self, Learners learners) {
        this.learners = learners;
        this.oracle = self.oracle();
        this.self = self.sid();
        this.members = self.configuration();
        this.history = self.history();
        this.both = members.quorums();
    }

    /**
     * The end of what is agreed to.
     *
     * @param mark how far a voter has everything on disk; 0 for one that is not heard of
     * @param markOfAny the same, also for one that observes now, and may have voted before the change
     */
    public long end(LongUnaryOperator mark, LongUnaryOperator markOfAny) {
        long byDeciders = learners.deciders(members.quorums()).quorumFloor(mark);
        long end = members.changes() ? Math.max(byDeciders, beforeChange(mark)) : byDeciders;
        if (!waitsForBoth()) {
            return end;
        }
        long byBoth = learners.deciders(both).quorumFloor(markOfAny);
        return byBoth < bothEnd ? Math.min(end, byBoth) : end;
    }

    /** What was proposed before a change that is under way: the members in force are enough for that. */
    private long beforeChange(LongUnaryOperator mark) {
        return Math.min(
                learners.deciders(members.current()).quorumFloor(mark),
                members.lastSeen().version() - 1);
    }

    /** Whether a change of the members has a part in what is outstanding. */
    boolean changes() {
        return members.changes() || waitsForBoth();
    }

    private boolean waitsForBoth() {
        return history.committed() < bothEnd;
    }

    /**
     * Whether the voters that are there are enough for all that is proposed.
     *
     * @param presentOrObserving the same, also for one that observes now
     */
    public boolean isQuorum(LongPredicate present, LongPredicate presentOrObserving) {
        return oracle.deciders(members.quorums(), present).isQuorum(present)
                && (!waitsForBoth() || oracle.deciders(both, present).isQuorum(presentOrObserving));
    }

    public boolean isChange(Proposal proposal) {
        return members.changes() && members.lastSeen().version() == proposal.zxid();
    }

    /** The members that were proposed are in force. */
    public void activate(long lastProposed, EnsembleEffects effects) {
        both = members.quorums();
        bothEnd = lastProposed;
        members.activate(members.lastSeen(), effects);
    }

    /**
     * Who leads the proposed members: this server, if it has a vote among them and the others find it where it is. Else the one that
     * lacks least of what is outstanding, as that may be lost.
     */
    public long leaderOfProposed(LongUnaryOperator mark) {
        return leaderOf(members.lastSeen(), members.current().peer(self), mark);
    }

    /** Who leads the members in force, if they have left this server out. */
    public long leaderOfCurrent(LongUnaryOperator mark) {
        return leaderOf(members.current(), null, mark);
    }

    private long leaderOf(Ensemble ensemble, Peer here, LongUnaryOperator mark) {
        Peer there = ensemble.peer(self);
        if (there != null && there.voter() && (here == null || there.addresses().equals(here.addresses()))) {
            return self;
        }
        return ensemble.voters().stream()
                .filter(voter -> voter != self && mark.applyAsLong(voter) > 0)
                .max(Comparator.comparingLong(mark::applyAsLong))
                .orElse(self);
    }
}
