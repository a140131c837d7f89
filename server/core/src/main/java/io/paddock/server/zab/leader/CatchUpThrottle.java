package io.paddock.server.zab.leader;

import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.Proposal;
import java.util.HashMap;
import java.util.Map;

/**
 * Throttles writes for a voter that cannot catch up with them. A synchronization needs heap for everything that is written meanwhile, on
 * the leader and on the learner, and fails when that heap runs out. If the tree is at its size limit, a steady writer could make every
 * attempt fail.
 *
 * <p>The first attempt is not throttled. After an attempt that failed under heavy writes, the next attempt allows a quarter of that write
 * rate. If an attempt fails under light writes, the failure has another cause, so the throttling stops. The rate has a minimum, so a broken
 * voter cannot stop the ensemble.
 *
 * <p>Owned by the replica thread.
 */
public final class CatchUpThrottle {

    private static final long BYTES_PER_SECOND_MIN = 1 << 20;
    private static final long UNTHROTTLED = 0;

    private record Attempt(Learner learner, long startMs, long startBytes) {}

    private final Self self;
    private final Learners learners;
    private final Map<Long, Attempt> attempts = new HashMap<>();
    private final Map<Long, Long> bytesPerSecond = new HashMap<>();
    private long proposedBytes;
    private long allowedBytes = Long.MAX_VALUE;

    public CatchUpThrottle(Self self, Learners learners) {
        this.self = self;
        this.learners = learners;
    }

    public void onProposed(Proposal proposal) {
        proposedBytes += proposal.weight();
    }

    public boolean allowsWrite() {
        return proposedBytes <= allowedBytes;
    }

    public void onTick(long nowMs, EnsembleEffects effects) {
        allowedBytes = Long.MAX_VALUE;
        for (long sid : self.quorums().voters()) {
            Attempt attempt = attemptOf(sid, nowMs, effects);
            long rate = bytesPerSecond.getOrDefault(sid, UNTHROTTLED);
            if (attempt != null && rate != UNTHROTTLED) {
                allowedBytes = Math.min(allowedBytes, attempt.startBytes + rate * (nowMs - attempt.startMs) / 1_000);
            }
        }
    }

    /** Returns the voter's current synchronization attempt, or null if the voter is not synchronizing. */
    private Attempt attemptOf(long sid, long nowMs, EnsembleEffects effects) {
        Attempt attempt = attempts.get(sid);
        if (attempt != null && !isSynchronizing(attempt.learner)) {
            onEnded(attempts.remove(sid), nowMs);
        }
        Learner learner = learners.anybody(sid);
        if (learner != null && isSynchronizing(learner) && !attempts.containsKey(sid)) {
            attempts.put(sid, new Attempt(learner, nowMs, proposedBytes));
            if (bytesPerSecond.containsKey(sid)) {
                effects.throttlesWrites(sid, bytesPerSecond.get(sid));
            }
        }
        return attempts.get(sid);
    }

    private boolean isSynchronizing(Learner learner) {
        return learner.phase() == Learner.Phase.SYNCHRONIZING && learners.of(learner.link()) != null;
    }

    private void onEnded(Attempt attempt, long nowMs) {
        Learner learner = attempt.learner;
        long bytes = proposedBytes - attempt.startBytes;
        boolean failed = learner.phase() == Learner.Phase.SYNCHRONIZING;
        if (failed && bytes >= self.history().outstandingBytesMax()) {
            long rate = bytes * 1_000 / Math.max(1, nowMs - attempt.startMs);
            bytesPerSecond.put(learner.sid(), Math.max(BYTES_PER_SECOND_MIN, rate / 4));
        } else if (failed
                // A voter without data synchronizes twice, first as an observer. The throttle stays until the second
                // attempt.
                || learner.follower()) {
            bytesPerSecond.remove(learner.sid());
        }
    }
}
