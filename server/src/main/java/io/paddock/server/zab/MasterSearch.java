package io.paddock.server.zab;

import java.util.List;

/**
 * Where a learner tries next. An observer goes round the followers, beginning with one that follows from its own number, so that
 * observers spread evenly. If none takes it, it tries the leader: the followers may be of a release without observer masters.
 *
 * <p>Owned by the replica thread.
 */
public final class MasterSearch {

    /** After an election followers have to catch up before they take anybody. */
    private static final int FOLLOWERS_ONLY_TICKS = 2;

    private final Self self;

    /** Goes on from search to search: a master that was lost is tried last. */
    private long turn;

    private int attempts;
    private long beganMs;
    private long preferred = Looking.NOBODY;

    public MasterSearch(Self self) {
        this.self = self;
        this.turn = self.sid();
    }

    public Master next(long leader, long nowMs) {
        List<Long> followers = candidates(leader);
        boolean inVain = attempts >= followers.size()
                && nowMs - beganMs > FOLLOWERS_ONLY_TICKS * self.options().tickMs();
        if (followers.isEmpty() || inVain) {
            attempts = 0;
            return Master.leading(leader);
        }
        if (attempts++ == 0) {
            beganMs = nowMs;
            if (self.history().outstandingCount() > 0) {
                // It has voted until now, and what was proposed meanwhile may need it: see Agreement.
                return Master.leading(leader);
            }
        }
        if (followers.contains(preferred)) {
            turn = followers.indexOf(preferred);
        }
        preferred = Looking.NOBODY;
        return new Master(followers.get(Math.floorMod(turn++, followers.size())), leader);
    }

    /** The last attempt has not failed. */
    public void beginAnew() {
        attempts = 0;
    }

    /** That server is tried next. Returns false if this peer cannot observe there. */
    public boolean tryPrefer(long sid, long leader) {
        boolean possible = candidates(leader).contains(sid);
        if (possible) {
            preferred = sid;
        }
        return possible;
    }

    private List<Long> candidates(long leader) {
        if (self.voter() || !self.observers().masters()) {
            return List.of();
        }
        return self.configuration().current().voters().stream()
                .filter(voter -> voter != leader)
                .toList();
    }
}
