package io.paddock.server.zab;

import io.paddock.common.Zxid;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.Followership;
import io.paddock.server.zab.learner.FollowerAges;
import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.ArrayDeque;

/**
 * Follows an established leader (specification, quorum protocol 10.2): logs what is proposed, acknowledges what is on disk,
 * applies what is committed, serves clients. Left when the leader is silent or anything is out of order.
 */
public final class Following implements InSync {

    private final History history;
    private final Configuration configuration;
    /** Proposed and not acknowledged yet. In order. */
    private final ArrayDeque<Long> toAck;

    private final FollowedLeader leader;
    private final FollowerAges ages;
    private final ObserverMaster observers;
    private final boolean takesObservers;

    /** How far the leader has acknowledged ({@code LeaderAcks}). */
    private long leaderAcked;
    /** The last that was committed by that. COMMITs up to here tell nothing new. */
    private long committedEarly = Long.MIN_VALUE;
    /** The zxids of SYNCs that have come before their commit, and of those behind them. In order. */
    private final ArrayDeque<Long> earlySyncs = new ArrayDeque<>();

    Following(
            Self self,
            Master master,
            long link,
            long epoch,
            LeaderInfo info,
            ArrayDeque<Long> toAck,
            long nowMs,
            EnsembleEffects effects) {
        this.history = self.history();
        this.configuration = self.configuration();
        this.toAck = toAck;
        this.leader = new FollowedLeader(self, master, link, epoch, info, nowMs);
        this.ages = new FollowerAges(self, link);
        this.observers = new ObserverMaster(self, leader, nowMs);
        this.takesObservers = self.observers().hasMasters();
        ackDurable(effects);
    }

    @Override
    public FollowedLeader leader() {
        return leader;
    }

    public boolean takesObservers() {
        return takesObservers;
    }

    /** Has nobody unless it {@link #takesObservers}. */
    public ObserverMaster observers() {
        return observers;
    }

    @Override
    public Followership followership() {
        return observers.followership();
    }

    @Override
    public EnsembleRole onLinked(long link, long dialled, long nowMs, EnsembleEffects effects) {
        if (dialled != INBOUND || !takesObservers) {
            return InSync.super.onLinked(link, dialled, nowMs, effects);
        }
        observers.onLinked(link, nowMs);
        return this;
    }

    @Override
    public EnsembleRole onUnlinked(long lost, String why, long nowMs, EnsembleEffects effects) {
        observers.onUnlinked(lost);
        return InSync.super.onUnlinked(lost, why, nowMs, effects);
    }

    @Override
    public EnsembleRole onPartMoved(long from, long nowMs) {
        observers.onPartMoved(from, nowMs);
        return InSync.super.onPartMoved(from, nowMs);
    }

    @Override
    public EnsembleRole onTick(long nowMs, EnsembleEffects effects) {
        observers.onTick(nowMs, effects);
        return InSync.super.onTick(nowMs, effects);
    }

    @Override
    public long idleMs(long nowMs) {
        return Math.min(observers.idleMs(nowMs), InSync.super.idleMs(nowMs));
    }

    @Override
    public EnsembleRole onPacket(long from, QuorumPacket packet, long nowMs, EnsembleEffects effects) {
        if (from != link()) {
            observers.onPacket(from, packet, nowMs, effects);
            return this;
        }
        leader.silence().onHeard(nowMs);
        switch (packet.type()) {
            case PROPOSAL -> {
                Proposal proposal = Proposal.received(packet, leader.begunEpoch());
                window().onReceived(proposal.bytes());
                history.append(proposal, effects);
                configuration.onAppended(proposal, effects);
                toAck.add(packet.zxid());
            }
            case COMMIT -> {
                if (packet.zxid() > committedEarly) {
                    onCommit(packet, effects);
                }
            }
            case LEADER_ACK -> {
                leaderAcked = packet.zxid();
                commitEarly(effects);
            }
            case SYNC -> {
                earlySyncs.add(leader.isOurs() ? packet.zxid() : 0);
                answerSyncs(effects);
            }
            case COMMIT_AND_ACTIVATE -> {
                onCommit(packet, effects);
                return activated(packet, effects);
            }
            case UP_TO_DATE -> {
                leader.onPacket(packet, effects);
                observers.onNextEpoch(leader.begunEpoch(), effects);
            }
            case PING -> leader.onPing(packet, nowMs, effects);
            case SESSION_AGES -> ages.onPacket(packet, effects);
            case TRANSFER -> {
                return leader.onTransfer(packet, effects);
            }
            default -> leader.onPacket(packet, effects);
        }
        return this;
    }

    private void onCommit(QuorumPacket commit, EnsembleEffects effects) {
        long zxid = commit.zxid();
        Proposal oldest = history.oldestOutstanding();
        if (oldest == null || oldest.zxid() != zxid) {
            throw new ProtocolViolation("COMMIT of " + Zxid.toHex(zxid) + " instead of "
                    + (oldest == null ? "none" : Zxid.toHex(oldest.zxid())));
        }
        history.commitOldest();
        observers.onCommitted(oldest, commit, effects);
        answerSyncs(effects);
    }

    private void answerSyncs(EnsembleEffects effects) {
        while (!earlySyncs.isEmpty() && earlySyncs.peek() <= history.committed()) {
            earlySyncs.remove();
            leader.onPacket(QuorumPacket.of(PacketType.SYNC, 0), effects);
        }
    }

    @Override
    public EnsembleRole onLogSynced(long nowMs, EnsembleEffects effects) {
        ackDurable(effects);
        commitEarly(effects);
        return this;
    }

    private void commitEarly(EnsembleEffects effects) {
        long onBothDisks = Math.min(leaderAcked, history.durable());
        while (history.oldestOutstanding() != null
                && history.oldestOutstanding().zxid() <= onBothDisks) {
            committedEarly = history.oldestOutstanding().zxid();
            onCommit(QuorumPacket.of(PacketType.COMMIT, committedEarly), effects);
        }
    }

    private void ackDurable(EnsembleEffects effects) {
        while (!toAck.isEmpty() && toAck.peek() <= history.durable()) {
            long zxid = toAck.remove();
            boolean last = toAck.isEmpty() || toAck.peek() > history.durable();
            if (last || !leader.isOurs()) {
                effects.send(link(), QuorumPacket.of(PacketType.ACK, zxid));
            }
        }
    }

    @Override
    public String toString() {
        return "FOLLOWING " + leaderSid() + " in epoch " + epoch();
    }
}
