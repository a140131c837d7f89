package io.paddock.server.replica.failover;

import io.paddock.server.election.FastElection;
import io.paddock.server.election.LeaderContact;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.replica.context.FsyncTime;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Joining;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.LookingVoters;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.Set;

/**
 * Decides when this server leaves an unresponsive leader before {@code syncLimit} or {@code initLimit} has passed. Missing heartbeats only
 * make the server <em>suspect</em> the leader. It then probes the other voters ({@link VoterProbe}), and stays connected to the leader
 * until leaving has a benefit (decision 0018).
 *
 * <p>Between two leaders, a server keeps its client connections open. This class also decides when to disconnect these <em>held</em>
 * clients, so that they try another server.
 *
 * <p>Owned by the replica thread.
 */
public final class FailoverPolicy {
    /** A server that can reach a leader joins it in much less than this time. */
    private static final long REJOIN_MS = 3_000;
    /** Long enough to receive the votes of the other servers that reached {@code syncLimit} at the same time. */
    private static final long FIRST_VOTES_MS = 500;

    private static final long NEVER = Long.MAX_VALUE;

    private final Self self;
    private final ZabOptions options;
    private final FastElection election;
    private final VoterProbe probe;
    private final FsyncTime fsync;

    /** When this server was last known to have a working leader. Initially before all fsyncs. */
    private long lastWorkingMs = Long.MIN_VALUE / 2;

    /** Null unless this server suspects its leader. */
    private LeaderContact suspicion;
    /** The deadline for the leader's response to the final probe. */
    private long failoverAtMs = NEVER;

    /** How long the leader had sent nothing on the quorum connection when it first responded over a new election connection. */
    private long respondedAfterMs = NEVER;

    private JoinAttempt attempt;
    /** True if the current attempt to join a leader uses a short timeout instead of {@code initLimit}. */
    private boolean usesShortTimeout;
    /** The last leader that timed out while this server was joining it. Reset when this server serves. */
    private long timedOutLeader = Looking.NOBODY;
    /** Whether the last wait for that leader took a full {@code initLimit}. */
    private boolean waitedFullInitLimit;

    /** From this time on, the held clients are disconnected if another server is known to be serving. */
    private long moveClientsAtMs;
    /** The time at which ZooKeeper would have closed the held connections, or slightly later. */
    private long holdEndsMs;
    /** The leader that this server last followed. Cleared when an attempt to lead, or to join a different candidate, has failed. */
    private long formerLeader = Looking.NOBODY;
    /** Whether a quorum has been electing since this server last served. */
    private boolean sawElection;

    /** @param fsync is kept up to date by the caller */
    public FailoverPolicy(Self self, FastElection election, VoterProbe.Port port, FsyncTime fsync) {
        this.self = self;
        this.options = self.options();
        this.election = election;
        this.probe = new VoterProbe(self, election, port);
        this.fsync = fsync;
    }

    /** Returns the next role if this server should leave its leader now; otherwise null. */
    public Looking onTick(EnsembleRole role, long nowMs) {
        if (role.serves()) {
            lastWorkingMs = nowMs - (role instanceof InSync learner ? learner.silentMs() : role.cutOffMs());
        }
        if (role instanceof InSync learner) {
            String reason = reasonToLeave(learner, nowMs);
            return reason == null
                    ? null
                    : new Looking(
                            learner.master() + " sent nothing for " + learner.cutOffMs() + " ms" + reason,
                            false,
                            learner.master().sid());
        }
        if (role instanceof Discovering waiting && waiting.waitsForGrace() && probe.tryStartProbe(nowMs)) {
            probe.notifyServer(waiting.leader());
        }
        return role instanceof Joining joining ? tryLeave(joining, nowMs) : null;
    }

    /** Records that this server had a working leader at a time at which it ran no tick. */
    public void onLeaderWorks(long ms) {
        lastWorkingMs = ms;
    }

