package io.paddock.server.zab;

import io.paddock.common.Zxid;
import io.paddock.server.space.Capacity;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.Learners;
import io.paddock.server.zab.leader.ReportConfirmation;
import io.paddock.server.zab.leader.SessionReports;
import io.paddock.server.zab.learner.ActiveSessions;
import io.paddock.server.zab.learner.LearnerEpochRollover;
import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.peer.ClientSide;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.LinkWindow;
import io.paddock.server.zab.wire.CapacityPacket;
import io.paddock.server.zab.wire.GraceState;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;

/**
 * The state that a synchronized follower or observer keeps about its leader. It tracks the leader timeout, reports active sessions to the
 * leader, and passes on the leader's responses for clients. An observer may reach the leader only indirectly, through an
 * {@link ObserverMaster}. The {@link Master} is the server that this server is connected to.
 *
 * <p>Each response to a PING reports the active sessions. A Paddock leader confirms these reports in later PINGs, as long as it has a
 * quorum ({@link SessionReports}).
 *
 * <p>Owned by the replica thread.
 */
final class FollowedLeader {

    private final Self self;
    private final History history;
    private final Master master;
    private final long connectionId;
    private long epoch;
    /** The rollover to the next epoch; null unless a rollover is in progress. */
    private LearnerEpochRollover rollover;
    /** The LEADERINFO of a second rollover that arrived before the first one was on disk; otherwise null. */
    private QuorumPacket nextLeaderInfo;

    private final LeaderInfo info;
    private final LeaderSilence leaderTimeout;
    private final LinkWindow window;
    private final ActiveSessions activeSessions = new ActiveSessions();
    private final SessionReports reports = new SessionReports();
    private ReportConfirmation confirmation = ReportConfirmation.NONE;
    /**
     * True if a report has waited too long for its confirmation. Updated only on a PING, so that a pause of this server does not count as a
     * delay.
     */
    private boolean reportsOverdue;

    /** When the first PING since the last confirmation arrived; {@link Long#MAX_VALUE} if none has. */
    private long unconfirmedSinceMs = Long.MAX_VALUE;
    /**
     * True if PINGs still arrive, but no longer carry confirmations. Updated on each PING. It differs from {@link #reportsOverdue}, because
     * on a slow network, confirmations are overdue but keep arriving.
     */
    private boolean confirmationsStopped;

    private boolean grantsGrace;

    private ClientSide clients = ClientSide.NOBODY;
    /** The leader's last proposed zxid, as of its last PING. */
    private long lastZxid;

    /** The ensemble's storage capacity; null until the leader announces it. */
    private Capacity capacity;

    /** This server's storage capacity, as last reported to the leader; null before the first report. */
    private Capacity reported;

    FollowedLeader(Self self, Master master, long connectionId, long epoch, LeaderInfo info, long nowMs) {
        this.self = self;
        this.history = self.history();
        this.master = master;
        this.connectionId = connectionId;
        this.epoch = epoch;
        this.info = info;
        this.window = new LinkWindow(self.options());
        this.leaderTimeout = new LeaderSilence(self, master, connectionId, info, nowMs);
    }

    Master master() {
        return master;
    }

    long link() {
        return connectionId;
    }

    boolean isOurs() {
        return info.ours();
    }

    LeaderInfo info() {
        return info;
    }

    boolean areReportsOverdue() {
        return reportsOverdue;
    }

    /** True if the master has timed out, has lost its own quorum or leader, or does not receive this server's packets. */
    boolean isCutOff() {
        return confirmationsStopped || leaderTimeout.cutOffMs() > 0;
    }

    Capacity capacity() {
        return capacity;
    }

    ReportConfirmation confirmation() {
        return confirmation;
    }

    boolean grantsGrace() {
        return grantsGrace;
    }

    long epoch() {
        return epoch;
    }

    /** Returns the epoch of the leader's new proposals. This server may still be writing that epoch to disk. */
    long begunEpoch() {
        return rollover != null && rollover.isSaid() ? rollover.epoch() : epoch;
    }

    ClientSide clients() {
        return clients;
    }

    LeaderSilence silence() {
        return leaderTimeout;
    }

    LinkWindow window() {
        return window;
    }

    ActiveSessions heard() {
        return activeSessions;
    }

    void tell(ClientSide newClients) {
        clients = newClients;
    }

    /**
     * Returns the next role, or null if this server keeps its role. This server disconnects if its disk falls too far behind. It has no
     * other way to limit its backlog, because the leader does not wait for a server that the quorum does not need.
     */
    Looking onTick(long nowMs, EnsembleEffects effects) {
        if (history.lag().isTooLong()) {
            String reason = history.lag().toString();
            effects.unlink(connectionId, reason);
            return new Looking(reason, true);
        }
        reportCapacity(effects);
        return leaderTimeout.onTick(nowMs, effects);
    }

