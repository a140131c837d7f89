package io.paddock.server.zab.leader;

import io.paddock.server.ensemble.Quorums;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.zab.history.Self;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * Derives the ensemble's storage capacity from the reports of its voters (decision 0033).
 *
 * <ul>
 *   <li>Every voter must hold the whole tree, so the smallest tree limit counts. A report stays valid while its server is disconnected.
 *   <li>Only a quorum must write, so the ensemble has the best {@link DiskLevel} that both the leader and a connected quorum reach.
 * </ul>
 *
 * <p>A server that reports nothing, such as ZooKeeper, counts as unlimited. Owned by the replica thread.
 */
public final class EnsembleCapacity {

    private final Self self;
    private final Learners learners;
    private final Map<Long, Capacity> reports = new HashMap<>();

    /**
     * True if any report has a window, which limits the bytes that the server's disk can accept before its next acknowledgement. Every
     * request checks this, so it is cached.
     */
    private boolean hasWindows;

    EnsembleCapacity(Self self, Learners learners) {
        this.self = self;
        this.learners = learners;
    }

    /**
     * Records a server's report. The reports of connected non-voters are kept too, because a reconfiguration can give them a vote without a
     * new connection.
     *
     * @param report null if the server sends no reports; this replaces any report that it sent before a downgrade
     */
    public void onReport(long sid, Capacity report) {
        reports.keySet().removeIf(other -> !self.quorums().isVoter(other) && learners.anybody(other) == null);
        reports.put(sid, report == null ? Capacity.UNLIMITED : report);
        hasWindows = reports.values().stream().anyMatch(Capacity::hasWindow);
    }

    public boolean hasWindows() {
        return hasWindows;
    }

    /**
     * True if the leader must wait, because another proposal could fill a disk in every quorum. A follower's report is only as recent as
     * its acknowledgements. If a required follower ran out of space, no leader would remain to commit the deletes that let it rejoin.
     *
     * @param enforced the level that the leader currently applies to requests; it may be older than the reports
     */
    public boolean awaitsFollowers(DiskLevel enforced) {
        if (!hasWindows) {
            return false;
        }
        // If no quorum receives proposals, an oracle may let the leader commit alone.
        return !self.quorums()
                        .isQuorum(sid -> sid == self.sid() || (isSynchronized(sid) && hasSpaceForMore(sid, enforced)))
                && self.quorums().isQuorum(sid -> sid == self.sid() || learners.isForwardedTo(sid));
    }

    private boolean hasSpaceForMore(long sid, DiskLevel enforced) {
        Capacity report = reportOf(sid);
        return (report.disk() != DiskLevel.DELETES_ONLY || enforced == DiskLevel.DELETES_ONLY)
                && learners.follower(sid).unacknowledgedBytes() < report.windowBytes();
    }

    Capacity decide() {
        Capacity own = self.capacity().get();
        long treeBytes = own.treeBytes();
        for (long voter : self.quorums().voters()) {
            treeBytes = Math.min(treeBytes, reportOf(voter).treeBytes());
        }
        DiskLevel quorumLevel = connectedLevel();
        return new Capacity(
                treeBytes, quorumLevel != null && quorumLevel.isWorseThan(own.disk()) ? quorumLevel : own.disk());
    }

    /** True if the ensemble would refuse writes with the given server as its leader, but would accept them with another leader. */
    public boolean wouldRestrictAsLeader(long sid) {
        DiskLevel level = levelOf(sid);
        DiskLevel quorumLevel = level == DiskLevel.NORMAL ? null : connectedLevel();
        return quorumLevel != null && level.isWorseThan(quorumLevel);
    }

    /**
     * Returns the best level that any quorum would have if all voters connected. A voter that has not reported to this leader is assumed to
     * have space.
     */
    DiskLevel attainableLevel() {
        DiskLevel level = bestLevel(self.quorums(), sid -> true);
        return level == null ? DiskLevel.DELETES_ONLY : level;
    }

    /** Returns the best level of a synchronized quorum, with or without the leader; null if there is no such quorum. */
    private DiskLevel connectedLevel() {
        return bestLevel(learners.deciders(self.quorums()), this::isSynchronized);
    }

    private DiskLevel bestLevel(Quorums deciders, LongPredicate counts) {
        for (DiskLevel level : DiskLevel.values()) {
            if (deciders.isQuorum(sid -> counts.test(sid) && !levelOf(sid).isWorseThan(level))) {
                return level;
            }
        }
        return null;
    }

    private boolean isSynchronized(long sid) {
        return sid == self.sid()
                || learners.follows(sid, learner -> learner.phase().compareTo(Learner.Phase.SYNCHRONIZED) >= 0);
    }

    private DiskLevel levelOf(long sid) {
        return (sid == self.sid() ? self.capacity().get() : reportOf(sid)).disk();
    }

    private Capacity reportOf(long sid) {
        return reports.getOrDefault(sid, Capacity.UNLIMITED);
    }
}
