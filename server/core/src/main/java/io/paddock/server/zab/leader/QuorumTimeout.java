package io.paddock.server.zab.leader;

import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.ClientSide;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.ZabOptions;

/**
 * Decides when a leader without heartbeats from a quorum must disconnect its clients (hazard H26).
 *
 * <p>Followers leave a Paddock leader long before {@code syncLimit} ({@code LeaderSilence}), and their new leader
 * expires each session one session timeout later. A partitioned leader would keep responding to pings meanwhile, so two
 * clients could hold the same lock. The leader therefore steps down after the followers' timeout plus half of the
 * shortest session timeout. The client has the other half to reconnect to another server. With long session timeouts,
 * {@code syncLimit} expires first. ZooKeeper followers stay until {@code syncLimit}, so they count as responsive.
 *
 * <p>Owned by the replica thread.
 */
public final class QuorumTimeout {

    private static final long UNKNOWN = -1;

    private final Self self;
    private final Learners learners;
    private final ProposalQuorums agreement;
    private long lookedMs;

    /** How long this leader has run since its quorum may have left. */
    private long overdueMs;

    /** Of that: finding it takes a look at each session. */
    private long limitMs = UNKNOWN;

    public QuorumTimeout(Self self, Learners learners, ProposalQuorums agreement, long nowMs) {
        this.self = self;
        this.learners = learners;
        this.agreement = agreement;
        this.lookedMs = nowMs;
    }

    /** Whether it is time to give up; if so, the followers that are silent are dropped. An oracle may let the leader go on without them. */
    public boolean tryDropSilent(long nowMs, ClientSide clients, EnsembleEffects effects) {
        ZabOptions options = self.options();
        long watchedMs = options.watchedMs(nowMs - lookedMs);
        for (Learner learner : learners.all()) {
            learner.awaited(watchedMs, lookedMs, nowMs);
        }
        lookedMs = nowMs;
        if (isQuorumHeard() || !mayOthersElect()) {
            limitMs = UNKNOWN;
            return false;
        } else if (limitMs == UNKNOWN) {
            limitMs = clients.shortestSessionTimeoutMs() / 2;
            overdueMs = 0;
        } else {
            overdueMs += watchedMs;
        }
        if (overdueMs < limitMs) {
            return false;
        }
        learners.dropSilentFollowers(options.silenceMs(), effects);
        return true;
    }

    private boolean isQuorumHeard() {
        return agreement.isQuorum(
                sid -> sid == self.sid() || isHeard(learners.follower(sid)),
                sid -> sid == self.sid() || isHeard(learners.anybody(sid)));
    }

    private boolean isHeard(Learner learner) {
        return learner != null && learner.silentMs() < self.options().silenceMs();
    }

    private boolean mayOthersElect() {
        return self.oracle().exists() || agreement.changes() || self.quorums().isQuorum(sid -> sid != self.sid());
    }
}
