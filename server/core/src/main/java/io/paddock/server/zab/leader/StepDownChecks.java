package io.paddock.server.zab.leader;

import io.paddock.common.Zxid;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.ClientSide;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.HistoryEnd;
import io.paddock.server.zab.wire.ProtocolViolation;
import java.util.TreeMap;

/**
 * Decides when an established leader must step down. The leader steps down if:
 *
 * <ol>
 *   <li>its own disk slows down or blocks the ensemble ({@link LeaderDisk});
 *   <li>it has received no heartbeats from a quorum for too long ({@link QuorumTimeout});
 *   <li>for a tick, it has had no quorum of followers that respond and acknowledge its proposals (hazard H30);
 *   <li>it has no quorum, and the voters that it needs are looking for another leader, for example after a long pause of this leader;
 *   <li>a voter has promised a later epoch.
 * </ol>
 *
 * <p>{@link EpochRollover} handles the one remaining case, a zxid rollover. Owned by the replica thread.
 */
public final class StepDownChecks {

    private static final long NEVER = -1;

    private final Self self;
    private final Learners learners;
    private final Broadcast broadcast;
    private final QuorumTimeout quorumTimeout;
    private final LeaderDisk disk;

    /** The voters that are looking for a leader, with the time of their latest vote. */
    private final TreeMap<Long, Long> lookingVoters = new TreeMap<>();

    /** Each voter's latest vote. A vote names a history that is at least as recent as the voter's own history. */
    private final TreeMap<Long, HistoryEnd> votes = new TreeMap<>();

    /** When each voter last voted. */
    private final TreeMap<Long, Long> lastVotesMs = new TreeMap<>();

    private long noQuorumSinceMs = NEVER;
    /**
     * The time without heartbeats from a quorum, as of the last check at which the quorum was still connected. It counts toward the tick
     * that the leader waits for a new quorum.
     */
    private long silentBeforeMs;

    public StepDownChecks(
            Self self, Learners learners, ProposalQuorums proposalQuorums, Broadcast broadcast, long nowMs) {
        this.self = self;
        this.learners = learners;
        this.broadcast = broadcast;
        this.quorumTimeout = new QuorumTimeout(self, learners, proposalQuorums, nowMs);
        this.disk = new LeaderDisk(self, nowMs);
    }

    /** Call before the proposal is appended. */
    public void onProposed(long nowMs) {
        disk.onProposed(nowMs);
    }

    public void onDiskMoved(long nowMs) {
        disk.onMoved(nowMs);
    }

    /** See {@code EnsembleRole.cutOffMs}. */
    public long cutOffMs() {
        return quorumTimeout.cutOffMs();
    }

    public void onVote(long sid, HistoryEnd vote, long nowMs) {
        if (self.quorums().isVoter(sid)) {
            lookingVoters.put(sid, nowMs);
            votes.put(sid, vote);
            lastVotesMs.put(sid, nowMs);
        }
    }

    /** Disconnects the learners that no longer respond. Returns null unless the leader must step down. */
    public Resignation onTick(long nowMs, ClientSide clients, EnsembleEffects effects) {
        boolean hasOracle = self.oracle().decidesAmong(self.configuration().current());
        String diskProblem =
                disk.onTick(nowMs, () -> hasOracle || self.quorums().isQuorum(sid -> isRunning(sid, nowMs)));
        if (diskProblem != null) {
            return Resignation.failure(diskProblem);
        }
        learners.dropIdle(nowMs, true, effects);
        boolean cutOff = quorumTimeout.tryDropSilent(nowMs, clients, effects);
        for (long voter : lookingVoters.keySet()) {
            // A dead connection may never report that it has closed.
            Learner follower = learners.follower(voter);
            if (follower != null && follower.silentMs() >= self.options().silenceMs()) {
                learners.drop(follower, follower + " is silent and is looking for a leader", effects);
            }
        }
        if (broadcast.hasQuorum()) {
            // Keep recent votes, because this server may not have noticed yet that the voter's connection has closed.
            lookingVoters
                    .values()
                    .removeIf(votedMs -> nowMs - votedMs >= self.options().pingMs());
            noQuorumSinceMs = NEVER;
            silentBeforeMs = quorumTimeout.cutOffMs();
            return null;
        }
        if (cutOff) {
            return Resignation.failure(
                    "no heartbeats from a quorum, and another leader could soon expire the sessions");
        }
        if (noQuorumSinceMs == NEVER) {
            noQuorumSinceMs = nowMs;
        }
        if (!self.quorums().isQuorum(sid -> !isLookingForOtherLeader(sid)) || blocksElection()) {
            return Resignation.planned("voters " + lookingVoters.keySet() + " are looking for another leader");
        }
        if (silentBeforeMs + nowMs - noQuorumSinceMs >= self.options().tickMs()) {
            return Resignation.failure("no quorum makes progress");
        }
        return null;
    }

