package io.paddock.server.replica;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.election.EchoFilter;
import io.paddock.server.election.ElectionEffects;
import io.paddock.server.election.FastElection;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.replica.context.FsyncTime;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.replica.failover.FailoverPolicy;
import io.paddock.server.replica.failover.VoterProbe;
import io.paddock.server.replica.recovery.DisasterRecovery;
import io.paddock.server.replica.recovery.OtherHistories;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Joining;
import io.paddock.server.zab.LeaderTransfer;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.Observing;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.wire.HistoryEnd;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Delivers timer, disk and network events to this server's role, its election and its {@link FailoverPolicy}. After each event,
 * {@link RoleMachine} makes the transitions that are due.
 *
 * <p>The public event methods affect only the role. The other events reach this class through {@link Replica}, because they can commit
 * transactions or replace the tree.
 *
 * <p>Owned by the replica thread.
 */
public final class Participation {

    private final Self self;
    private final History history;
    private final FastElection election;
    private final EchoFilter echoes;
    private final DisasterRecovery recovery;
    private final PeerWorld world;
    private final StepTime time;
    private final FsyncTime fsync;
    private final FailoverPolicy failover;
    private final RoleMachine machine;

    /** @param random determines the pauses between elections, so each server needs its own seed */
    Participation(
            Self self,
            FastElection election,
            DisasterRecovery recovery,
            PeerWorld world,
            RoleMachine.Listener listener,
            Random random,
            StepTime time) {
        this.self = self;
        this.history = self.history();
        this.election = election;
        this.echoes = new EchoFilter(self.sid());
        this.recovery = recovery;
        this.world = world;
        this.time = time;
        this.fsync = new FsyncTime(nowMs());
        this.failover = new FailoverPolicy(self, election, new ProbePort(), fsync);
        this.machine = new RoleMachine(self, election, this::send, world, listener, failover, random, time);
    }

    public Configuration configuration() {
        return self.configuration();
    }

    EnsembleRole role() {
        return machine.role();
    }

    /** Call every few milliseconds. */
    void onTick() {
        machine.become(role().onTick(nowMs(), world));
        if (history.atRest()) {
            fsync.onIdle(nowMs());
        }
        applyFailoverPolicy();
        election.onTick(nowMs(), this::send);
        machine.settle();
        recovery.onTick(role(), nowMs(), this::send, world);
    }

    /** See {@link Replica#idleMs}. */
    long idleMs() {
        return failover.suspectsLeader() ? 0 : Math.min(role().idleMs(nowMs()), recovery.idleMs(nowMs()));
    }

    /** See {@link Replica#onIdleUntil}. */
    void onIdleUntil(long ms) {
        fsync.onIdle(ms);
        failover.onLeaderWorks(ms);
    }

    /**
     * Returns the members whose history differs from this server's history because of a {@code paddock recover}. See
     * {@link OtherHistories}.
     */
    public List<OtherHistories.Server> otherHistories() {
        return recovery.otherHistories(nowMs());
    }

    private void applyFailoverPolicy() {
        boolean suspected = failover.suspectsLeader();
        Looking nextRole = failover.onTick(role(), nowMs());
        if (role() instanceof InSync learner && suspected != failover.suspectsLeader()) {
            world.suspects(learner.master(), !suspected);
        }
        if (nextRole == null) {
            return;
        } else if (role() instanceof InSync learner) {
            world.unlink(learner.link(), "silence");
        } else {
            ((Joining) role()).disconnect(nextRole.why(), world);
        }
        machine.become(nextRole);
    }

    /** See {@link FailoverPolicy#releasesClients}. */
    boolean releasesClients() {
        return failover.releasesClients(role(), nowMs());
    }

    /** Returns how long a new transaction may take to reach this server's disk: the rest of the running fsync, and its own. */
    long logDelayMs() {
        return (history.atRest() ? 0 : fsync.remainingMs(nowMs())) + fsync.lastMs();
    }

    private final class ProbePort implements VoterProbe.Port {
        @Override
        public void send(long sid, Notification notification) {
            Participation.this.send(sid, notification);
        }

        @Override
        public void reconnect(long sid) {
            world.reconnect(sid);
        }
    }

    /**
     * True if other servers may fetch the snapshot that {@code paddock recover} has written on this server. The quorum port must then be
     * open in every role.
     */
    public boolean offersSnapshot() {
        return recovery.offersSnapshot();
    }

    private void send(long to, Notification notification) {
        world.notify(to, recovery.toSend(to, notification.with(failover.contact(role(), to, nowMs())), nowMs()));
    }

    public void onNotification(long from, Notification sent) {
        boolean isEcho = echoes.isEcho(from, sent, election.state());
        // A leader responds to each message that reports a suspicion, so a response to that leader would never end
        // (H23).
        boolean wouldProvoke = sent.state() == PeerState.LEADING
                && role().serves()
                && failover.contact(role(), from, nowMs()).isSuspicion();
        ElectionEffects responses = (to, response) -> {
            if ((!isEcho && !wouldProvoke) || to != from) {
                send(to, response);
            }
        };
        DisasterRecovery.Screened screened = recovery.screen(from, sent, role(), nowMs(), responses);
        machine.become(recovery.resignIfRefused(role(), nowMs(), world));
        machine.dropSupersededData();
        Notification notification = screened.notification();
        if (notification.state() == PeerState.LOOKING) {
            HistoryEnd vote = new HistoryEnd(
                    notification.vote().peerEpoch(), notification.vote().zxid());
            role().onLookingHeard(from, vote, election.absent(), nowMs());
            role().onVoteHeard(from, notification.vote().leader(), election.unreachable(), nowMs());
        }
        failover.onNotification(role(), from, notification, nowMs());
        if (!tryAdoptMembers(from, screened)) {
            election.onNotification(from, notification, nowMs(), responses);
            self.configuration().isInForceAs(election.configurationVersion());
        }
        machine.settle();
        if (machine.phase() == Phase.ELECTING && recovery.acceptsOffer(screened)) {
            machine.become(Looking.forAppointed(from, "fetching the recovered snapshot from server " + from));
            machine.settle();
        }
    }

