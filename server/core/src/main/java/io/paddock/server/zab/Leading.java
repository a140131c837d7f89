package io.paddock.server.zab;

import io.paddock.common.Zxid;
import io.paddock.server.ensemble.Quorums;
import io.paddock.server.space.Capacity;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.Agreement;
import io.paddock.server.zab.leader.CatchUpThrottle;
import io.paddock.server.zab.leader.EnforcedCapacity;
import io.paddock.server.zab.leader.Followership;
import io.paddock.server.zab.leader.LeaderAcks;
import io.paddock.server.zab.leader.LeaderDisk;
import io.paddock.server.zab.leader.Learner;
import io.paddock.server.zab.leader.Learners;
import io.paddock.server.zab.leader.NextEpoch;
import io.paddock.server.zab.leader.QuorumSilence;
import io.paddock.server.zab.leader.ReportConfirmation;
import io.paddock.server.zab.leader.SyncRounds;
import io.paddock.server.zab.peer.ClientSide;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.CapacityPacket;
import io.paddock.server.zab.wire.HistoryEnd;
import io.paddock.server.zab.wire.Leadership;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.Set;
import java.util.TreeMap;

/**
 * An established leader (specification, quorum protocol 10.1): numbers and proposes transactions, commits what a quorum has
 * on disk, in order, and brings late learners up to date.
 *
 * <p>It sends PINGs much more often than it must, so that its silence means something to learners that know it for a leader of
 * ours ({@link LeaderSilence}).
 *
 * <p>It leaves when it has no quorum that makes progress: a follower counts while it answers and acknowledges (hazard H30);
 * at once, if the followers that it has lost look for another leader, as they do when it has stood still for too long; and before
 * another leader could end the sessions of its clients ({@link QuorumSilence}). And
 * it leaves when its own disk does not write, or is far too slow, even if the others could do without: one of them leads better
 * ({@link LeaderDisk}). And it gives way to a voter that has promised a later epoch.
 */
public final class Leading implements EnsembleRole {

    private static final long NEVER = -1;

    private final Self self;
    private final History history;
    private final Learners learners;
    private final Agreement agreement;
    private final SyncRounds syncs;
    private final LeaderAcks ownAcks;
    private final QuorumSilence silence;
    private final LeaderDisk disk;
    private final CatchUpThrottle catchUps;
    private ClientSide clients = ClientSide.NOBODY;
    private long epoch;
    /** On its way; null as long as there are numbers left. */
    private NextEpoch next;
    /** The last number that was given away. Never goes back. */
    private long lastZxid;
    /** Voters that look for a leader, with the time of their latest vote. */
    private final TreeMap<Long, Long> lookElsewhere = new TreeMap<>();
    /** For whom voters last voted: at least what they have themselves. */
    private final TreeMap<Long, HistoryEnd> votes = new TreeMap<>();
    /** Since when there has been no quorum. */
    private long aloneSinceMs = NEVER;

    private long nextPingMs;
    private final ReportConfirmation confirmation = new ReportConfirmation();

    /** Null unless a transfer is in progress. */
    private LeaderTransfer transfer;

    /** As of the last tick. */
    private final EnforcedCapacity capacity;

    /** Once writes no longer wait for disk space, no transfer because of a full disk starts before this time. So a transfer that keeps failing delays few writes. */
    private long nextDiskTransferMs;

    Leading(Self self, long epoch, Learners learners, long nowMs, EnsembleEffects effects) {
        this(self, epoch, Zxid.of(epoch, 0), learners, nowMs);
        // Its quorum, of these too, has agreed to all that there was.
        self.configuration().activate(self.configuration().lastSeen(), effects);
        serveSynchronized(nowMs, effects);
    }