    /** True if the last tick found a quorum that responds, and no voter that is looking for a leader. */
    public boolean isUndisputed() {
        return noQuorumSinceMs == NEVER && cutOffMs() == 0 && lookingVoters.isEmpty();
    }

    /**
     * True if this leader has no quorum and may keep a looking voter from electing a leader. A looking voter joins only a leader that a
     * quorum follows, so the voter may need this server and its remaining followers to elect a new leader.
     */
    private boolean blocksElection() {
        return !self.quorums().isQuorum(sid -> sid == self.sid() || learners.follower(sid) != null)
                && lookingVoters.entrySet().stream()
                        .anyMatch(vote -> isLookingForOtherLeader(vote.getKey()) && vote.getValue() > noQuorumSinceMs);
    }

    /** Whether another voter is connected, or has voted so recently that it may be trying to connect. */
    private boolean isRunning(long sid, long nowMs) {
        Long votedMs = lastVotesMs.get(sid);
        return learners.follower(sid) != null
                || (votedMs != null && nowMs - votedMs < self.options().syncLimitMs());
    }

    private boolean isLookingForOtherLeader(long sid) {
        return lookingVoters.containsKey(sid) && learners.follower(sid) == null;
    }

    /**
     * Checks a learner that has just identified itself. A voter may have promised a later epoch to a candidate that got no quorum, and then can
     * never follow in this epoch. The leader makes the same promise and steps down, so that the next leader starts a later epoch.
     *
     * @return null unless the leader must step down
     */
    public Resignation onIdentified(Learner learner, long epoch, EnsembleEffects effects) {
        if (learner.follower()
                && learner.acceptedEpoch() > epoch
                && self.quorums().isVoter(learner.sid())) {
            requireNotAhead(learner, epoch, effects);
            History history = self.history();
            history.persistEpochs(learner.acceptedEpoch(), history.currentEpoch(), effects);
            return Resignation.planned("server " + learner.sid() + " has promised epoch " + learner.acceptedEpoch()
                    + " and cannot follow in " + epoch + "; starting a later epoch");
        }
        return null;
    }

    /**
     * Rejects a voter whose history is ahead of this leader's history. That is impossible within one ensemble. So such a voter belongs to
     * another ensemble, and its data would replace this ensemble's data in the next election. A voter whose vote is still unknown is
     * rejected too, and connects again.
     */
    private void requireNotAhead(Learner voter, long epoch, EnsembleEffects effects) {
        HistoryEnd vote = votes.get(voter.sid());
        if (vote == null) {
            throw new ProtocolViolation("server " + voter.sid() + " has promised epoch " + voter.acceptedEpoch()
                    + ", and its vote has not arrived yet");
        }
        HistoryEnd own = new HistoryEnd(
                epoch, Math.max(broadcast.lastZxid(), self.history().end()));
        // The voter's epoch files may be older than data that was copied into its data directory.
        boolean isAhead = vote.isAheadOf(own) || Zxid.epoch(vote.zxid()) > epoch;
        if (isAhead) {
            effects.rejectsVoterAhead(voter.sid());
            throw new ProtocolViolation("server " + voter.sid() + " votes for " + vote
                    + ", which is ahead of this leader in epoch " + epoch
                    + ". Rejecting it; check whether its data or its candidate's belongs to another ensemble");
        }
    }
}
