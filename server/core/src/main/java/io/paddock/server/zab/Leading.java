package io.paddock.server.zab;

import io.paddock.common.Zxid;
import io.paddock.server.ensemble.Quorums;
import io.paddock.server.space.Capacity;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.Broadcast;
import io.paddock.server.zab.leader.CatchUpThrottle;
import io.paddock.server.zab.leader.EnforcedCapacity;
import io.paddock.server.zab.leader.EpochRollover;
import io.paddock.server.zab.leader.Followership;
import io.paddock.server.zab.leader.LeaderAges;
import io.paddock.server.zab.leader.Learner;
import io.paddock.server.zab.leader.Learners;
import io.paddock.server.zab.leader.Promises;
import io.paddock.server.zab.leader.ProposalQuorums;
import io.paddock.server.zab.leader.ReportConfirmation;
import io.paddock.server.zab.leader.Resignation;
import io.paddock.server.zab.leader.SessionReports;
import io.paddock.server.zab.leader.StepDownChecks;
import io.paddock.server.zab.leader.SyncRounds;
import io.paddock.server.zab.peer.ClientSide;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.CapacityPacket;
import io.paddock.server.zab.wire.HistoryEnd;
import io.paddock.server.zab.wire.Leadership;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.Set;

/**
 * The role of an established leader (specification, quorum protocol 10.1). It passes each event to its parts, and
 * returns the next role.
 *
 * <p>{@link Broadcast} proposes and commits. {@link Learners} brings late learners up to date. {@link StepDownChecks} and
 * {@link EpochRollover} decide when the role ends. The leader sends PINGs much more often than the protocol requires, so that Paddock's
 * learners detect its failure early ({@link LeaderSilence}).
 *
 * <p>Owned by the replica thread.
 */
public final class Leading implements EnsembleRole {

    private final Self self;
    private final History history;
    private final Learners learners;
    private final Broadcast broadcast;
    private final EpochRollover rollover;
    private final StepDownChecks checks;
    private final SyncRounds syncs;
    private final LeaderAges ages;
    private final CatchUpThrottle catchUps;
    private final EnforcedCapacity capacity;
    private ReportConfirmation confirmation = ReportConfirmation.NONE;
    private ClientSide clients = ClientSide.NOBODY;
    private long nextPingMs;

    /** Null unless a transfer is in progress. */
    private LeaderTransfer transfer;

    /**
     * The earliest time for the next transfer that a full disk triggers, unless writes are waiting for disk space anyway. So a transfer
     * that keeps failing delays few writes.
     */
    private long nextDiskTransferMs;

    /** The next proposal, while this server's disk has no space for it; otherwise null. No other server has seen it. */
    private Proposal awaitingSpace;

    private long awaitingSinceMs;

    Leading(Self self, long epoch, Learners learners, long nowMs, EnsembleEffects effects) {
        this(self, epoch, Zxid.of(epoch, 0), learners, nowMs);
        // The quorum that established this leader has agreed to its whole history, including a pending change.
        self.configuration().activate(self.configuration().lastSeen(), effects);
        serveSynchronized(nowMs, effects);
    }

    private Leading(Self self, long epoch, long lastZxid, Learners learners, long nowMs) {
        ProposalQuorums agreement = new ProposalQuorums(self, learners);
        this.self = self;
        this.history = self.history();
        this.learners = learners;
        this.syncs = new SyncRounds(self, learners);
        this.ages = new LeaderAges(self, learners);
        this.broadcast = new Broadcast(self, learners, agreement, syncs, lastZxid);
        this.rollover = new EpochRollover(self, learners, broadcast, epoch);
        this.checks = new StepDownChecks(self, learners, agreement, broadcast, nowMs);
        this.catchUps = new CatchUpThrottle(self, learners);
        this.capacity = new EnforcedCapacity(learners.capacity(), nowMs);
        this.nextPingMs = nowMs;
        this.nextDiskTransferMs = nowMs;
    }

