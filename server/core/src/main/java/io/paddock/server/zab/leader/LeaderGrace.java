package io.paddock.server.zab.leader;

import io.paddock.server.ensemble.Quorums;
import io.paddock.server.zab.ages.Grace;
import io.paddock.server.zab.ages.GracePromise;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.GraceState;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether this leader grants {@link Grace} periods (decision 0051). An <em>older</em> server does not announce them, and would not
 * wait for them as a leader.
 *
 * <ol>
 *   <li>The leader grants them once every voter has been bound by a {@link GracePromise} under this leader. A voter may be down afterwards.
 *   <li>It stops when an older follower connects. Once that follower could lead without harm, the leader releases the voters, so that
 *       failovers in a mixed ensemble do not wait.
 *   <li>Until then, the older follower does not serve, which keeps a rolling rollback from going on to the next voter. Nor may a
 *       reconfiguration make older servers a quorum.
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
public final class LeaderGrace {

    /** The state of one learner's connection. */
    static final class Exchange {
        private GraceState sent = GraceState.BOUND;
        /** A response to a later PING than this one proves that the learner is bound. */
        private long lastUnboundPing;

        private boolean isWaiting;

        /** True while an older follower may not serve. It acknowledges no new proposal until then. */
        boolean isWaiting() {
            return isWaiting;
        }
    }

    private final Self self;
    private final Learners learners;
    private final GracePromise promise;

    private final Set<Long> boundVoters = new TreeSet<>();
    /** The older followers, and the voters that were older servers when they last followed. */
    private final Set<Long> older = new TreeSet<>();

    /** Valid while there are older servers. It also covers the grants of earlier leaders. */
    private long releaseAtMs;

    private GraceState state = GraceState.BOUND;
    private boolean hasGranted;

    public LeaderGrace(Self self, Learners learners) {
        this.self = self;
        this.learners = learners;
        this.promise = self.history().gracePromise();
    }

    public boolean isGranted() {
        return state == GraceState.GRANTED;
    }

    /** Call right before each heartbeat that can confirm activity. */
    public void beforeHeartbeat(long nowMs, EnsembleEffects effects) {
        older.removeIf(sid -> announces(sid) || (!self.quorums().isVoter(sid) && learners.follower(sid) == null));
        learners.all().forEach(learner -> observe(learner, nowMs));
        if (older.isEmpty()) {
            promise.bind();
            state = mayGrant() ? GraceState.GRANTED : GraceState.BOUND;
            hasGranted |= isGranted();
        } else if (promise.isBound() && nowMs < releaseAtMs) {
            state = GraceState.BOUND;
        } else {
            state = GraceState.RELEASED;
            promise.release();
            boundVoters.clear();
            hasGranted = false;
        }
        learners.all().forEach(learner -> send(learner, effects));
    }

    private void observe(Learner learner, long nowMs) {
        Exchange exchange = learner.grace();
        if (isOlderFollower(learner)) {
            releaseAtMs = older.isEmpty() ? nowMs + Grace.EXTRA_MS_MAX : releaseAtMs;
            older.add(learner.sid());
        } else if (learner.follower()
                && exchange.sent != GraceState.RELEASED
                && learner.pings().answered() > exchange.lastUnboundPing) {
            boundVoters.add(learner.sid());
        }
    }

    /** A voter that can lead alone could be rolled back, and no bound voter would delay it. */
    private boolean mayGrant() {
        Quorums quorums = self.quorums();
        boundVoters.retainAll(quorums.voters());
        boundVoters.add(self.sid());
        return boundVoters.containsAll(quorums.voters())
                && !self.oracle().decidesAmong(self.configuration().current())
                && quorums.voters().stream().noneMatch(voter -> quorums.isQuorum(sid -> sid == voter));
    }

    private void send(Learner learner, EnsembleEffects effects) {
        Exchange exchange = learner.grace();
        if (learner.announcesGrace() && learner.phase() == Learner.Phase.SERVING && exchange.sent != state) {
            if (exchange.sent == GraceState.RELEASED) {
                exchange.lastUnboundPing = learner.pings().sent();
            }
            exchange.sent = state;
            effects.send(learner.link(), state.toPacket());
        }
    }

    /** Returns false if the learner must not begin to serve yet. */
    public boolean admits(Learner learner, long nowMs) {
        if (!isOlderFollower(learner)) {
            return true;
        }
        observe(learner, nowMs);
        learner.grace().isWaiting = hasGranted;
        if (hasGranted) {
            learner.heard(nowMs); // It waits for this leader, so it must not time out.
        }
        return !hasGranted;
    }

    /** Returns false if these voters could elect an older leader too early, without any voter that would wait. */
    public boolean allows(Quorums next) {
        return learners.leadership() == null
                || !promise.isBound()
                || !next.isQuorum(sid -> sid != self.sid() && !announces(sid));
    }

    /** Returns true if the voters would make this follower wait before it could lead, and no server would serve meanwhile. */
    public boolean delaysAsLeader(Learner follower) {
        return isOlderFollower(follower)
                && learners.leadership() != null
                && promise.isBound()
                && !self.quorums().isQuorum(sid -> learners.follows(sid, LeaderGrace::isOlderFollower));
    }

    private boolean announces(long sid) {
        return learners.follows(sid, Learner::announcesGrace);
    }

    private static boolean isOlderFollower(Learner learner) {
        return learner.follower() && !learner.announcesGrace();
    }
}
