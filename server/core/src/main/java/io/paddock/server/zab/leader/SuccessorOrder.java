package io.paddock.server.zab.leader;

import java.util.Comparator;
import java.util.List;

/**
 * Ranks the followers to which a leader can transfer its leadership, so that a rolling restart does not stop the successor next.
 *
 * <p>The leader cannot know the order of the restart, but nearly all tools follow the server ids, upward or downward.
 *
 * <ul>
 *   <li>A leader with the highest or the lowest id is the first or the last to restart. In both cases the server at the other end of the id
 *       range is the best choice: that server is the last to restart, or has restarted already.
 *   <li>Any other leader stops after some of its followers have restarted. The follower that connected last has restarted already, so it is
 *       the best choice. This also holds for a restart in any other order.
 * </ul>
 *
 * <p>So a restart in the order of the ids causes at most two transfers.
 */
public final class SuccessorOrder {

    private SuccessorOrder() {}

    /** Returns the candidates with the best successor first. */
    public static List<Learner> rank(long leaderSid, List<Learner> candidates) {
        boolean hasLower = candidates.stream().anyMatch(candidate -> candidate.sid() < leaderSid);
        boolean hasHigher = candidates.stream().anyMatch(candidate -> candidate.sid() > leaderSid);
        Comparator<Learner> order = Comparator.comparingLong(Learner::sid);
        if (hasLower && hasHigher) {
            order = Comparator.comparingLong(Learner::linkedMs).thenComparing(order);
        }
        return candidates.stream().sorted(hasHigher ? order.reversed() : order).toList();
    }
}