    /** Returns the role of a standalone server. It continues in the epoch of its history, as a standalone ZooKeeper server does. */
    public static Leading alone(Self self, long nowMs) {
        long end = Math.max(self.history().end(), Zxid.of(self.history().firstEpoch(), 0));
        return new Leading(self, Zxid.epoch(end), end, new Learners(self), nowMs);
    }

    /** Sets the receiver of the learners' requests and of finished syncs. */
    public void tell(ClientSide newClients) {
        clients = newClients;
        syncs.tell(newClients);
    }

    // Requests

    /** True if another transaction may be proposed. False at the end of an epoch, during a leadership transfer, and while the log is full. */
    public boolean accepts() {
        return awaitingSpace == null && isOpen();
    }

    private boolean isOpen() {
        return transfer == null && rollover.hasZxids();
    }

    /**
     * True if the leader should propose more without waiting for a commit. Every outstanding proposal may be queued on each connection, and
     * a connection with too much queued data is closed (hazard H47). Without this limit, a burst of large writes would disconnect all
     * followers.
     *
     * <p>Proposals must also not run too far ahead of the leader's disk, a quorum's free space, or a voter that is catching up. They also
     * wait while a quorum with more disk space may still form.
     */
    public boolean hasRoom() {
        return !history.hasTooMuchOutstanding()
                && !history.lag().holdsWritesBack()
                && !self.capacity().log().awaitsMeasurement()
                && !learners.capacity().awaitsFollowers(capacity.get().disk())
                && catchUps.allowsWrite()
                && !capacity.isWaiting();
    }

    /** Returns the zxid that the next proposal must have. */
    public long nextZxid() {
        return broadcast.nextZxid();
    }

    public void onProposed(Proposal proposal, long nowMs, EnsembleEffects effects) {
        if (!self.capacity().log().fits(proposal.bytes())) {
            awaitingSinceMs = awaitingSpace == null ? nowMs : awaitingSinceMs;
            awaitingSpace = proposal;
            return;
        }
        awaitingSpace = null;
        checks.onProposed(nowMs);
        broadcast.propose(proposal, nowMs, effects);
        syncs.onProposed(proposal.txn().header().sessionId(), proposal.zxid());
        if (!learners.all().isEmpty()) {
            catchUps.onProposed(proposal);
        }
    }

    /**
     * Keeps followers from committing the next proposal before this server does. Use it for a proposal that affects later requests only
     * after it is applied, such as a quota change.
     */
    public void commitsNextFirst() {
        broadcast.ownAcks().withholdUntil(nextZxid());
    }

    /** Returns the last proposal for which {@link #commitsNextFirst} was called, or 0. */
    public long needsApplied() {
        return broadcast.ownAcks().withheld();
    }

    /**
     * Starts a sync that waits for everything proposed so far.
     *
     * @param link the connection that gets the SYNC response; {@link SyncRounds#HERE} for a client of this server
     * @param origin the request's origin for a client of this server; otherwise null
     */
    public void onSync(long link, WriteRequest.Origin origin, EnsembleEffects effects) {
        if (link != SyncRounds.HERE) {
            syncs.keepOrderAfter(broadcast.lastZxid());
        }
        syncs.add(link, origin, broadcast.lastZxid(), broadcast.lastZxid(), effects);
    }

    /** Starts a sync that waits only for the transactions that any client may have seen, and for the session's own requests. */
    public void onSessionSync(long sessionId, long link, WriteRequest.Origin origin, EnsembleEffects effects) {
        syncs.add(link, origin, syncs.barrierOf(sessionId), broadcast.lastZxid(), effects);
    }

    /** Called when a client was told that its session has ended. Every later sync waits until the session's end is committed. */
    public void onSessionRefused(long sessionId) {
        syncs.onRefused(sessionId);
    }

    public void onStepEnd(EnsembleEffects effects) {
        syncs.onStepEnd(effects);
    }

    // Learners and the disk

