package io.paddock.server.zab;

/**
 * Whether a leader has not heard its quorum for so long that its clients must be sent away (hazard H26).
 *
 * <p>Followers leave a leader of ours long before the sync limit ({@link LeaderSilence}), and the one that they elect ends each session a timeout later.
 * A leader that is cut off would go on answering PINGs until then, and its client would hold a lock that somebody else has too. So it gives up when the
 * followers' limit and half of the shortest timeout have passed: the other half is for the client to get to another server. With long timeouts the sync
 * limit comes first.
 *
 * <p>Owned by the replica thread.
 */
final class QuorumSilence {

    private static final long UNKNOWN = -1;

    /** Beyond its rest until the next PING a leader is not late for a tick, unless it stands still itself. */
    private static final long LATE_MS_MAX = 100;

    private final Self self;
    private final Learners learners;
    private final Agreement agreement;
    private long lookedMs;

    /** Of the present silence: finding it takes a look at each session. */
    private long limitMs = UNKNOWN;

    QuorumSilence(Self self, Learners learners, Agreement agreement, long nowMs) {
        this.self = self;
        this.learners = learners;
        this.agreement = agreement;
        this.lookedMs = nowMs;
    }

    /** Drops the followers that are silent, if it is time to give up; whether there were any. An oracle may let the leader go on without them. */
    boolean tryDropSilent(long nowMs, ClientSide clients, EnsembleEffects effects) {
        ZabOptions options = self.options();
        long watchedMs = Math.min(nowMs - lookedMs, options.pingMs() + LATE_MS_MAX);
        for (Learner learner : learners.all()) {
            learner.awaited(watchedMs, lookedMs, nowMs);
        }
        lookedMs = nowMs;
        if (isQuorumHeardWithin(options.silenceMs())) {
            limitMs = UNKNOWN;
            return false;
        } else if (limitMs == UNKNOWN) {
            limitMs = options.silenceMs() + clients.shortestSessionTimeoutMs() / 2;
        }
        return !isQuorumHeardWithin(limitMs) && learners.tryDropSilentFollowers(limitMs, effects);
    }

    private boolean isQuorumHeardWithin(long ms) {
        return agreement.isQuorum(
                sid -> sid == self.sid() || isHeard(learners.follower(sid), ms),
                sid -> sid == self.sid() || isHeard(learners.anybody(sid), ms));
    }

    private static boolean isHeard(Learner learner, long withinMs) {
        return learner != null && learner.silentMs() < withinMs;
    }
}
