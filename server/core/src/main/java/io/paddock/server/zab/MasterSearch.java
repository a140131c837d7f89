package io.paddock.server.zab;

import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.learner.Master;
import java.util.List;

/**
 * Chooses the server to which a learner connects next. An observer tries the followers in round-robin order. Its server
 * id selects the first follower, so that observers spread evenly. If no follower accepts the observer, it tries the
 * leader, because the followers may run a release without observer masters.
 *
 * <p>Owned by the replica thread.
 */
public final class MasterSearch {

    /** An observer tries only followers for this many ticks, because followers must catch up after an election before they accept observers. */
    private static final int FOLLOWERS_ONLY_TICKS = 2;

    /** Long enough for the other followers to synchronize. If they are down, the former leader may be the only observer master. */
    private static final long AVOID_FORMER_LEADER_MS = 500;

    private final Self self;

    /** The round-robin position. It carries over to the next search, so that a failed observer master is tried last. */
    private long position;

    private int attempts;
    private long beganMs;
    private long preferred = Looking.NOBODY;

    private long lastLeader = Looking.NOBODY;
    private long formerLeader = Looking.NOBODY;
    private long leaderChangedMs;

    public MasterSearch(Self self) {
        this.self = self;
        this.position = self.sid();
    }

    public Master next(long leader, long nowMs) {
        if (leader != lastLeader) {
            formerLeader = lastLeader;
            lastLeader = leader;
            leaderChangedMs = nowMs;
        }
        List<Long> followers = withoutFormerLeader(candidates(leader), nowMs);
        boolean followersFailed = attempts >= followers.size()
                && nowMs - beganMs > FOLLOWERS_ONLY_TICKS * self.options().tickMs();
        if (followers.isEmpty() || followersFailed) {
            attempts = 0;
            return Master.leading(leader);
        }
        if (attempts++ == 0) {
            beganMs = nowMs;
            if (self.history().outstandingCount() > 0) {
                // This server was a voter until now, and outstanding proposals may still need its acknowledgement: see
                // ProposalQuorums.
                return Master.leading(leader);
            }
        }
        if (followers.contains(preferred)) {
            position = followers.indexOf(preferred);
        }
        preferred = Looking.NOBODY;
        return new Master(followers.get(Math.floorMod(position++, followers.size())), leader);
    }

    /**
     * A leader that was just replaced is probably down or stopping. Connecting to it can take so long that this server must close the
     * client connections that it has kept open.
     */
    private List<Long> withoutFormerLeader(List<Long> followers, long nowMs) {
        boolean avoid =
                nowMs - leaderChangedMs <= AVOID_FORMER_LEADER_MS && followers.size() > 1 && preferred != formerLeader;
        return avoid ? followers.stream().filter(sid -> sid != formerLeader).toList() : followers;
    }

    /** Starts a new search. Called when the last role ended without a failure. */
    public void beginAnew() {
        attempts = 0;
    }

    /** Makes the given server the next one to try. Returns false if it cannot be this server's observer master. */
    public boolean tryPrefer(long sid, long leader) {
        boolean possible = candidates(leader).contains(sid);
        if (possible) {
            preferred = sid;
        }
        return possible;
    }

    private List<Long> candidates(long leader) {
        if (self.voter() || !self.observers().hasMasters()) {
            return List.of();
        }
        return self.configuration().current().voters().stream()
                .filter(voter -> voter != leader)
                .toList();
    }
}
