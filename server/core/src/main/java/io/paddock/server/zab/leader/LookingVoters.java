package io.paddock.server.zab.leader;

import io.paddock.server.ensemble.Quorums;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * Tracks the voters that are still looking for a leader some time after this server's election has finished (hazard H17). They have found
 * another leader, or could not reach the elected leader in time, so they will not connect. If no quorum remains without them and without
 * the unresponsive voters, the elected leader and its learners should stop waiting. The looking voters may even need those servers to form
 * a quorum.
 *
 * <p>Safety never depends on this class. A server that gives up unnecessarily only causes another election.
 *
 * <p>Owned by the replica thread.
 */
public final class LookingVoters {

    /** A voter that is still looking within this time after the election may be about to connect. */
    private static final long LATE_MS = 1_000;

    /**
     * Late votes show that a voter is still looking only if two of them are at least this far apart. A single vote may be an old one that
     * was read after a pause of this process.
     */
    private static final long REPEAT_MS = 200;

    private final Quorums quorums;
    private final long electedMs;
    /** For each voter, the time of its first vote that arrived more than {@link #LATE_MS} after the election. */
    private final TreeMap<Long, Long> firstLateVoteMs = new TreeMap<>();

    /**
     * The voters whose last vote was for another candidate, with the time of the first such vote. They stop sending votes if
     * that candidate is elected, and otherwise repeat them at growing intervals.
     */
    private final TreeMap<Long, Long> votedForOtherMs = new TreeMap<>();

    private final TreeSet<Long> looking = new TreeSet<>();
    private final TreeSet<Long> absent = new TreeSet<>();
    /** The voters that the election considered unreachable when the last vote arrived. */
    private final TreeSet<Long> unreachable = new TreeSet<>();

    public LookingVoters(Quorums quorums, long electedMs) {
        this.quorums = quorums;
        this.electedMs = electedMs;
    }

    /**
     * Records that the voter is still looking for a leader.
     *
     * @param nowAbsent the voters that did not take part in this server's election, or that are unreachable now
     */
    public void onLookingHeard(long sid, Set<Long> nowAbsent, long nowMs) {
        if (!quorums.isVoter(sid) || !isLate(electedMs, nowMs)) {
            return;
        }
        firstLateVoteMs.putIfAbsent(sid, nowMs);
        if (nowMs - firstLateVoteMs.get(sid) >= REPEAT_MS) {
            looking.add(sid);
        }
        if (!looking.isEmpty()) {
            absent.clear();
            absent.addAll(nowAbsent);
        }
        absent.remove(sid);
    }

    public void onVote(long sid, boolean isForElectedLeader, Set<Long> nowUnreachable, long nowMs) {
        unreachable.clear();
        unreachable.addAll(nowUnreachable);
        unreachable.remove(sid);
        if (isForElectedLeader) {
            votedForOtherMs.remove(sid);
        } else if (quorums.isVoter(sid)) {
            votedForOtherMs.putIfAbsent(sid, nowMs);
        }
    }

    public void onTick(long nowMs) {
        votedForOtherMs.forEach((sid, sinceMs) -> {
            if (isLate(sinceMs, nowMs)) {
                looking.add(sid);
            }
        });
    }

    /** True if a voter that has been expected since {@code sinceMs} should have connected by now. */
    public static boolean isLate(long sinceMs, long nowMs) {
        return nowMs - sinceMs > LATE_MS;
    }

    public boolean includes(long sid) {
        return looking.contains(sid);
    }

    public void onCame(long sid) {
        votedForOtherMs.remove(sid);
        firstLateVoteMs.remove(sid);
        looking.remove(sid);
        absent.remove(sid);
        unreachable.remove(sid);
    }

    /**
     * True if no quorum remains without the voters that are looking for another leader, are absent or are unreachable.
     *
     * @param connected matches the voters that have connected, or need not connect. A voter that keeps looking has left again, although its
     *     connection may still appear open.
     */
    public boolean leaveNoQuorum(LongPredicate connected) {
        LongPredicate stays = sid -> !looking.contains(sid) && (connected.test(sid) || !absent.contains(sid));
        // The vote of a connected voter may be an old one, and a slow disk may keep that voter silent.
        LongPredicate mayConnect = sid -> connected.test(sid) || !(looking.contains(sid) || unreachable.contains(sid));
        return !looking.isEmpty() && !(quorums.isQuorum(stays) && quorums.isQuorum(mayConnect));
    }

    @Override
    public String toString() {
        Set<Long> silent = new TreeSet<>(absent);
        silent.addAll(unreachable);
        String others = silent.isEmpty() ? "" : ", and " + silent + " do not respond";
        return "voters " + looking + " are looking for another leader" + others;
    }
}
