package io.paddock.server.replica.failover;

import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.zab.Joining;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.LookingVoters;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the voters that want another leader while this server waits for the leader that it is joining (hazard H17). A timeout alone
 * proves nothing, because a leader may be slow. Other voters are better evidence: if the leader were alive, a looking voter would follow it
 * at once, and a follower would receive its heartbeats.
 *
 * <p>Owned by the replica thread.
 */
final class JoinAttempt {
    private final Self self;
    private final long leader;
    private final boolean isLeaderSlow;
    private LookingVoters sinceLastPacket;
    private long lastPacketMs;

    /**
     * @param isLeaderSlow true if the leader turned out to be alive after an earlier timeout; if false, a leader that sends nothing counts
     *     as absent
     */
    JoinAttempt(Self self, long leader, boolean isLeaderSlow, long nowMs) {
        this.self = self;
        this.leader = leader;
        this.isLeaderSlow = isLeaderSlow;
        this.sinceLastPacket = new LookingVoters(self.quorums(), nowMs);
        this.lastPacketMs = nowMs;
    }

    void onNotification(Joining role, long sid, Notification notification, Set<Long> absent, long nowMs) {
        boolean isEvidence =
                role.waitingSinceMs() != Joining.NOT_WAITING && (sid == leader || !role.leaderMayBeSilent());
        boolean followsAnother =
                notification.state() != PeerState.LOOKING && notification.vote().leader() != leader;
        if (isEvidence && VoterProbe.wantsElection(notification) && !followsAnother) {
            Set<Long> unresponsive = new TreeSet<>(absent);
            if (!isLeaderSlow) {
                unresponsive.add(leader);
            }
            votersSinceLastPacket(role).onLookingHeard(sid, unresponsive, nowMs);
        }
    }

    /** Returns the voters that have kept asking for an election since the leader's last packet. */
    LookingVoters votersSinceLastPacket(Joining role) {
        if (role.waitingSinceMs() != lastPacketMs) {
            lastPacketMs = role.waitingSinceMs();
            sinceLastPacket = new LookingVoters(self.quorums(), lastPacketMs);
        }
        return sinceLastPacket;
    }
}