    private String reasonToLeave(InSync learner, long nowMs) {
        updateSuspicion(learner, nowMs);
        if (suspicion == null) {
            return null;
        }
        long leader = learner.leaderSid();
        boolean leaderResponds = probe.hasLeaderResponded(leader, nowMs);
        if (suspicion != LeaderContact.READY_TO_LEAVE || leaderResponds || !probe.canElect(nowMs)) {
            failoverAtMs = NEVER;
        } else if (failoverAtMs == NEVER) {
            failoverAtMs = nowMs + probe.probeLeaderAgain(leader, nowMs);
        }
        boolean reachesLeader = leaderResponds && probe.cameOverNewConnection(leader);
        respondedAfterMs = reachesLeader ? Math.min(respondedAfterMs, learner.silentMs()) : NEVER;
        long cutOffMs = learner.cutOffMs();
        if (cutOffMs == 0) {
            return null;
        }
        if (!options.keepConnections() || learner.leadership() == null) {
            // Either keepConnections is off, or the leader confirms no activity.
            // So no connection has its own deadline. Leaving is then the only way to close the client connections
            // before their sessions can expire.
            return "";
        } else if (probe.knowsLaterEpoch(learner.epoch(), nowMs)) {
            return ", and the ensemble has a later epoch";
        }
        // The leader has been reachable over a new connection for a while. TCP at most doubles its retransmission
        // timeout, so the old connection would have recovered by now if it were alive.
        boolean isConnectionDead = (cutOffMs - REJOIN_MS) / 2 >= respondedAfterMs;
        // An observer can simply switch to another observer master. A follower waits, because its connection may be
        // about to recover.
        boolean hasWaited = !learner.master().leads() || cutOffMs >= options.silenceMs() + REJOIN_MS;
        if (hasWaited && probe.reachesWorkingVoter(nowMs)) {
            return ", and the ensemble works without this server";
        } else if (nowMs >= failoverAtMs || (isConnectionDead && suspicion == LeaderContact.READY_TO_LEAVE)) {
            return isConnectionDead ? ", but responds on a new connection" : ", and a quorum can elect another leader";
        }
        return null;
    }

    private void updateSuspicion(InSync learner, long nowMs) {
        long silentMs = learner.silentMs();
        if (silentMs == 0) {
            if (suspicion != null) {
                suspicion = null;
                failoverAtMs = NEVER;
                probe.notifyVoters();
            }
            return;
        } else if (suspicion == null) {
            respondedAfterMs = NEVER;
            probe.begin(nowMs - silentMs);
        }
        // A needless election on slow disks is expensive, so one slow fsync is enough to make this server wait.
        long costMs = Math.max(electionMs(), fsync.possibleElectionMs(nowMs));
        // A server votes only when its disk is idle.
        boolean isReady = self.voter() && self.history().atRest() && silentMs >= costMs;
        suspicion = isReady ? LeaderContact.READY_TO_LEAVE : LeaderContact.SILENT;
        probe.sendProbes(nowMs);
    }

    private long electionMs() {
        return fsync.electionMs(lastWorkingMs);
    }

    /**
     * Returns the next role if this server should stop joining its leader; otherwise null. This server must not wait for a leader that the
     * looking voters have abandoned, because they may need this server for a quorum (hazard H17).
     */
    private Looking tryLeave(Joining role, long nowMs) {
        if (role.waitingSinceMs() == Joining.NOT_WAITING
                || !self.voter()
                || self.history().blank()) {
            return null;
        }
        long leader = role.master().leader();
        // A new leader is silent while it waits for a quorum, and while the epoch is written.
        if (usesShortTimeout && nowMs - shortJoinTimeoutMs(options) - electionMs() >= shortTimeoutStartMs(role)) {
            String phase = role instanceof Discovering ? "discovery" : "synchronization";
            return new Looking(phase + " with " + role.master() + " timed out", true, leader);
        }
        LookingVoters looking = attempt.votersSinceLastPacket(role);
        boolean isAbandoned = nowMs - role.waitingSinceMs() > options.joinSilenceMs()
                && (looking.includes(leader) || looking.leaveNoQuorum(sid -> sid == self.sid()));
        return isAbandoned ? new Looking("leader " + leader + " is silent, and " + looking, true, leader) : null;
    }

    /** How long a voter waits for a silent new leader on fast disks, if the other voters can elect another one. */
    static long shortJoinTimeoutMs(ZabOptions options) {
        return 2 * options.joinSilenceMs();
    }

    /**
     * Returns the start of the short timeout for joining, or {@link Joining#NOT_WAITING} if that timeout does not apply. It does not apply
     * while synchronizing with an established leader, which may need a long time to read its log. If such a leader hangs, its followers
     * report the problem.
     */
    private long shortTimeoutStartMs(Joining role) {
        if (role instanceof Discovering discovering) {
            return discovering.linkedMs();
        }
        boolean isNewLeader = election.vote().peerEpoch() < self.history().acceptedEpoch();
        return isNewLeader && !role.leaderMayBeSilent() ? role.waitingSinceMs() : Joining.NOT_WAITING;
    }

    /** True if the held clients should be disconnected now. Called while this server has no leader with a quorum. */
    public boolean releasesClients(EnsembleRole role, long nowMs) {
        if (nowMs < moveClientsAtMs) {
            return false;
        }
        // While a quorum is electing a leader, no other server can serve the clients either.
        boolean isElecting = role instanceof Looking ? probe.isQuorumElecting(nowMs) : sawElection;
        return probe.knowsWorkingVoter() || nowMs >= holdEndsMs + (isElecting ? options.syncLimitMs() : 0);
    }

    public boolean suspectsLeader() {
        return suspicion != null;
    }

