package io.paddock.server.replica.failover;

import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.zab.Joining;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.LookingVoters;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects the voters that want another leader while this server waits for the leader that it joins (hazard H17). A timeout alone proves nothing,
 * because a leader may be slow. But a looking voter follows a live leader at once, and a follower gets its heartbeats.
 *
 * <p>Owned by the replica thread.
 */
final class JoinAttempt {
    private final Self self;
    private final long leader;
    private final boolean isLeaderSlow;
    private LookingVoters sinceLastPacket;
    private long lastPacketMs;

    /** @param isLeaderSlow whether the leader has turned out to be alive after a silence. Otherwise a silent leader counts as absent. */
    JoinAttempt(Self self, long leader, boolean isLeaderSlow, long nowMs) {
        this.self = self;
        this.leader = leader;
        this.isLeaderSlow = isLeaderSlow;
        this.sinceLastPacket = new LookingVoters(self.quorums(), nowMs);
        this.lastPacketMs = nowMs;
    }

    void onNotification(Joining role, long sid, Notification said, Set<Long> absent, long nowMs) {
        boolean isEvidence =
                role.waitingSinceMs() != Joining.NOT_WAITING && (sid == leader || !role.leaderMayBeSilent());
        boolean followsAnother =
                said.state() != PeerState.LOOKING && said.vote().leader() != leader;
        if (isEvidence && VoterProbe.wantsElection(said) && !followsAnother) {
            Set<Long> silent = new TreeSet<>(absent);
            if (!isLeaderSlow) {
                silent.add(leader);
            }
            duringSilence(role).onLookingHeard(sid, silent, nowMs);
        }
    }

    /** The voters that have kept asking for an election since the leader's last packet. */
    LookingVoters duringSilence(Joining role) {
        if (role.waitingSinceMs() != lastPacketMs) {
            lastPacketMs = role.waitingSinceMs();
            sinceLastPacket = new LookingVoters(self.quorums(), lastPacketMs);
        }
        return sinceLastPacket;
    }
}
