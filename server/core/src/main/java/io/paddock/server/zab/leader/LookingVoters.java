package io.paddock.server.zab.leader;

import io.paddock.server.ensemble.Quorums;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * Voters that go on looking for a leader although the election of this peer has found one some time ago: they have found
 * another, or could not reach this one in time (hazard H17). They will not come. If without them, and without those of whom
 * nothing is heard, no quorum is left, neither the leader nor who waits for it has anything to wait for; and those who look
 * may need just them to be a quorum.
 *
 * <p>Only speed depends on it, never safety: whoever gives up without need costs an election.
 *
 * <p>Owned by the replica thread.
 */
public final class LookingVoters {

    /** A voter that looks no longer than this after the election may be about to come. */
    private static final long LATE_MS = 1_000;

    /** Then it has to say so twice: once may be an old word, read behind a pause of this process. */
    private static final long AGAIN_MS = 200;

    private final Quorums quorums;
    private final long electedMs;
    /** When it was first heard late. */
    private final TreeMap<Long, Long> heardMs = new TreeMap<>();

    /** Whose last word was a vote for another, and when. If that one is elected they fall silent. */
    private final TreeMap<Long, Long> turnedAwayMs = new TreeMap<>();

    private final TreeSet<Long> looking = new TreeSet<>();
    private final TreeSet<Long> absent = new TreeSet<>();

    public LookingVoters(Quorums quorums, long electedMs) {
        this.quorums = quorums;
        this.electedMs = electedMs;
    }

    /**
     * That voter is still looking for a leader.
     *
     * @param nowAbsent voters that had no part in the election of this peer, or cannot be reached now
     */
    public void onLookingHeard(long sid, Set<Long> nowAbsent, long nowMs) {
        if (!quorums.isVoter(sid) || !isLate(electedMs, nowMs)) {
            return;
        }
        heardMs.putIfAbsent(sid, nowMs);
        if (nowMs - heardMs.get(sid) >= AGAIN_MS) {
            looking.add(sid);
        }
        if (!looking.isEmpty()) {
            absent.clear();
            absent.addAll(nowAbsent);
        }
        absent.remove(sid);
    }

    public void onVote(long sid, boolean forOurLeader, long nowMs) {
        if (forOurLeader) {
            turnedAwayMs.remove(sid);
        } else if (quorums.isVoter(sid)) {
            turnedAwayMs.put(sid, nowMs);
        }
    }

    public void onTick(long nowMs) {
        turnedAwayMs.forEach((sid, sinceMs) -> {
            if (isLate(sinceMs, nowMs)) {
                looking.add(sid);
            }
        });
    }

    /** Whether a voter that has been expected since that time should have connected by now. */
    public static boolean isLate(long sinceMs, long nowMs) {
        return nowMs - sinceMs > LATE_MS;
    }

    public boolean includes(long sid) {
        return looking.contains(sid);
    }

    public void onCame(long sid) {
        turnedAwayMs.remove(sid);
        heardMs.remove(sid);
        looking.remove(sid);
        absent.remove(sid);
    }

    /**
     * Whether no quorum is left without the voters that look elsewhere or are absent.
     *
     * @param came voters that have come, or need not come. A voter that keeps looking has left again, although its connection may still look open.
     */
    public boolean leaveNoQuorum(LongPredicate came) {
        return !looking.isEmpty()
                && !quorums.isQuorum(sid -> !looking.contains(sid) && (came.test(sid) || !absent.contains(sid)));
    }

    @Override
    public String toString() {
        String others = absent.isEmpty() ? "" : ", and " + absent + " do not respond";
        return "voters " + looking + " are looking for another leader" + others;
    }
}