    private boolean tryAdoptMembers(long from, DisasterRecovery.Screened screened) {
        BooleanSupplier mayAdopt = () -> recovery.prepareForList(screened, machine::lookAgain, world);
        return role() instanceof Looking
                && MemberListAdoption.tryAdopt(self, from, screened.notification(), mayAdopt, world);
    }

    /** Called when the election port of the given peer is found to be reachable or unreachable. */
    public void onReachable(long sid, boolean reachable) {
        echoes.forget(sid);
        if (reachable) {
            failover.onConnected(sid, nowMs());
        }
        election.onReachable(sid, reachable, nowMs(), this::send);
        machine.settle();
    }

    public void onLinked(long connectionId, long targetSid) {
        if (targetSid != EnsembleRole.INBOUND || !recovery.tryHold(connectionId)) {
            step(current -> current.onLinked(connectionId, targetSid, nowMs(), world));
        }
    }

    public void onDialFailed() {
        step(current -> current.onDialFailed(nowMs(), world));
    }

    public void onUnlinked(long connectionId, String reason) {
        recovery.onUnlinked(connectionId);
        step(current -> current.onUnlinked(connectionId, reason, nowMs(), world));
    }

    void onPacket(long connectionId, QuorumPacket packet) {
        step(current -> {
            try {
                if (recovery.tryRelease(connectionId, packet, nowMs(), world)) {
                    return current.onLinked(connectionId, EnsembleRole.INBOUND, nowMs(), world)
                            .onPacket(connectionId, packet, nowMs(), world);
                }
                return current.onPacket(connectionId, packet, nowMs(), world);
            } catch (ProtocolViolation | MalformedRecord e) {
                world.unlink(connectionId, e.getMessage());
                return current.onUnlinked(connectionId, e.getMessage(), nowMs(), world);
            }
        });
    }

    /** Called when every packet that arrived on this connection before {@link PeerWorld#catchUp} has been delivered. */
    public void onCaughtUp(long connectionId) {
        step(current -> current.onCaughtUp(connectionId, nowMs(), world));
    }

    void onLogSynced(long zxid) {
        history.onLogSynced(zxid);
        fsync.onLogSynced(nowMs());
        step(current -> current.onLogSynced(nowMs(), world));
    }

    void onTruncated(long zxid) {
        history.onTruncated(zxid);
        step(current -> {
            try {
                return current.onTruncated(nowMs(), world);
            } catch (ProtocolViolation | MalformedRecord e) {
                // The packets that arrived during the truncation are invalid.
                return current.onTruncateRefused(nowMs(), world);
            }
        });
    }

    /** Called when the log does not contain the zxid to truncate to. The log is unchanged. */
    void onTruncateRefused() {
        history.onTruncateRefused();
        step(current -> current.onTruncateRefused(nowMs(), world));
    }

    /** Called when a snapshot of this server's own tree is on disk. For a received snapshot, call {@link Replica#onSnapshotSaved}. */
    public void onSnapshotSaved(long zxid) {
        history.onSnapshotSaved(zxid);
        machine.settle();
    }

    public void onEpochsPersisted(long accepted, long current) {
        history.onEpochsPersisted(accepted, current);
        step(role -> role.onEpochsPersisted(nowMs(), world));
    }

    /** Called when a snapshot transfer over this connection has made progress. */
    public void onPartMoved(long connectionId) {
        step(current -> current.onPartMoved(connectionId, nowMs()));
    }

    /** Called when writing a snapshot to disk has made progress. */
    public void onDiskMoved() {
        step(current -> current.onDiskMoved(nowMs()));
    }

    /** Moves this observer to the given observer master. Returns false, and changes nothing, if the move is not possible. */
    public boolean tryObserveThrough(long sid) {
        if (!(role() instanceof Observing observing)) {
            return false;
        } else if (observing.master().sid() == sid) {
            return true;
        } else if (!machine.masters().tryPrefer(sid, observing.leaderSid())) {
            return false;
        }
        machine.stopServing("an operator moved this server to observer master " + sid);
        machine.settle();
        return true;
    }

    /** Starts a leadership transfer to the given server, or to {@link LeaderTransfer#ANY}. Returns null if this server is not the leader. */
    public LeaderTransfer transferLeadership(long successor) {
        return role() instanceof Leading leading ? leading.transferTo(successor, nowMs(), world) : null;
    }

    /** True if this server leads an ensemble that has no other member, and no membership change is pending. */
    public boolean isSoleLeader() {
        return role() instanceof Leading
                && configuration().current().peers().size() == 1
                && !configuration().changes();
    }

    /** Makes this leader step down. A later event starts the next election, once the disk is idle. */
    void stepDown(String reason) {
        machine.stopServing(reason);
    }

    void continueTransfer() {
        step(leading -> ((Leading) leading).continueTransfer(nowMs(), world));
    }

    private void step(Function<EnsembleRole, EnsembleRole> event) {
        machine.become(event.apply(role()));
        machine.settle();
    }

    private long nowMs() {
        return time.memberMs();
    }
}
