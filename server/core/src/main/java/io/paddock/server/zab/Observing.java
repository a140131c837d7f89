package io.paddock.server.zab;

import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.ActivationPacket;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;

/**
 * Follows without a vote (specification, quorum protocol 14): is told what is committed, logs and applies it, acknowledges
 * nothing.
 */
public final class Observing implements InSync {

    private final History history;
    private final Configuration configuration;
    private final FollowedLeader leader;
    private final boolean logs;

    Observing(Self self, Master master, long link, long epoch, LeaderInfo info, long nowMs) {
        this.history = self.history();
        this.configuration = self.configuration();
        this.logs = self.observers().logs();
        this.leader = new FollowedLeader(self, master, link, epoch, info, nowMs);
    }

    @Override
    public FollowedLeader leader() {
        return leader;
    }

    @Override
    public EnsembleRole onPacket(long from, QuorumPacket packet, long nowMs, EnsembleEffects effects) {
        if (from != link()) {
            return this;
        }
        leader.silence().onHeard(nowMs);
        switch (packet.type()) {
            case INFORM -> onInform(packet, effects);
            case INFORM_AND_ACTIVATE -> {
                onInform(ActivationPacket.inform(packet), effects);
                return activated(packet, effects);
            }
            case PING -> leader.onPing(packet, nowMs, effects);
            case TRANSFER -> {
                return leader.onTransfer(packet, effects);
            }
            default -> leader.onPacket(packet, effects);
        }
        return this;
    }

    private void onInform(QuorumPacket packet, EnsembleEffects effects) {
        Proposal proposal = Proposal.received(packet, leader.begunEpoch());
        window().onReceived(proposal.bytes());
        if (!logs) {
            history.skipLog();
        }
        history.append(proposal, effects);
        configuration.onAppended(proposal, effects);
        if (history.oldestOutstanding().zxid() != packet.zxid()) {
            throw ProtocolViolation.unexpected(packet, "after transactions that are not committed");
        }
        history.commitOldest();
    }

    @Override
    public String toString() {
        return "OBSERVING " + leaderSid() + " in epoch " + epoch()
                + (master().leads() ? "" : " through " + master().sid());
    }
}