    private Leading(Self self, long epoch, long lastZxid, Learners learners, long nowMs) {
        this.self = self;
        this.history = self.history();
        this.epoch = epoch;
        this.learners = learners;
        this.agreement = new Agreement(self, learners);
        this.syncs = new SyncRounds(self, learners);
        this.ownAcks = new LeaderAcks(history, learners, agreement);
        this.silence = new QuorumSilence(self, learners, agreement, nowMs);
        this.lastZxid = lastZxid;
        this.disk = new LeaderDisk(self, nowMs);
        this.catchUps = new CatchUpThrottle(self, learners);
        this.nextPingMs = nowMs;
        this.capacity = new EnforcedCapacity(learners.capacity(), nowMs);
        this.nextDiskTransferMs = nowMs;
    }

    /**
     * A server that is no member of an ensemble. It goes on in the epoch that its history is in: its files have to be those that
     * such a server has always had.
     */
    public static Leading alone(Self self, long nowMs) {
        long end = self.history().end();
        return new Leading(self, Zxid.epoch(end), end, new Learners(self), nowMs);
    }

    /** Who is told of what learners pass on, and of its own syncs. */
    public void tell(ClientSide newClients) {
        clients = newClients;
        syncs.tell(newClients);
    }

    public long epoch() {
        return epoch;
    }

    @Override
    public Followership followership() {
        return learners.followership(lastZxid);
    }

    @Override
    public void onLookingHeard(long sid, HistoryEnd vote, Set<Long> absent, long nowMs) {
        if (self.quorums().isVoter(sid)) {
            lookElsewhere.put(sid, nowMs);
            votes.put(sid, vote);
        }
    }

    /**
     * Whether another transaction may be numbered: near the end of the counter none is, until the next epoch has begun. With nobody
     * who would have to agree to it, it begins in passing. None is numbered during a leadership transfer either.
     */
    public boolean accepts() {
        return transfer == null && hasNumbers();
    }

    private boolean hasNumbers() {
        return next == null && Zxid.counter(lastZxid) < self.options().counterMax();
    }

    /**
     * Whether more should be proposed before some is committed. All that is outstanding may wait in each link, and a link that holds too
     * much is ended (hazard H47): without this a burst of long writes would cost a leader all of its followers. Nor
     * may these run too far ahead of its own disk, or of a voter that catches up. Requests also wait while a quorum with more disk space may come.
     */
    public boolean hasRoom() {
        return !history.hasTooMuchOutstanding()
                && !history.lag().holdsWritesBack()
                && catchUps.allowsWrite()
                && !capacity.isWaiting();
    }

    public int waitingSyncs() {
        return syncs.waiting();
    }

    public long committed() {
        return history.committed();
    }

    /** The end of what is on this server's disk. */
    public long durable() {
        return history.durable();
    }

    /** The number for the next proposal, which must follow. */
    public long nextZxid() {
        return Zxid.counter(lastZxid) == Zxid.COUNTER_MAX ? Zxid.of(Zxid.epoch(lastZxid) + 1, 1) : lastZxid + 1;
    }

    public void onProposed(Proposal proposal, long nowMs, EnsembleEffects effects) {
        if (proposal.zxid() != nextZxid()) {
            throw new IllegalStateException(
                    "proposed " + Zxid.toHex(proposal.zxid()) + " after " + Zxid.toHex(lastZxid));
        }
        disk.onProposed(nowMs);
        lastZxid = proposal.zxid();
        syncs.onProposed(proposal.txn().header().sessionId(), lastZxid);
        if (!learners.all().isEmpty()) {
            forward(proposal, nowMs, effects);
            catchUps.onProposed(proposal);
        }
        history.append(proposal, effects);
        self.configuration().onAppended(proposal, effects);
    }

    /** The next proposal changes how later ones are judged only when it is applied here: nobody is to be told of it before it is committed here. */
    public void commitsNextFirst() {
        ownAcks.withholdUntil(nextZxid());
    }

    /** The last proposal of which that was said; 0 without one. */
    public long needsApplied() {
        return ownAcks.withheld();
    }