    private void onCapacity(QuorumPacket packet, EnsembleEffects effects) {
        capacity = CapacityPacket.read(packet);
        // The window is the number of bytes that this server's disk can still accept. The leader may know only an
        // outdated value from before the synchronization.
        if (self.capacity().get().hasWindow()) {
            reportCapacity(effects);
        }
    }

    private void reportCapacity(EnsembleEffects effects) {
        if (capacity != null && !self.capacity().get().equals(reported)) {
            reported = self.capacity().get();
            effects.send(connectionId, CapacityPacket.of(reported));
        }
    }

    void onPing(QuorumPacket ping, long nowMs, EnsembleEffects effects) {
        lastZxid = ping.zxid();
        effects.send(connectionId, activeSessions.answer(lastZxid));
        if (info.leadership() != null) {
            confirmation = confirmation.orLater(reports.onConfirmation(ping.data()));
            unconfirmedSinceMs = ping.data() == null ? Math.min(unconfirmedSinceMs, nowMs) : Long.MAX_VALUE;
            confirmationsStopped = nowMs - self.options().confirmationTimeoutMs() >= unconfirmedSinceMs;
            reportsOverdue = reports.hasUnconfirmedBefore(nowMs - self.options().silenceMs());
            // A report that omits some active sessions gets no time, so its confirmation proves nothing.
            reports.onSent(activeSessions.isEmpty() ? nowMs : SessionReports.NEVER);
        }
    }

    /** Handles the packets that are the same for followers and observers. */
    void onPacket(QuorumPacket packet, EnsembleEffects effects) {
        switch (packet.type()) {
            case SYNC, REVALIDATE, REQUEST, PROBE -> clients.onAnswered(packet);
            case CAPACITY -> onCapacity(packet, effects);
            case GRACE -> onGrace(GraceState.read(packet));
            case LEADER_INFO, NEW_LEADER, UP_TO_DATE -> onNextEpoch(packet, effects);
            case DIFF, TRUNC, SNAP -> throw ProtocolViolation.unexpected(packet, "for a server in sync");
            default -> {} // Specification, quorum protocol 7.2: unknown packets are ignored.
        }
    }

    private void onGrace(GraceState state) {
        grantsGrace = state == GraceState.GRANTED;
        if (state == GraceState.RELEASED) {
            history.gracePromise().release();
        } else {
            history.gracePromise().bind();
        }
    }

    private void onNextEpoch(QuorumPacket packet, EnsembleEffects effects) {
        long announcedEpoch = Zxid.epoch(packet.zxid());
        boolean isNext = announcedEpoch > epoch && announcedEpoch - epoch <= Learners.EPOCH_LEAP_MAX;
        if (!master.leads() && packet.type() == PacketType.NEW_LEADER && isNext) {
            // An observer master announces an epoch that has already begun. That epoch includes all transactions
            // received so far, so no promise is needed.
            epoch = announcedEpoch;
            history.persistEpochs(Math.max(epoch, history.acceptedEpoch()), epoch, effects);
        } else if (rollover == null && master.leads() && isOurs() && packet.type() == PacketType.LEADER_INFO) {
            rollover = new LearnerEpochRollover(history, connectionId, packet, effects);
        } else if (rollover == null) {
            throw ProtocolViolation.unexpected(packet, "for a server in sync");
        } else if (rollover.isSaid() && nextLeaderInfo == null) {
            LearnerEpochRollover.checkOffer(packet, rollover.epoch());
            nextLeaderInfo = packet;
        } else {
            rollover.onPacket(packet, effects);
            tryFinishRollover(effects);
        }
    }

    void onEpochsPersisted(EnsembleEffects effects) {
        if (rollover != null) {
            rollover.onEpochsPersisted(effects);
            tryFinishRollover(effects);
        }
    }

    private void tryFinishRollover(EnsembleEffects effects) {
        if (rollover.hasBegun()) {
            epoch = rollover.epoch();
            rollover = nextLeaderInfo == null
                    ? null
                    : new LearnerEpochRollover(history, connectionId, nextLeaderInfo, effects);
            nextLeaderInfo = null;
        }
    }

    /** Activates the last proposed member list. Returns the next role, or null if this server keeps its role. */
    Looking onActivated(long appointed, boolean asVoter, EnsembleEffects effects) {
        return Activation.carryOut(
                self.configuration().lastSeen(), appointed, self, asVoter, master.leader(), connectionId, effects);
    }

    Looking onTransfer(QuorumPacket packet, EnsembleEffects effects) {
        return LeaderTransfer.onReceived(packet, self, master, connectionId, effects);
    }

    /** Returns the number of the leader's transactions that this server has not committed yet. */
    long behind() {
        return Zxid.distance(history.committed(), Math.max(lastZxid, history.end()));
    }
}
