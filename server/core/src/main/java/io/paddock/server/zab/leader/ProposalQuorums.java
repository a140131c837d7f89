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

    /**
     * The joint quorums of the old and the new members of the last change. The proposals after that change, up to {@link #bothEnd}, need
     * both.
     */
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
     * Returns the highest zxid that the required quorums have acknowledged.
     *
     * @param mark returns the zxid up to which a voter has everything on disk; 0 for a voter that does not follow
     * @param markOfAny like {@code mark}, but also covers an observer, which may have been a voter before the change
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

    /** Returns the highest acknowledged zxid before the pending change. Those proposals need only a quorum of the current members. */
    private long beforeChange(LongUnaryOperator mark) {
        return Math.min(
                learners.deciders(members.current()).quorumFloor(mark),
                members.lastSeen().version() - 1);
    }

    /** True if a membership change affects any outstanding proposal. */
    boolean changes() {
        return members.changes() || waitsForBoth();
    }

    private boolean waitsForBoth() {
        return history.committed() < bothEnd;
    }

    /**
     * True if the present voters are enough to commit all proposals.
     *
     * @param presentOrObserving like {@code present}, but also matches a server that is now an observer
     */
    public boolean isQuorum(LongPredicate present, LongPredicate presentOrObserving) {
        return oracle.deciders(members.quorums(), present).isQuorum(present)
                && (!waitsForBoth() || oracle.deciders(both, present).isQuorum(presentOrObserving));
    }

    public boolean isChange(Proposal proposal) {
        return members.changes() && members.lastSeen().version() == proposal.zxid();
    }

    /** Activates the proposed member list. */
    public void activate(long lastProposed, EnsembleEffects effects) {
        both = members.quorums();
        bothEnd = lastProposed;
        members.activate(members.lastSeen(), effects);
    }

    /**
     * Returns the leader of the proposed members. This server remains the leader if it is still a voter and keeps its addresses. Otherwise
     * the voter that has acknowledged the most becomes the leader, because outstanding proposals that it lacks may be lost.
     */
    public long leaderOfProposed(LongUnaryOperator mark) {
        return leaderOf(members.lastSeen(), members.current().peer(self), mark);
    }

    /** Returns the leader of the current members, for the case that this server is no longer one of their voters. */
    public long leaderOfCurrent(LongUnaryOperator mark) {
        return leaderOf(members.current(), null, mark);
    }

    private long leaderOf(Ensemble ensemble, Peer oldEntry, LongUnaryOperator mark) {
        Peer newEntry = ensemble.peer(self);
        if (newEntry != null
                && newEntry.voter()
                && (oldEntry == null || newEntry.addresses().equals(oldEntry.addresses()))) {
            return self;
        }
        return ensemble.voters().stream()
                .filter(voter -> voter != self && mark.applyAsLong(voter) > 0)
                .max(Comparator.comparingLong(mark::applyAsLong))
                .orElse(self);
    }
}
