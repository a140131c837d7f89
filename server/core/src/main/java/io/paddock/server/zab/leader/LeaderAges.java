package io.paddock.server.zab.leader;

import static io.paddock.server.zab.ages.ActivityTimes.UNKNOWN;

import io.paddock.server.zab.ages.ActivityTimes;
import io.paddock.server.zab.ages.AgeMessage;
import io.paddock.server.zab.ages.AgeMessage.Kind;
import io.paddock.server.zab.ages.SessionAges;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.ClientSide;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.List;

/**
 * Inherits the session ages from earlier leaders, and sends them to the followers (decision 0049). A session's <em>age</em> is the time
 * since its last activity. With the ages, a new leader continues each session's timeout instead of restarting it.
 *
 * <p>Activity is <em>confirmed</em> once a leader knows of it and a quorum has followed that leader afterwards. A session's age never
 * exceeds the time since its last confirmed activity, for these reasons:
 *
 * <ol>
 *   <li>A response to a heartbeat confirms all earlier activity. So before each heartbeat, the leader sends a follower all activity that
 *       the follower has not seen yet. Commits confirm activity too ({@link SessionAges#onLogged}).
 *   <li>A voter that gets no ages from its leader has discarded its own ages. So for each confirmed activity, there is a quorum in which no
 *       voter has a higher age for that session.
 *   <li>A new leader uses each session's lowest age in a quorum. Until a quorum has reported its ages, the leader measures the ages from
 *       its own start, and does not replace any follower's ages.
 *   <li>Quorums of different member lists need not intersect. So a leader inherits no ages if its own ages are older than its member list.
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
public final class LeaderAges {

    private enum Sent {
        NOTHING,
        ACTIVITY,
        REQUEST,
        ALL
    }

    /** The state of one learner's connection. */
    static final class Exchange {
        private final AgeMessage.Reader reader = new AgeMessage.Reader();
        private Sent sent = Sent.NOTHING;
        /** The follower's ages. Null before its report arrives, and after the leader has inherited the ages. */
        private ActivityTimes report;
    }

    private final Self self;
    private final Learners learners;
    private final SessionAges ages;
    /** The activity since the last heartbeat. */
    private ActivityTimes changes = new ActivityTimes();

    private long beganMs;
    private boolean hasInherited;

    public LeaderAges(Self self, Learners learners) {
        this.self = self;
        this.learners = learners;
        this.ages = self.history().ages();
    }

    /** Called when this leader's session clock starts, with the clock's initial time. */
    public void begin(long clockMs) {
        beganMs = clockMs;
        ages.changeClock(clockMs);
    }

    public void onActive(long sessionId, long activeMs) {
        if (learners.leadership() != null) {
            changes.put(sessionId, activeMs);
        }
    }

    public void onClosed(long sessionId) {
        onActive(sessionId, UNKNOWN);
    }

    /**
     * Handles one packet from a learner. Returns true if it completes a follower's report, and the leader has not inherited the ages yet.
     */
    public boolean onPacket(Learner learner, QuorumPacket packet, ClientSide clients) {
        AgeMessage message = learner.ages().reader.read(packet);
        if (message != null && message.kind() == Kind.EARLIER_ACTIVITY) {
            message.times()
                    .forEach((sessionId, activeMs) -> clients.onEarlierActivity(
                            learner.link(), sessionId, Math.max(0, message.clockMs() - activeMs)));
            return false;
        }
        if (message == null || hasInherited) {
            return false;
        }
        learner.ages().report = message.times();
        return true;
    }

    /** Call right before each heartbeat that can confirm activity. */
    public void beforeHeartbeat(ClientSide clients, EnsembleEffects effects) {
        long clockMs = clients.sessionClockMs();
        AgeMessage update = new AgeMessage(Kind.CHANGES, clockMs, changes);
        changes = new ActivityTimes();
        ages.apply(update);
        // A real quorum is required even with an oracle, because the other voter may have led alone and confirmed
        // activity.
        if (!hasInherited && self.quorums().isQuorum(this::hasReported)) {
            inherit(clients, clockMs);
        }
        if (hasInherited) {
            ages.markCompleteFor(membersVersion());
        }
        List<QuorumPacket> packets = update.toPackets();
        for (Learner learner : learners.all()) {
            if (learner.keepsAges() && learner.phase() == Learner.Phase.SERVING) {
                packetsFor(learner, update, packets).forEach(packet -> effects.send(learner.link(), packet));
            }
        }
    }

    private List<QuorumPacket> packetsFor(Learner follower, AgeMessage update, List<QuorumPacket> updatePackets) {
        Exchange exchange = follower.ages();
        if (hasInherited && exchange.sent != Sent.ALL) {
            exchange.sent = Sent.ALL;
            return ages.all().toPackets();
        } else if (exchange.sent == Sent.NOTHING) {
            exchange.sent = Sent.ACTIVITY;
            return new AgeMessage(Kind.CHANGES, update.clockMs(), ages.activeSince(beganMs)).toPackets();
        } else if (exchange.sent == Sent.ACTIVITY && follower.reports().hasConfirmed()) {
            // The follower's report of its ages can be large. Request it only after the follower has had its first
            // confirmation, so that it does not delay the clients that waited through the leader change.
            exchange.sent = Sent.REQUEST;
            return new AgeMessage(Kind.REQUEST, update.clockMs(), update.times()).toPackets();
        }
        return updatePackets;
    }

    private boolean hasReported(long sid) {
        return sid == self.sid() || learners.follows(sid, follower -> reportOf(follower) != null);
    }

    /** Returns null until the report has arrived. A voter that keeps no ages has an empty report. */
    private static ActivityTimes reportOf(Learner follower) {
        return follower.keepsAges() ? follower.ages().report : new ActivityTimes();
    }

    private void inherit(ClientSide clients, long clockMs) {
        if (!ages.isCompleteFor(membersVersion())) {
            ages.forget();
        }
        List<ActivityTimes> reports = self.quorums().voters().stream()
                .filter(sid -> sid != self.sid() && hasReported(sid))
                .map(sid -> reportOf(learners.follower(sid)))
                .toList();
        ActivityTimes inherited = new ActivityTimes();
        clients.inheritAges(sessionId -> {
            long activeMs = orNow(ages.activeMs(sessionId), clockMs);
            for (ActivityTimes report : reports) {
                activeMs = Math.max(activeMs, orNow(report.get(sessionId), clockMs));
            }
            inherited.put(sessionId, activeMs);
            return activeMs;
        });
        ages.apply(new AgeMessage(Kind.ALL, clockMs, inherited));
        learners.all().forEach(learner -> learner.ages().report = null);
        hasInherited = true;
    }

    private static long orNow(long activeMs, long clockMs) {
        return activeMs == UNKNOWN ? clockMs : activeMs;
    }

    private long membersVersion() {
        return self.configuration().lastSeen().version();
    }
}
