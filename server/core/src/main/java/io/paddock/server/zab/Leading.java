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
import io.paddock.server.zab.leader.FollowerWindows;
import io.paddock.server.zab.leader.Followership;
import io.paddock.server.zab.leader.LeaderAges;
import io.paddock.server.zab.leader.LeaderGrace;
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
import java.util.function.LongPredicate;

/**
 * The role of an established leader (specification, quorum protocol 10.1). It passes each event to its components, and returns the next
 * role.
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
    private final LeaderGrace grace;
    private final CatchUpThrottle catchUps;
    private final FollowerWindows windows;
    private final EnforcedCapacity capacity;
    private ReportConfirmation confirmation = ReportConfirmation.NONE;
    private ClientSide clients = ClientSide.NOBODY;
    private long nextPingMs;
    /** Until this time, the leader sends a PING on each tick. */
    private long frequentPingsUntilMs = Long.MIN_VALUE;

    /** Null unless a transfer is in progress. */
    private LeaderTransfer transfer;

    /**
     * The earliest time at which a full disk may trigger another leadership transfer. An attempt that times out delays writes, so such
     * attempts are spaced out. The limit does not apply while writes are waiting for disk space anyway.
     */
    private long nextDiskTransferMs;

    /** The next proposal, while this server's disk has no space for it; otherwise null. No other server has seen it. */
    private Proposal awaitingSpace;

    private long awaitingSinceMs;

    Leading(Self self, long epoch, Learners learners, long nowMs, EnsembleEffects effects) {
        this(self, epoch, Zxid.of(epoch, 0), learners, nowMs);
        // The quorum that established this leader has agreed to its whole history, including a pending membership
        // change.
        self.configuration().activate(self.configuration().lastSeen(), effects);
        serveSynchronized(nowMs, effects);
    }

    private Leading(Self self, long epoch, long lastZxid, Learners learners, long nowMs) {
        ProposalQuorums proposalQuorums = new ProposalQuorums(self, learners);
        this.self = self;
        this.history = self.history();
        this.learners = learners;
        this.syncs = new SyncRounds(self, learners);
        this.ages = new LeaderAges(self, learners);
        this.grace = new LeaderGrace(self, learners);
        this.broadcast = new Broadcast(self, learners, proposalQuorums, syncs, lastZxid);
        this.rollover = new EpochRollover(self, learners, broadcast, epoch);
        this.checks = new StepDownChecks(self, learners, proposalQuorums, broadcast, nowMs);
        this.catchUps = new CatchUpThrottle(self, learners);
        this.windows = new FollowerWindows(self, learners);
        this.capacity = new EnforcedCapacity(learners.capacity(), nowMs);
        this.nextPingMs = nowMs;
        this.nextDiskTransferMs = nowMs;
    }

    /** Returns the role of a standalone server. It continues in the epoch of its history, as a standalone ZooKeeper server does. */
    public static Leading alone(Self self, long nowMs) {
        long end = Math.max(self.history().end(), Zxid.of(self.history().firstEpoch(), 0));
        return new Leading(self, Zxid.epoch(end), end, new Learners(self), nowMs);
    }

    /** Whether another server has identified itself to this leader, and is still connected. */
    public boolean hasLearner() {
        return !learners.all().isEmpty() && learners.all().stream().anyMatch(learner -> learner.sid() >= 0);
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
     * <p>The method also returns false if the leader's disk lags too far behind, if a quorum could run out of disk space, or if writes are
     * throttled for a voter that is catching up. Writes also wait while a quorum with more disk space may still form.
     */
    public boolean hasRoom() {
        return !history.hasTooMuchOutstanding()
                && !history.lag().holdsWritesBack()
                && !self.capacity().log().awaitsMeasurement()
                && !learners.capacity().awaitsFollowers(capacity.get().disk())
                && catchUps.allowsWrite()
                && !capacity.isWaiting();
    }

    /** False while another write would only wait in the connections to the followers, and delay the heartbeats there. */
    public boolean linksHaveRoom() {
        return windows.haveRoom();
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
     * @param connectionId the connection that gets the SYNC response; {@link SyncRounds#HERE} for a client of this server
     * @param origin the request's origin for a client of this server; otherwise null
     */
    public void onSync(long connectionId, WriteRequest.Origin origin, EnsembleEffects effects) {
        if (connectionId != SyncRounds.HERE) {
            syncs.keepOrderAfter(broadcast.lastZxid());
        }
        syncs.add(connectionId, origin, broadcast.lastZxid(), broadcast.lastZxid(), effects);
    }

    /** Starts a sync that waits only for the transactions that any client may have seen, and for the session's own requests. */
    public void onSessionSync(long sessionId, long connectionId, WriteRequest.Origin origin, EnsembleEffects effects) {
        syncs.add(connectionId, origin, syncs.barrierOf(sessionId), broadcast.lastZxid(), effects);
    }

    /** Called when a client was notified that its session is closed or expired. Every later sync waits until that closing is committed. */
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
    public EnsembleRole onLinked(long connectionId, long targetSid, long nowMs, EnsembleEffects effects) {
        if (targetSid != INBOUND) {
            effects.unlink(connectionId, "this server is now the leader");
        } else if (rollover.isInProgress()) {
            effects.unlink(connectionId, "epoch " + rollover.nextEpoch() + " is about to begin");
        } else {
            learners.add(connectionId, nowMs);
        }
        return this;
    }

    @Override
    public EnsembleRole onUnlinked(long connectionId, String reason, long nowMs, EnsembleEffects effects) {
        learners.remove(connectionId);
        return this;
    }

    @Override
    public EnsembleRole onPacket(long connectionId, QuorumPacket packet, long nowMs, EnsembleEffects effects) {
        Learner learner = learners.of(connectionId);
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
                    windows.onResponse(learner, broadcast.lastZxid(), nowMs, effects);
                    learners.onReport(learner, nowMs);
                    clients.onRequested(learner.link(), packet);
                    syncs.onPong(effects);
                }
            }
            case REQUEST, REVALIDATE -> {
                windows.onRequest(learner, packet);
                clients.onRequested(learner.link(), learners.requestOf(learner, packet));
            }
            case PROBE -> clients.onRequested(learner.link(), packet);
            case SESSION_AGES -> nextPingMs = ages.onPacket(learner, packet, clients) ? nowMs : nextPingMs;
            case CAPACITY -> learners.capacity().onReport(learner.sid(), CapacityPacket.read(packet));
            default -> {} // Specification, quorum protocol 17: unknown packets are ignored.
        }
        return this;
    }

    @Override
    public EnsembleRole onPartMoved(long connectionId, long nowMs) {
        learners.heard(connectionId, nowMs);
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
            if (!learners.awaitsConfirmedLeader(learner, nowMs) && grace.admits(learner, nowMs)) {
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
        if (hasQuorumReturned(nowMs)) {
            // Muted connections and reconnects wait for confirmations, which take up to three PINGs.
            frequentPingsUntilMs = nowMs + self.options().pingMs();
        }
        if (nowMs >= nextPingMs || nowMs < frequentPingsUntilMs || learners.awaitsFirstConfirmation(nowMs)) {
            serveSynchronized(nowMs, effects);
            ping(nowMs, effects);
        }
        return self.oracle().exists() ? retryWithOracle(nowMs, effects) : this;
    }

    @Override
    public long idleMs(long nowMs) {
        boolean hasWork = !accepts()
                || !broadcast.isIdle()
                || capacity.isWaiting()
                || learners.awaitAnnouncement(capacity.get())
                || learners.capacity().wouldRestrictAsLeader(self.sid())
                || self.oracle().exists();
        boolean pingsOften = nowMs < frequentPingsUntilMs
                || isConfirmationOverdue(nextPingMs)
                || learners.awaitsFirstConfirmation(nowMs);
        boolean isHealthy = checks.isUndisputed() && learners.allRespond(nowMs);
        return isHealthy && !hasWork && !pingsOften ? nextPingMs - nowMs : 0;
    }

    /** True if the last confirmation is so old at that time that servers may be muting connections. */
    private boolean isConfirmationOverdue(long atMs) {
        long confirmedMs = confirmation.beforeMs();
        return confirmedMs != SessionReports.NEVER
                && confirmedMs <= atMs - self.options().confirmationTimeoutMs();
    }

    /** True if the last confirmation is overdue, and a quorum has responded to a recent PING. */
    private boolean hasQuorumReturned(long nowMs) {
        return isConfirmationOverdue(nowMs)
                && learners.quorumFollowedAtMs(nowMs) >= nowMs - self.options().heartbeatGapMs();
    }

    /**
     * Retries the proposal that is waiting for disk space. Returns a resignation if it has waited too long, and otherwise null. Another
     * voter may have space for the proposal, even if it reports the same disk level.
     */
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
            grace.beforeHeartbeat(nowMs, effects);
            ages.beforeHeartbeat(clients, effects);
            latest = new ReportConfirmation(nowMs, clients.expiringSessions());
            confirmation =
                    confirmation.orLater(new ReportConfirmation(learners.quorumFollowedAtMs(nowMs), latest.expiring()));
        }
        learners.ping(broadcast.lastZxid(), confirmation, latest, effects);
        learners.all().forEach(learner -> learner.pings().timeLast(nowMs));
        windows.onHeartbeat(nowMs);
        syncs.onPinged();
    }

    private void updateCapacity(long nowMs, EnsembleEffects effects) {
        if (transfer == null) { // Writes wait during a transfer, and the successor may have space for them.
            capacity.update(nowMs, clients);
        }
        boolean mayTransfer = isOpen() && (capacity.isWaiting() || nowMs >= nextDiskTransferMs);
        if (mayTransfer && learners.capacity().wouldRestrictAsLeader(self.sid())) {
            transferTo(LeaderTransfer.ANY, nowMs, effects).markAsCausedByDisk();
        }
        learners.announceCapacity(capacity.get(), effects);
    }

    /**
     * Retries the syncs and commits that wait for a lost follower, because the oracle may now let this leader continue without it. Called
     * on each tick, because no event signals that the oracle's decision has changed.
     */
    private EnsembleRole retryWithOracle(long nowMs, EnsembleEffects effects) {
        syncs.onPong(effects);
        return broadcast.isIdle() ? this : advance(nowMs, effects);
    }

    // The end of the role

    /** Starts a transfer to the given server or to {@link LeaderTransfer#ANY}. The returned transfer may already have failed. */
    public LeaderTransfer transferTo(long successor, long nowMs, EnsembleEffects effects) {
        if (transfer != null) {
            return transfer.join(successor);
        }
        LeaderTransfer attempt = new LeaderTransfer(self, learners, grace, successor, nowMs);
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
            if (transfer.hasTimedOutForDisk()) {
                nextDiskTransferMs = nowMs + self.options().initLimitMs();
            }
            transfer = null;
        }
        return resigned == null ? this : resigned;
    }

    /** Gives up the leadership although nothing has failed. */
    public EnsembleRole stepDown(String reason, EnsembleEffects effects) {
        return resign(Resignation.planned(reason), effects);
    }

    private EnsembleRole resign(Resignation resignation, EnsembleEffects effects) {
        learners.dropAll("this server is no longer the leader: " + resignation.reason(), effects);
        return new Looking(resignation.reason(), resignation.failed());
    }

    private EnsembleRole handOver(long successor, EnsembleEffects effects) {
        String reason = "the membership changed, and server " + successor + " is the new leader";
        learners.dropAll(reason, effects);
        return Looking.forAppointed(successor, reason);
    }

    // Queries

    public long epoch() {
        return rollover.epoch();
    }

    public long committed() {
        return history.committed();
    }

    /**
     * Returns the last zxid that any server may have committed. A follower on a high-latency connection can commit before its leader
     * ({@code LeaderAcks}).
     */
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

    /**
     * Returns for how many more ms sessions age if this leader receives no further packet from a quorum of serving servers. The result is 0 or
     * less if they have stopped.
     */
    public long sessionsAgeForMs(long nowMs) {
        long receivedMs = learners.quorumHeardAtMs(nowMs);
        return receivedMs == SessionReports.NEVER
                ? 0
                : receivedMs + self.options().agingWithoutQuorumMs() - nowMs;
    }

    public LeaderGrace grace() {
        return grace;
    }

    @Override
    public boolean grantsGrace() {
        return grace.isGranted();
    }

    /**
     * Returns an upper bound for the time in ms since the learner on that connection last reported its active sessions;
     * {@link Long#MAX_VALUE} if it is gone or has not reported.
     */
    public long reportAgeMs(long connectionId, long nowMs) {
        Learner learner = learners.of(connectionId);
        long askedMs = learner == null ? SessionReports.NEVER : learner.pings().followedAtMs();
        return askedMs == SessionReports.NEVER ? Long.MAX_VALUE : nowMs - askedMs;
    }

    public int waitingSyncs() {
        return syncs.waiting();
    }

    /** Whether this leader and the followers that have caught up form one of these quorums. */
    public boolean hasQuorum(Quorums quorums) {
        return quorums.isQuorum(broadcast::isInSync);
    }

    /** True if the connected followers are a quorum only with this leader. If they are silent, probably no other server can do better. */
    public boolean isNeededForQuorum() {
        LongPredicate isConnected = sid -> learners.follower(sid) != null;
        return !self.oracle().exists()
                && !self.quorums().isQuorum(isConnected)
                && self.quorums().isQuorum(sid -> sid == self.sid() || isConnected.test(sid));
    }

    /** Returns the ensemble's configuration, including any pending membership change. */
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