    private void forward(Proposal proposal, long nowMs, EnsembleEffects effects) {
        QuorumPacket packet = QuorumPacket.of(PacketType.PROPOSAL, proposal.zxid(), proposal.payload());
        for (Learner learner : learners.all()) {
            if (forwardsTo(learner)) {
                learner.proposed(proposal.zxid(), nowMs);
                effects.send(learner.link(), packet);
            }
        }
    }

    /**
     * A client of this server, or of a learner, wants to see everything that is proposed by now.
     *
     * @param link where SYNC goes; {@link SyncRounds#HERE} for a client of this server
     * @param origin of a client of this server; else null
     */
    public void onSync(long link, WriteRequest.Origin origin, EnsembleEffects effects) {
        syncs.add(link, origin, lastZxid, lastZxid, effects);
    }

    /** The same for one that needs only what anybody was told by now, and what its session has asked for. */
    public void onSessionSync(long sessionId, long link, WriteRequest.Origin origin, EnsembleEffects effects) {
        syncs.add(link, origin, syncs.barrierOf(sessionId), lastZxid, effects);
    }

    /** A client is told that its session has ended. Every later sync shows that. */
    public void onSessionRefused(long sessionId) {
        syncs.onRefused(sessionId);
    }

    /** No more events come in this step. */
    public void onStepEnd(EnsembleEffects effects) {
        syncs.onStepEnd(effects);
    }

    private boolean forwardsTo(Learner learner) {
        return learner.follower() && learner.phase().compareTo(Learner.Phase.SYNCHRONIZING) >= 0;
    }

    @Override
    public EnsembleRole onLinked(long link, long dialled, long nowMs, EnsembleEffects effects) {
        if (dialled != INBOUND) {
            effects.unlink(link, "this server is now the leader");
        } else if (next != null) {
            effects.unlink(link, "epoch " + next.epoch() + " is about to begin");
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
    public EnsembleRole onEpochsPersisted(long nowMs, EnsembleEffects effects) {
        if (next != null) {
            next.onEpochsPersisted(effects);
            tryGoOn(nowMs, effects);
        }
        return this;
    }

    /** Everybody was told of the epoch, and a quorum has it. */
    private void tryGoOn(long nowMs, EnsembleEffects effects) {
        if (next.hasBegun(nowMs)) {
            epoch = next.epoch();
            lastZxid = Zxid.of(epoch, 0);
            next.begin(nowMs, effects);
            next = null;
        }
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
                if (learner.follower()
                        && learner.acceptedEpoch() > epoch
                        && self.quorums().isVoter(learner.sid())) {
                    requireNotAhead(learner);
                    return giveWayTo(learner, effects);
                }
                learners.ask(learner, epoch, effects);
            }
            case ASKED -> {
                learners.promised(learner, packet, epoch);
                learners.synchronize(learner, epoch, true, nowMs, effects);
            }
            case SYNCHRONIZING -> {
                Learners.acknowledged(learner, packet, epoch, nowMs);
                return advance(nowMs, effects);
            }
            case WAITING, PROMISED -> throw ProtocolViolation.unexpected(packet, "in discovery");
            case SYNCHRONIZED, SERVING -> {
                return onServing(learner, packet, nowMs, effects);
            }
        }
        return this;
    }

    private EnsembleRole onServing(Learner learner, QuorumPacket packet, long nowMs, EnsembleEffects effects) {
        if (next != null && next.onPacket(learner, packet, effects)) {
            tryGoOn(nowMs, effects);
            return this;
        }
        switch (packet.type()) {
            case ACK -> {
                learner.acked(packet.zxid(), nowMs);
                if (mayCommit(learner)) {
                    return advance(nowMs, effects);
                }
            }
            case PING -> {
                if (learner.phase() == Learner.Phase.SERVING) {
                    learner.pings().onAnswered(nowMs);
                    learners.onReport(learner, nowMs);
                    clients.onRequested(learner.link(), packet);
                    syncs.onPong(effects);
                }
            }
            case REQUEST, REVALIDATE -> clients.onRequested(learner.link(), packet);
            case CAPACITY -> learners.capacity().onReport(learner.sid(), CapacityPacket.read(packet));
            default -> {} // Specification, quorum protocol 17: what is not known is passed over.
        }
        return this;
    }