    @Override
    public void onLookingHeard(long sid, HistoryEnd vote, Set<Long> absent, long nowMs) {
        checks.onVote(sid, vote, nowMs);
    }

    @Override
    public EnsembleRole onLinked(long link, long dialled, long nowMs, EnsembleEffects effects) {
        if (dialled != INBOUND) {
            effects.unlink(link, "this server is now the leader");
        } else if (rollover.isInProgress()) {
            effects.unlink(link, "epoch " + rollover.nextEpoch() + " is about to begin");
        } else {
            learners.add(link, nowMs);
        }
        return this;
    }

    @Override
    public EnsembleRole onUnlinked(long link, String why, long nowMs, EnsembleEffects effects) {
        learners.remove(link);
        return this;
    }

    @Override
    public EnsembleRole onPacket(long link, QuorumPacket packet, long nowMs, EnsembleEffects effects) {
        Learner learner = learners.of(link);
        if (learner == null) {
            return this;
        }
        learner.heard(nowMs);
        switch (learner.phase()) {
            case UNIDENTIFIED -> {
                learners.identify(learner, packet, effects);
                Resignation resignation = checks.onIdentified(learner, epoch(), effects);
                if (resignation != null) {
                    return resign(resignation, effects);
                }
                learners.ask(learner, epoch(), effects);
            }
            case ASKED -> {
                long currentEpoch = learners.promised(learner, packet, epoch());
                if (Promises.needsNewDiscovery(
                        learner,
                        currentEpoch,
                        learners.deciders(self.configuration().current()))) {
                    return resign(Resignation.planned(Promises.newDiscoveryReason(learner)), effects);
                }
                learners.synchronize(learner, epoch(), true, nowMs, effects);
            }
            case SYNCHRONIZING -> {
                Learners.acknowledged(learner, packet, epoch(), nowMs);
                return advance(nowMs, effects);
            }
            case WAITING, PROMISED -> throw ProtocolViolation.unexpected(packet, "in discovery");
            case SYNCHRONIZED, SERVING -> {
                if (!rollover.onPacket(learner, packet, nowMs, effects)) {
                    return onServing(learner, packet, nowMs, effects);
                }
            }
        }
        return this;
    }

    private EnsembleRole onServing(Learner learner, QuorumPacket packet, long nowMs, EnsembleEffects effects) {
        switch (packet.type()) {
            case ACK -> {
                if (broadcast.onAck(learner, packet.zxid(), nowMs)) {
                    return advance(nowMs, effects);
                }
            }
            case PING -> {
                if (learner.phase() == Learner.Phase.SERVING) {
                    learner.pings().onAnswered(nowMs);
                    learners.onReport(learner, packet, nowMs);
                    clients.onRequested(learner.link(), packet);
                    syncs.onPong(effects);
                }
            }
            case REQUEST, REVALIDATE -> clients.onRequested(learner.link(), learners.requestOf(learner, packet));
            case SESSION_AGES -> nextPingMs = ages.onReport(learner, packet) ? nowMs : nextPingMs;
            case CAPACITY -> learners.capacity().onReport(learner.sid(), CapacityPacket.read(packet));
            default -> {} // Specification, quorum protocol 17: unknown packets are ignored.
        }
        return this;
    }

    @Override
    public EnsembleRole onPartMoved(long link, long nowMs) {
        learners.heard(link, nowMs);
        return this;
    }

    @Override
    public EnsembleRole onEpochsPersisted(long nowMs, EnsembleEffects effects) {
        rollover.onEpochsPersisted(nowMs, effects);
        return this;
    }

    @Override
    public EnsembleRole onDiskMoved(long nowMs) {
        checks.onDiskMoved(nowMs);
        return this;
    }

    @Override
    public EnsembleRole onLogSynced(long nowMs, EnsembleEffects effects) {
        EnsembleRole next = advance(nowMs, effects);
        broadcast.ownAcks().onLogSynced(effects);
        return next;
    }

