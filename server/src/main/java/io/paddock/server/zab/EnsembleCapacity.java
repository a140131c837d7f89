package io.paddock.server.zab;

import io.paddock.server.ensemble.Quorums;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * Derives what the ensemble can store from the reports of its voters (decision 0033).
 *
 * <ul>
 *   <li>Every voter must hold the whole tree, so the smallest tree limit counts. A report stays valid while its server is disconnected.
 *   <li>Only a quorum must write, so the best disk level counts that the leader and a connected quorum reach.
 * </ul>
 *
 * <p>A server that reports nothing, such as ZooKeeper, counts as unlimited. Owned by the replica thread.
 */
final class EnsembleCapacity {

    private final Self self;
    private final Learners learners;
    private final Map<Long, Capacity> reports = new HashMap<>();

    EnsembleCapacity(Self self, Learners learners) {
        this.self = self;
        this.learners = learners;
    }

    /**
     * Keeps the reports of other connected servers too, because a reconfiguration can give them a vote without a new connection.
     *
     * @param report null if the server sends none, which replaces what it reported before a downgrade
     */
    void onReport(long sid, Capacity report) {
        reports.keySet().removeIf(other -> !self.quorums().isVoter(other) && learners.anybody(other) == null);
        reports.put(sid, report == null ? Capacity.UNLIMITED : report);
    }

    Capacity decide() {
        Capacity own = self.capacity().get();
        long treeBytes = own.treeBytes();
        for (long voter : self.quorums().voters()) {
            treeBytes = Math.min(treeBytes, of(voter).treeBytes());
        }
        DiskLevel ofQuorum = bestLevel(sid -> sid == self.sid());
        return new Capacity(treeBytes, ofQuorum != null && ofQuorum.isWorseThan(own.disk()) ? ofQuorum : own.disk());
    }

    /** Returns a follower under which the ensemble would accept more writes, or null. */
    Learner betterLeader() {
        DiskLevel own = self.capacity().get().disk();
        DiskLevel ofOthers = own == DiskLevel.NORMAL ? null : bestLevel(sid -> false);
        if (ofOthers == null || !own.isWorseThan(ofOthers)) {
            return null;
        }
        return learners.all().stream()
                .filter(learner -> LeaderTransfer.understands(learner)
                        && self.quorums().weight(learner.sid()) > 0
                        && reaches(learner.sid(), ofOthers))
                .findFirst()
                .orElse(null);
    }

    /** Returns null if the connected followers and those that count anyway are no quorum. */
    private DiskLevel bestLevel(LongPredicate countsAnyway) {
        Quorums deciders = learners.deciders(self.quorums());
        for (DiskLevel level : DiskLevel.values()) {
            if (deciders.isQuorum(sid -> countsAnyway.test(sid) || reaches(sid, level))) {
                return level;
            }
        }
        return null;
    }

    private boolean reaches(long sid, DiskLevel level) {
        return !of(sid).disk().isWorseThan(level)
                && learners.follows(sid, learner -> learner.phase().compareTo(Learner.Phase.SYNCHRONIZED) >= 0);
    }

    private Capacity of(long sid) {
        return reports.getOrDefault(sid, Capacity.UNLIMITED);
    }
}