    @Override
    public EnsembleRole onPartMoved(long link, long nowMs) {
        learners.heard(link, nowMs);
        return this;
    }

    @Override
    public EnsembleRole onLogSynced(long nowMs, EnsembleEffects effects) {
        EnsembleRole following = advance(nowMs, effects);
        ownAcks.onLogSynced(effects);
        return following;
    }

    /** Not for the acknowledgements that come when others have made a quorum: a third of all, in an ensemble of three. */
    private boolean mayCommit(Learner learner) {
        Proposal oldest = history.oldestOutstanding();
        return oldest != null && learner.mark() >= oldest.zxid();
    }

    /** Commits what a quorum has on disk. */
    private EnsembleRole advance(long nowMs, EnsembleEffects effects) {
        long agreed = agreement.end(this::mark, this::markOfAny);
        while (history.oldestOutstanding() != null
                && history.oldestOutstanding().zxid() <= agreed) {
            Proposal proposal = history.oldestOutstanding();
            history.commitOldest();
            if (agreement.isChange(proposal)) {
                long successor = activate(proposal, effects);
                if (successor != self.sid()) {
                    return handOver(successor, effects);
                }
                agreed = agreement.end(this::mark, this::markOfAny);
            } else if (!learners.all().isEmpty()) {
                tellCommitted(proposal, effects);
            }
        }
        serveSynchronized(nowMs, effects);
        syncs.onCommitted(effects);
        if (isUsedUp() && NextEpoch.isUnderstoodBy(learners)) {
            next = new NextEpoch(self, learners, nowMs, effects); // Writes wait: not only at the next tick.
        }
        return this;
    }

    private boolean isUsedUp() {
        return next == null && !hasNumbers() && history.oldestOutstanding() == null;
    }

    /** The members that were proposed are in force. Returns who leads them. */
    private long activate(Proposal change, EnsembleEffects effects) {
        long leader = agreement.leaderOfProposed(this::mark);
        QuorumPacket commit = Activation.forFollowers(change, leader);
        QuorumPacket inform = Activation.forObservers(change, leader);
        learners.tell(change.zxid(), commit, inform, effects);
        agreement.activate(lastZxid, effects);
        return leader;
    }

    private EnsembleRole handOver(long successor, EnsembleEffects effects) {
        String why = "the membership changed, and server " + successor + " is the new leader";
        learners.dropAll(why, effects);
        return Looking.forAppointed(successor, why);
    }

    private long mark(long sid) {
        if (sid == self.sid()) {
            return Math.max(history.durable(), 0);
        }
        Learner learner = learners.follower(sid);
        return learner == null ? 0 : learner.mark();
    }

    private long markOfAny(long sid) {
        Learner learner = learners.anybody(sid);
        return sid == self.sid() || learner == null ? mark(sid) : learner.mark();
    }

    private void tellCommitted(Proposal proposal, EnsembleEffects effects) {
        QuorumPacket commit = QuorumPacket.of(PacketType.COMMIT, proposal.zxid());
        QuorumPacket inform = QuorumPacket.of(PacketType.INFORM, proposal.zxid(), proposal.payload());
        learners.tell(proposal.zxid(), commit, inform, effects);
    }

    private void serveSynchronized(long nowMs, EnsembleEffects effects) {
        for (Learner learner : learners.all()) {
            learners.tryServe(learner, nowMs, effects);
        }
    }

