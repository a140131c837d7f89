package io.paddock.server.zab.leader;

import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.LinkWindow;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.function.Predicate;

/**
 * Keeps a leader from queueing more proposals than the connections to a quorum deliver in a short time (decision 0052). Each follower that
 * serves has a {@link LinkWindow}. The probes are PINGs, which ZooKeeper's followers answer too.
 *
 * <p>A follower that a quorum {@linkplain LinkWindow#outpaces outpaces} gets every proposal although its window is full. So a slow minority
 * falls behind, and slows nobody else. But saturated links are never exactly equal, and the slightly slower ones must not fall behind for ever.
 *
 * <p>Owned by the replica thread.
 */
public final class FollowerWindows {

    private final Self self;
    private final Learners learners;

    /** The time of the latest heartbeat. */
    private long latestMs;

    public FollowerWindows(Self self, Learners learners) {
        this.self = self;
        this.learners = learners;
    }

    /** Whether a client's write may be proposed. */
    public boolean haveRoom() {
        for (Learner learner : learners.all()) {
            if (learner.window().isFull() && !mayFallBehind(learner.window())) {
                return false;
            }
        }
        return true;
    }

    private boolean mayFallBehind(LinkWindow full) {
        Predicate<Learner> isAhead = other ->
                hasWindow(other) && !other.window().isFull() && other.window().outpaces(full, latestMs);
        return learners.deciders(self.quorums()).isQuorum(sid -> sid == self.sid() || learners.follows(sid, isAhead));
    }

    /** A learner responds to PINGs only while it serves. */
    private static boolean hasWindow(Learner learner) {
        return learner.follower() && learner.phase() == Learner.Phase.SERVING;
    }

    static void send(Learner follower, QuorumPacket proposal, long nowMs, EnsembleEffects effects) {
        if (hasWindow(follower) && follower.window().needsProbeBefore(proposal.data().length)) {
            probe(follower, proposal.zxid() - 1, nowMs, effects);
        }
        effects.send(follower.link(), proposal);
        if (hasWindow(follower)) {
            follower.window().onSent(proposal.data().length, nowMs);
            probeIfNeeded(follower, proposal.zxid(), nowMs, effects);
        }
    }

    /** Every learner has just been sent a heartbeat. */
    public void onHeartbeat(long nowMs) {
        latestMs = nowMs;
        for (Learner learner : learners.all()) {
            if (hasWindow(learner)) {
                learner.window().onProbeSent(learner.pings().sent(), nowMs);
            }
        }
    }

    public void onRequest(Learner learner, QuorumPacket request) {
        learner.window().onReceived(request.data() == null ? 0 : request.data().length);
    }

    /** Call after the learner's response to a PING is counted. */
    public void onResponse(Learner learner, long lastZxid, long nowMs, EnsembleEffects effects) {
        learner.window().onResponse(learner.pings().answered(), nowMs);
        probeIfNeeded(learner, lastZxid, nowMs, effects);
    }

    private static void probeIfNeeded(Learner follower, long lastZxid, long nowMs, EnsembleEffects effects) {
        if (follower.window().needsProbe()) {
            probe(follower, lastZxid, nowMs, effects);
        }
    }

    private static void probe(Learner follower, long lastZxid, long nowMs, EnsembleEffects effects) {
        Learners.ping(follower, lastZxid, ReportConfirmation.NONE, effects);
        follower.window().onProbeSent(follower.pings().sent(), nowMs);
    }
}