    /** Commits the proposals that have a quorum, and continues the work that waited for those commits. */
    private EnsembleRole advance(long nowMs, EnsembleEffects effects) {
        long leader = broadcast.commit(effects);
        if (leader != self.sid()) {
            return handOver(leader, effects);
        }
        serveSynchronized(nowMs, effects);
        syncs.onCommitted(effects);
        rollover.onCommitted(nowMs, effects);
        return this;
    }

    private void serveSynchronized(long nowMs, EnsembleEffects effects) {
        for (Learner learner : learners.all()) {
            if (!learners.awaitsConfirmedLeader(learner, nowMs)) {
                learners.tryServe(learner, nowMs, effects);
            }
        }
        if (learners.capacity().hasWindows()) {
            // A learner reports its capacity only after this packet, and its disk could fill up before the next tick.
            learners.announceCapacity(capacity.get(), effects);
        }
    }

    // Time

    @Override
    public EnsembleRole onTick(long nowMs, EnsembleEffects effects) {
        Resignation resignation = checks.onTick(nowMs, clients, effects);
        if (resignation == null) {
            resignation = rollover.onTick(nowMs, effects);
        }
        if (resignation == null && awaitingSpace != null && isOpen()) {
            resignation = retryProposal(nowMs, effects);
        }
        if (resignation != null) {
            return resign(resignation, effects);
        }
        long leader = broadcast.leaderOfCurrentMembers();
        if (leader != self.sid()) {
            return handOver(leader, effects);
        }
        updateCapacity(nowMs, effects);
        catchUps.onTick(nowMs, effects);
        if (nowMs >= nextPingMs || learners.awaitsFirstConfirmation(nowMs)) {
            serveSynchronized(nowMs, effects);
            ping(nowMs, effects);
        }
        return self.oracle().exists() ? tryAlone(nowMs, effects) : this;
    }

    /** Returns null, or a resignation after a long wait, because another voter may have space even if its disk level is no better. */
    private Resignation retryProposal(long nowMs, EnsembleEffects effects) {
        onProposed(awaitingSpace, nowMs, effects);
        boolean resigns = awaitingSpace != null
                && self.quorums().isQuorum(sid -> sid != self.sid())
                && nowMs - awaitingSinceMs > self.options().syncLimitMs();
        return resigns ? new Resignation("this server's disk has no space for more transactions", true) : null;
    }

    private void ping(long nowMs, EnsembleEffects effects) {
        nextPingMs = nowMs + self.options().pingMs();
        ReportConfirmation latest = ReportConfirmation.NONE;
        if (leadership() != null) {
            ages.beforeHeartbeat(clients, effects);
            latest = new ReportConfirmation(nowMs, clients.expiringSessions());
            confirmation =
                    confirmation.orLater(new ReportConfirmation(learners.quorumFollowedAtMs(nowMs), latest.expiring()));
        }
        learners.ping(broadcast.lastZxid(), confirmation, latest, effects);
        learners.all().forEach(learner -> learner.pings().timeLast(nowMs));
        syncs.onPinged();
    }

    private void updateCapacity(long nowMs, EnsembleEffects effects) {
        if (transfer == null) { // Writes wait during a transfer, and the successor may have space for them.
            capacity.update(nowMs, clients);
        }
        boolean mayTransfer = isOpen() && (capacity.isWaiting() || nowMs >= nextDiskTransferMs);
        if (mayTransfer && learners.capacity().wouldRestrictAsLeader(self.sid())) {
            transferTo(LeaderTransfer.ANY, nowMs, effects).markAsCausedByDisk();
            nextDiskTransferMs =
                    transfer == null ? nowMs : nowMs + self.options().initLimitMs();
        }
        learners.announceCapacity(capacity.get(), effects);
    }

    /** No event signals that the oracle's decision has changed. So each tick retries the syncs and commits that wait for a lost follower. */
    private EnsembleRole tryAlone(long nowMs, EnsembleEffects effects) {
        syncs.onPong(effects);
        return broadcast.isIdle() ? this : advance(nowMs, effects);
    }