    @Override
    public EnsembleRole onTick(long nowMs, EnsembleEffects effects) {
        String diskTrouble = disk.onTick(nowMs);
        if (diskTrouble != null) {
            return resign(diskTrouble, true, effects);
        }
        learners.dropIdle(nowMs, true, effects);
        boolean cutOff = silence.tryDropSilent(nowMs, clients, effects);
        if (agreement.isQuorum(this::isInSync, sid -> markOfAny(sid) > 0)) {
            // A recent vote stays: the end of the voter's connection may not have been read yet.
            lookElsewhere
                    .values()
                    .removeIf(votedMs -> nowMs - votedMs >= self.options().pingMs());
            aloneSinceMs = NEVER;
        } else if (cutOff) {
            return resign(
                    "no heartbeats from a quorum, and another leader could soon expire the sessions", true, effects);
        } else if (aloneSinceMs == NEVER) {
            aloneSinceMs = nowMs;
        }
        if (aloneSinceMs != NEVER && nowMs - aloneSinceMs >= self.options().tickMs()) {
            return resign("no quorum makes progress", true, effects);
        }
        if (aloneSinceMs != NEVER && !self.quorums().isQuorum(sid -> !looksElsewhere(sid))) {
            return resign("voters " + lookElsewhere.keySet() + " are looking for another leader", false, effects);
        }
        if (next != null) {
            next.onTick(effects);
            tryGoOn(nowMs, effects);
        }
        if (next != null && next.takesTooLong(nowMs)) {
            return resign("epoch " + next.epoch() + " did not start in time", true, effects);
        } else if (isUsedUp()) {
            if (!NextEpoch.isUnderstoodBy(learners)) {
                return resign("zxid rollover in epoch " + epoch, false, effects);
            }
            next = new NextEpoch(self, learners, nowMs, effects);
        }
        if (!self.quorums().isVoter(self.sid())) { // It has completed a change that left it out.
            long successor = agreement.leaderOfCurrent(this::mark);
            if (successor != self.sid()) {
                return handOver(successor, effects);
            }
        }
        updateCapacity(nowMs, effects);
        catchUps.onTick(nowMs, effects);
        if (nowMs >= nextPingMs || learners.awaitsFirstConfirmation(nowMs)) {
            nextPingMs = nowMs + self.options().pingMs();
            if (leadership() != null) {
                confirmation.update(learners.quorumFollowedAtMs(nowMs), clients.lastExpiryZxid(), history.committed());
            }
            learners.ping(lastZxid, confirmedMs(), effects);
            learners.all().forEach(learner -> learner.pings().timeLast(nowMs));
            syncs.onPinged();
        }
        return self.oracle().exists() ? tryAlone(nowMs, effects) : this;
    }

    private void updateCapacity(long nowMs, EnsembleEffects effects) {
        if (transfer == null) { // Writes wait during a transfer, and the successor may have space for them.
            capacity.update(nowMs, clients);
        }
        boolean mayTransfer = accepts() && (capacity.isWaiting() || nowMs >= nextDiskTransferMs);
        if (mayTransfer && learners.capacity().wouldRestrictAsLeader(self.sid())) {
            transferTo(LeaderTransfer.ANY, nowMs, effects).markAsCausedByDisk();
            nextDiskTransferMs =
                    transfer == null ? nowMs : nowMs + self.options().initLimitMs();
        }
        learners.announceCapacity(capacity.get(), effects);
    }

    @Override
    public Capacity capacity() {
        return capacity.get();
    }

    /** No event says that the oracle agrees now: what waits for a follower that is gone is looked at again. */
    private EnsembleRole tryAlone(long nowMs, EnsembleEffects effects) {
        syncs.onPong(effects);
        return history.oldestOutstanding() == null ? this : advance(nowMs, effects);
    }

    private boolean looksElsewhere(long sid) {
        return lookElsewhere.containsKey(sid) && learners.follower(sid) == null;
    }

    /** Whether those of them that follow this leader, and have caught up, can decide. */
    public boolean hasQuorum(Quorums quorums) {
        return quorums.isQuorum(this::isInSync);
    }

