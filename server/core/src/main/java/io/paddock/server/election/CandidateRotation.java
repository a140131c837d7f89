package io.paddock.server.election;

import io.paddock.server.ensemble.Quorums;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Rotates the candidate among the voters if a quorum takes part in an election but fails to elect a leader (hazard H51). The server with
 * the best vote may reach too few voters, or may use a different member list. As long as that server runs, its vote beats every vote that
 * could succeed.
 *
 * <ol>
 *   <li>The round number selects the candidate, so servers that share a member list agree on the candidate without another message. If that
 *       voter is absent or has no weight, the best vote wins the round.
 *   <li>A server votes for that candidate unless its own history is newer. Rounds time out, so every voter eventually becomes the
 *       candidate.
 *   <li>In any connected quorum, one server has the newest history. That server wins the round in which it is the candidate.
 * </ol>
 *
 * <p>This is as safe as if the better candidates were down: discovery still checks that no server of the quorum is ahead of the leader.
 *
 * <p>Owned by the replica thread.
 */
final class CandidateRotation {

    private static final long NEVER = Long.MAX_VALUE;

    private final long sid;
    private final ElectionOptions options;

    /** The time of each voter's last counted vote. */
    private final TreeMap<Long, Long> votedMs = new TreeMap<>();

    /** The first time that a quorum took part in an election since this server last served. */
    private long quorumSinceMs = NEVER;

    /** The time at which the current quorum formed, which is when the last vote arrived while there was no quorum. */
    private long quorumFormedMs;

    /** The candidate of this round. This server changes its own vote only to this candidate. Empty if the best vote wins as usual. */
    private OptionalLong roundCandidate = OptionalLong.empty();

    CandidateRotation(long sid, ElectionOptions options) {
        this.sid = sid;
        this.options = options;
    }

    void onVote(long voter, Quorums quorums, long nowMs) {
        if (!hasQuorum(quorums, nowMs)) {
            quorumFormedMs = nowMs;
        }
        votedMs.put(voter, nowMs);
        if (quorumSinceMs == NEVER && hasQuorum(quorums, nowMs)) {
            quorumSinceMs = nowMs;
        }
    }

    /** Called when this server serves again. */
    void reset() {
        votedMs.clear();
        quorumSinceMs = NEVER;
    }

    boolean isActive(Quorums quorums, long nowMs) {
        return quorumSinceMs <= nowMs - options.failedAfterMs() && hasQuorum(quorums, nowMs);
    }

    /** True if the current quorum has existed for more than {@code ms}. A quorum that has just formed again may still agree in this round. */
    boolean hasHadQuorumFor(long ms, long nowMs) {
        return nowMs - quorumFormedMs > ms;
    }

    void onRound(long round, boolean rotates, Quorums quorums, long nowMs) {
        roundCandidate = OptionalLong.empty();
        if (rotates) {
            List<Long> voters = quorums.voters();
            long voter = voters.get(Math.floorMod(round, voters.size()));
            if (quorums.weight(voter) > 0 && isPresent(voter, nowMs)) {
                roundCandidate = OptionalLong.of(voter);
            }
        }
    }

    /** True if this server changes its vote from {@code current} to {@code offered}. {@code isBetter} is the result of the usual comparison. */
    boolean prefers(Vote offered, Vote current, boolean isBetter, Candidacy.Kind kind) {
        if (roundCandidate.isEmpty()) {
            return isBetter;
        } else if (kind == Candidacy.Kind.SUPPORTER) {
            // A supporter is a voter only in a proposed member list, and cannot lead. It must vote for some candidate.
            // Otherwise the other voters would not count it as present, and would never finish this round.
            return current.leader() != roundCandidate.getAsLong()
                    && (offered.leader() == roundCandidate.getAsLong() || isBetter);
        }
        return offered.leader() == roundCandidate.getAsLong()
                && current.leader() != offered.leader()
                && !current.isAheadOf(offered);
    }

    private boolean hasQuorum(Quorums quorums, long nowMs) {
        return quorums.isQuorum(voter -> isPresent(voter, nowMs));
    }

    private boolean isPresent(long voter, long nowMs) {
        Long lastMs = votedMs.get(voter);
        return voter == sid || (lastMs != null && nowMs - lastMs < options.presentMs());
    }
}
