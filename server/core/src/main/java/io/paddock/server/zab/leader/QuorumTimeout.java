package io.paddock.server.zab.leader;

import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.ClientSide;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.ZabOptions;

/**
 * Decides how long a leader without heartbeats from a quorum keeps its role (hazard H26).
 *
 * <p>Followers may leave a Paddock leader long before {@code syncLimit} ({@code FailoverPolicy}). About one session timeout later, their
 * new leader expires the session of a client that is still pinging the old leader. The old leader and its learners must stop serving the
 * session before that, or two clients could hold the same lock. If the leader confirms the learners' reports of active sessions
 * ({@link SessionReports}), each server enforces this deadline for each client connection (guarantees G4 and G6). The leader then keeps its
 * role until {@code syncLimit}, so a short network outage causes no election.
 *
 * <p>Otherwise the leader steps down after the followers' timeout plus half of the shortest session timeout. A client has the other half to
 * reconnect to another server. ZooKeeper followers stay until {@code syncLimit}, so they count as responsive.
 *
 * <p>Owned by the replica thread.
 */
public final class QuorumTimeout {

    private static final long UNKNOWN = -1;

    private final Self self;
    private final Learners learners;
    private final ProposalQuorums proposalQuorums;
    private long lastCheckMs;

    /** The time since the followers may have timed out and left this leader. Pauses of this process are excluded. */
    private long overdueMs;

    /** The limit for {@link #overdueMs}. It is cached, because computing it scans all sessions. */
    private long limitMs = UNKNOWN;

    private boolean cutOff;

    public QuorumTimeout(Self self, Learners learners, ProposalQuorums proposalQuorums, long nowMs) {
        this.self = self;
        this.learners = learners;
        this.proposalQuorums = proposalQuorums;
        this.lastCheckMs = nowMs;
    }

    /**
     * Returns true if the timeout has expired, and in that case disconnects the unresponsive followers. An oracle may let the leader
     * continue without them.
     */
    public boolean tryDropSilent(long nowMs, ClientSide clients, EnsembleEffects effects) {
        ZabOptions options = self.options();
        long elapsedMs = options.watchedMs(nowMs - lastCheckMs);
        for (Learner learner : learners.all()) {
            learner.awaited(elapsedMs, lastCheckMs, nowMs);
        }
        lastCheckMs = nowMs;
        boolean wasCutOff = cutOff;
        cutOff = !isQuorumResponsive();
        overdueMs = cutOff && wasCutOff ? overdueMs + elapsedMs : 0;
        if (!cutOff || !mayOthersElect()) {
            limitMs = UNKNOWN;
            return false;
        } else if (limitMs == UNKNOWN) {
            limitMs = allHaveDeadlines()
                    ? Math.max(options.syncLimitMs() - options.silenceMs(), options.tickMs())
                    : clients.shortestSessionTimeoutMs() / 2;
        }
        if (overdueMs < limitMs) {
            return false;
        }
        learners.dropSilentFollowers(options.silenceMs(), effects);
        return true;
    }

    /** See {@code EnsembleRole.cutOffMs}. */
    long cutOffMs() {
        return cutOff ? self.options().silenceMs() + overdueMs : 0;
    }

    /** Whether this leader and its learners close each connection before its session can expire. */
    private boolean allHaveDeadlines() {
        return learners.leadership() != null && learners.all().stream().noneMatch(Learner::servesWithoutDeadlines);
    }

    private boolean isQuorumResponsive() {
        return proposalQuorums.isQuorum(
                sid -> sid == self.sid() || isResponsive(learners.follower(sid)),
                sid -> sid == self.sid() || isResponsive(learners.anybody(sid)));
    }

    private boolean isResponsive(Learner learner) {
        return learner != null && learner.silentMs() < self.options().silenceMs();
    }

    private boolean mayOthersElect() {
        return self.oracle().exists()
                || proposalQuorums.changes()
                || self.quorums().isQuorum(sid -> sid != self.sid());
    }
}