    private boolean isInSync(long sid) {
        return sid == self.sid()
                || learners.follows(sid, learner -> learner.phase().compareTo(Learner.Phase.SYNCHRONIZED) >= 0);
    }

    /** The members, which may be about to change. */
    public Configuration configuration() {
        return self.configuration();
    }

    /**
     * A voter of this ensemble has at most what its leader has. Who has more comes from another one, with data that would
     * replace ours in the election that follows; or it was not heard yet, and comes again.
     */
    private void requireNotAhead(Learner voter) {
        HistoryEnd vote = votes.get(voter.sid());
        if (vote == null) {
            throw new ProtocolViolation("server " + voter.sid() + " has promised epoch " + voter.acceptedEpoch()
                    + ", and its vote has not arrived yet");
        }
        // Its files of epochs may be older than data that were copied beside them.
        boolean isAhead = vote.isAheadOf(new HistoryEnd(epoch, Math.max(lastZxid, history.end())))
                || Zxid.epoch(vote.zxid()) > epoch;
        if (isAhead) {
            throw new ProtocolViolation("server " + voter.sid() + " votes for " + vote
                    + ", which is ahead of this leader in" + " epoch " + epoch
                    + ". Rejecting it; check whether its data or its candidate's belongs to another ensemble");
        }
    }

    /**
     * The voter has promised a later epoch to somebody who did not get a quorum, and can follow nobody in this one, however
     * long it lasts. We promise that epoch too, so that whoever leads next with our promise leads in a later one.
     */
    private EnsembleRole giveWayTo(Learner voter, EnsembleEffects effects) {
        history.persistEpochs(voter.acceptedEpoch(), history.currentEpoch(), effects);
        String why = "server " + voter.sid() + " has promised epoch " + voter.acceptedEpoch() + " and cannot follow in "
                + epoch + "; starting a later epoch";
        return resign(why, false, effects);
    }

    /** Starts a transfer to that server or to {@link LeaderTransfer#ANY}. The result may have failed already. */
    public LeaderTransfer transferTo(long successor, long nowMs, EnsembleEffects effects) {
        if (transfer != null) {
            return transfer.join(successor);
        }
        LeaderTransfer attempt = new LeaderTransfer(self, learners, successor, nowMs);
        transfer = attempt.tryStart(lastZxid, effects) ? attempt : null;
        return attempt;
    }

    /** Whether the followers that go straight to a successor are a quorum without this server. Others would need it to confirm the new leader. */
    public boolean canLeaveAfterTransfer() {
        return self.quorums().isQuorum(sid -> learners.follows(sid, LeaderTransfer::understands));
    }

    public boolean isTransferring() {
        return transfer != null;
    }

    /** Call at the end of each step while {@link #isTransferring}. Returns the next role. */
    public EnsembleRole continueTransfer(long nowMs, EnsembleEffects effects) {
        boolean idle = next == null && history.oldestOutstanding() == null;
        Looking resigned = transfer.tryFinish(idle, lastZxid, nowMs, effects);
        if (transfer.failure() != null) {
            transfer = null;
        }
        return resigned == null ? this : resigned;
    }

    /** Gives up the leadership although nothing has failed. */
    public EnsembleRole stepDown(String why, EnsembleEffects effects) {
        return resign(why, false, effects);
    }

    private EnsembleRole resign(String why, boolean failed, EnsembleEffects effects) {
        learners.dropAll("this server is no longer the leader: " + why, effects);
        return new Looking(why, failed);
    }

    @Override
    public Leadership leadership() {
        return learners.leadership();
    }

    @Override
    public long confirmedMs() {
        return confirmation.confirmedMs();
    }

    @Override
    public boolean serves() {
        return true;
    }

    @Override
    public int outstanding() {
        return history.outstandingCount();
    }

    @Override
    public String toString() {
        return "LEADING epoch " + epoch;
    }
}