    /**
     * Returns the {@link LeaderContact} that this server adds to its notifications. {@code WORKS} requires recent proof of a quorum,
     * because a leader that has just resumed from a pause may have been replaced.
     */
    public LeaderContact contact(EnsembleRole role, long to, long nowMs) {
        if (role instanceof Discovering waiting && waiting.waitsForGrace() && to == waiting.leader()) {
            return LeaderContact.SILENT; // A Paddock leader of any release responds to this once it is established.
        } else if (role instanceof Joining || role instanceof Establishing) {
            return LeaderContact.JOINING;
        }
        boolean isConfirmed = role.confirmation().beforeMs() >= nowMs - options.confirmationTimeoutMs();
        return suspicion != null ? suspicion : isConfirmed ? LeaderContact.WORKS : LeaderContact.UNKNOWN;
    }

    public void onNotification(EnsembleRole role, long from, Notification notification, long nowMs) {
        probe.onNotification(from, notification, nowMs);
        sawElection |= probe.isQuorumElecting(nowMs);
        if (role instanceof Discovering discovering
                && from == discovering.leader()
                && notification.state() == PeerState.LEADING) {
            discovering.onLeaderReport(notification.vote().peerEpoch());
        }
        if (role instanceof Joining joining) {
            attempt.onNotification(joining, from, notification, election.absent(), nowMs);
        } else if (notification.contact().isSuspicion() && role.serves() && suspicion == null) {
            probe.notifyServer(from);
        }
    }

    /** Called when an election connection to the given server has opened. */
    public void onConnected(long sid, long nowMs) {
        probe.onConnected(sid, nowMs);
    }

    public void onTransition(EnsembleRole last, EnsembleRole next, long nowMs) {
        suspicion = null;
        failoverAtMs = NEVER;
        if (last.serves()) {
            planHold(last, nowMs);
        }
        if (last instanceof Discovering failed && next instanceof Looking) {
            allowSecondAttempt(failed.leader(), nowMs);
        } else if (last instanceof Establishing && next instanceof Looking) {
            allowSecondAttempt(self.sid(), nowMs);
        }
        if (last.serves() || next.serves()) {
            timedOutLeader = Looking.NOBODY;
        } else if (next instanceof Looking looking && looking.silent() != Looking.NOBODY) {
            timedOutLeader = looking.silent();
            waitedFullInitLimit = last instanceof Discovering discovering && discovering.hasUsedInitLimit(nowMs);
        } else if (next instanceof Discovering discovering) {
            // The short timeout applies only to the first unresponsive leader, because all disks may be equally slow.
            // It applies again if the same leader has already used up a full initLimit.
            long leader = discovering.leader();
            // A leader that was named in advance, for example by a leadership transfer, needs no votes. So a missing
            // vote does not show that a voter is absent.
            boolean appointed = last instanceof Looking looking && looking.appointed() != Looking.NOBODY;
            Set<Long> absent = appointed ? election.unreachable() : election.absent();
            usesShortTimeout = (timedOutLeader == Looking.NOBODY || (leader == timedOutLeader && waitedFullInitLimit))
                    && self.quorums().isQuorum(voter -> voter != leader && !absent.contains(voter));
            attempt = new JoinAttempt(self, leader, leader == timedOutLeader && !usesShortTimeout, nowMs);
        }
    }

    /**
     * Gives the held clients more time after this server's first failed attempt to join a new leader, or to become one. The other voters
     * may have changed their votes to another candidate. So this server may still be able to reach the real winner.
     */
    private void allowSecondAttempt(long candidate, long nowMs) {
        if (formerLeader != Looking.NOBODY && candidate != formerLeader) {
            formerLeader = Looking.NOBODY;
            moveClientsAtMs = Math.max(moveClientsAtMs, Math.min(holdEndsMs, nowMs + REJOIN_MS));
        }
    }

    private void planHold(EnsembleRole ended, long nowMs) {
        formerLeader = ended instanceof InSync learner ? learner.leaderSid() : Looking.NOBODY;
        long cutOffMs = ended.cutOffMs();
        long syncLimitInMs = options.syncLimitMs() - cutOffMs;
        boolean hasWaitedTooLong = syncLimitInMs <= 0
                || fsync.busyMs(nowMs)
                        > options.joinSilenceMs()
                                + REJOIN_MS
                                + electionMs() // A server rejoins only when its disk is idle.
                || (ended instanceof InSync learner
                        && cutOffMs >= options.silenceMs() + REJOIN_MS
                        && !probe.hasLeaderResponded(learner.leaderSid(), nowMs));
        moveClientsAtMs = nowMs + (hasWaitedTooLong ? FIRST_VOTES_MS : REJOIN_MS);
        boolean leftEarly = cutOffMs > 0 && ended instanceof InSync;
        holdEndsMs = Math.max(moveClientsAtMs + electionMs(), leftEarly ? nowMs + syncLimitInMs : nowMs);
        sawElection = probe.isQuorumElecting(nowMs);
        probe.begin(nowMs);
    }
}