    // The end of the role

    /** Starts a transfer to the given server or to {@link LeaderTransfer#ANY}. The returned transfer may already have failed. */
    public LeaderTransfer transferTo(long successor, long nowMs, EnsembleEffects effects) {
        if (transfer != null) {
            return transfer.join(successor);
        }
        LeaderTransfer attempt = new LeaderTransfer(self, learners, successor, nowMs);
        transfer = attempt.tryStart(broadcast.lastZxid(), effects) ? attempt : null;
        return attempt;
    }

    /**
     * True if the followers that support leadership transfer are a quorum without this server. Other followers would need this server to
     * confirm the new leader.
     */
    public boolean canLeaveAfterTransfer() {
        return self.quorums().isQuorum(sid -> learners.follows(sid, LeaderTransfer::understands));
    }

    public boolean isTransferring() {
        return transfer != null;
    }

    /** Call at the end of each step while {@link #isTransferring}. Returns the next role. */
    public EnsembleRole continueTransfer(long nowMs, EnsembleEffects effects) {
        boolean idle = !rollover.isInProgress() && broadcast.isIdle();
        Looking resigned = transfer.tryFinish(idle, broadcast.lastZxid(), nowMs, effects);
        if (transfer.failure() != null) {
            transfer = null;
        }
        return resigned == null ? this : resigned;
    }

    /** Gives up the leadership although nothing has failed. */
    public EnsembleRole stepDown(String why, EnsembleEffects effects) {
        return resign(Resignation.planned(why), effects);
    }

    private EnsembleRole resign(Resignation resignation, EnsembleEffects effects) {
        learners.dropAll("this server is no longer the leader: " + resignation.reason(), effects);
        return new Looking(resignation.reason(), resignation.failed());
    }

    private EnsembleRole handOver(long successor, EnsembleEffects effects) {
        String why = "the membership changed, and server " + successor + " is the new leader";
        learners.dropAll(why, effects);
        return Looking.forAppointed(successor, why);
    }

    // Queries

    public long epoch() {
        return rollover.epoch();
    }

    public long committed() {
        return history.committed();
    }

    /** Returns the last zxid that any server may have committed. A distant follower can commit before its leader. */
    public long committedAnywhere() {
        return Math.max(committed(), learners.leaderAcked());
    }

    /** Returns the last zxid on this server's disk. */
    public long durable() {
        return history.durable();
    }

    public LeaderAges ages() {
        return ages;
    }

    /** Returns the time in ms since this leader last heard from a quorum that serves clients; {@link Long#MAX_VALUE} if none is connected. */
    public long quorumSilentMs(long nowMs) {
        long heardMs = learners.quorumHeardAtMs(nowMs);
        return heardMs == SessionReports.NEVER ? Long.MAX_VALUE : nowMs - heardMs;
    }

    public int waitingSyncs() {
        return syncs.waiting();
    }

    /** Whether this leader and the followers that have caught up form one of these quorums. */
    public boolean hasQuorum(Quorums quorums) {
        return quorums.isQuorum(broadcast::isInSync);
    }

    /** Returns the members, which may be about to change. */
    public Configuration configuration() {
        return self.configuration();
    }

    @Override
    public Followership followership() {
        return learners.followership(broadcast.lastZxid());
    }

    @Override
    public Capacity capacity() {
        return capacity.get();
    }

    @Override
    public Leadership leadership() {
        return learners.leadership();
    }

    @Override
    public ReportConfirmation confirmation() {
        return confirmation;
    }

    @Override
    public long cutOffMs() {
        return checks.cutOffMs();
    }

    @Override
    public boolean serves() {
        return true;
    }

    /** Returns the number of proposals that are not committed yet. */
    public int outstanding() {
        return history.outstandingCount();
    }

    @Override
    public String toString() {
        return "LEADING epoch " + epoch();
    }
}
