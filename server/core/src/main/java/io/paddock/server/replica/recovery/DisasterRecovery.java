package io.paddock.server.replica.recovery;

import io.paddock.common.Zxid;
import io.paddock.server.election.ElectionEffects;
import io.paddock.server.election.FastElection;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.replica.context.RecoveryMark;
import io.paddock.server.tree.Tree;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.HistoryGuard;
import io.paddock.server.zab.history.HistoryReport;
import io.paddock.server.zab.history.JoinedRecovery;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.Followership;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.HistoryEnd;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.RecordedVoters;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Applies the rules that a server must follow after {@code paddock recover}. That command starts a new history, called a <em>recovery</em>,
 * from the data of one server, the <em>survivor</em>. The survivor offers its snapshot to the other voters. {@link RecoveryFence} separates
 * the new history from the old one, and {@link VoterGuard} makes changes of the member list safe until the recovery ends.
 *
 * <p>This class is the server's {@link HistoryGuard}, and it also inspects each new tree, notification and inbound connection before the
 * role does. Every server has an instance, because a server that was never recovered may learn of a recovery at any time.
 *
 * <p>Owned by the replica thread.
 */
public final class DisasterRecovery implements HistoryGuard {

    private static final String REFUSED = "another server has served since paddock recover ran";
    private static final String RECOVERED_WITHOUT = "the ensemble was recovered without this server";

    /**
     * A notification that {@link RecoveryFence} has filtered.
     *
     * @param notification the notification to pass to the election
     * @param origin the recovery that the sender's data descends from
     * @param isOffer true if the sender offers the snapshot that this server needs
     */
    public record Screened(Notification notification, RecoveryId origin, boolean isOffer) {}

    private final Self self;
    private final History history;
    private final FastElection election;
    private final RecoveryState state;
    private final VoterGuard voters;
    private final RecoveryFence fence;
    private final OtherHistories otherHistories = new OtherHistories();
    private final GuardReports guards = new GuardReports();
    private long nextNotificationMs = Long.MIN_VALUE;

    /**
     * Inbound connections that the role has not seen yet. The first packet of each shows whether it is meant for the role, or requests the
     * recovered snapshot.
     */
    private final Set<Long> pendingConnections = new TreeSet<>();

    public DisasterRecovery(Self unguarded, FastElection election, LongSupplier newestAppliedMs) {
        this.self = unguarded.with(this);
        this.history = self.history();
        this.election = election;
        this.state = new RecoveryState(history);
        this.voters = new VoterGuard(history, self.configuration(), state, guards);
        this.fence = new RecoveryFence(self, state, voters::cutoff, voters::report, newestAppliedMs);
        election.trustLists(voters::isRecorded);
        election.requireFollowers(this::mayEstablish);
    }

    // The disk and the tree.

    /** Loads the records that were read from the data directory. Call before the replica's first step. */
    public void load(RecordedVoters recorded, JoinedRecovery joined) {
        voters.load(recorded);
        state.load(joined);
    }

    public void onNewTree(Tree tree) {
        state.onNewTree(RecoveryMark.recovery(tree));
    }

    /**
     * Called with a snapshot that an operator restores, before it is written. The snapshot's {@link RecoveryMark} may name another
     * recovery. That must neither end nor reactivate the {@link VoterGuard}.
     */
    public void onRestoredTree(Tree snapshot, EnsembleEffects effects) {
        RecordedVoters before = voters.recorded();
        onNewTree(snapshot);
        voters.carryOver(before, effects);
    }

    /** If a restored snapshot is older than the last recovery, marks the snapshot as a new recovery that replaces the last one. */
    public void prepareRestore(Tree snapshot, long epoch, long wallMs) {
        if (RecoveryMark.recoveredEpoch(snapshot) < state.recoveredEpoch()) {
            RecoveryMark.markRecovered(snapshot, state.id().next(history.currentEpoch(), epoch, wallMs));
        }
    }

    // Reports for operators.

    public RecoveryState state() {
        return state;
    }

    public HistoryReport historyReport() {
        long highest = Math.max(history.acceptedEpoch(), state.recoveredEpoch());
        return new HistoryReport(
                new HistoryEnd(history.currentEpoch(), history.storedEnd()),
                highest,
                state.recoveredEpoch(),
                state.isSuperseded() ? 0 : state.id().stamp(),
                state.isSuperseded() ? null : voters.cutoff(),
                state.isSuperseded() ? null : voters.progress());
    }

    /** Whether this server has recorded the end of its recovery. */
    public boolean hasEnded() {
        return voters.report() == GuardReports.State.ENDED;
    }

    /** Returns the members whose history differs from this server's history because of a recovery. See {@link OtherHistories}. */
    public List<OtherHistories.Server> otherHistories(long nowMs) {
        return otherHistories.servers(nowMs);
    }

    /** Returns an earlier member list that keeps this server from leading alone, or null. This server needs followers from that list. */
    public Ensemble awaitedVoters() {
        return voters.listThatDecidesWithout(sid -> sid == self.sid());
    }

    // The election port.

    public void onTick(EnsembleRole role, long nowMs, ElectionEffects port, EnsembleEffects effects) {
        if (!state.id().exists()) {
            return;
        }
        boolean hadEnded = hasEnded();
        voters.adoptReportedEnd(effects);
        if (role instanceof Leading leading) {
            voters.endIfUsualVotersServe(leading, self.sid(), effects);
            if (hasEnded() && !hadEnded) {
                notifyMembersExcept(List.of(), port);
            }
        }
        if (role.serves() && nowMs >= nextNotificationMs) {
            nextNotificationMs = nowMs + OtherHistories.NOTIFY_INTERVAL_MS;
            if (!(role instanceof InSync learner)) {
                notifyAbsentMembers(role, port);
            } else if (voters.report() == GuardReports.State.ACTIVE) {
                // Notifications can be lost. The leader needs this server's member list, and responds if the recovery
                // has ended.
                port.notify(learner.leaderSid(), election.report());
            }
        }
    }

    /** Returns the time until {@link #onTick} sends its next notifications. */
    public long idleMs(long nowMs) {
        return state.id().exists() ? nextNotificationMs - nowMs : Long.MAX_VALUE;
    }

    private void notifyAbsentMembers(EnsembleRole role, ElectionEffects port) {
        notifyMembersExcept(
                role.followership().learners().stream()
                        .map(Followership.Standing::sid)
                        .toList(),
                port);
    }

    private void notifyMembersExcept(List<Long> present, ElectionEffects port) {
        for (Peer member : self.configuration().current().peers()) {
            if (member.sid() != self.sid() && !present.contains(member.sid())) {
                port.notify(member.sid(), election.report());
            }
        }
    }

    public Notification toSend(long to, Notification notification, long nowMs) {
        return fence.toSend(to, notification, nowMs);
    }

    /** Records the sender's recovery, filters the notification for the election, and responds if the election will not. */
    public Screened screen(long from, Notification sent, EnsembleRole role, long nowMs, ElectionEffects port) {
        RecoveryFence.Received received = fence.receive(from, sent, role, nowMs);
        if (self.configuration().current().peer(from) != null) {
            otherHistories.onNotification(from, received.other(), nowMs);
            if (state.recoveredEpoch() > 0 || received.recovery().exists()) {
                guards.onNotification(from, received.recovery(), sent.configuration());
            }
        }
        boolean hasMissedTheEnd = role instanceof Leading
                && hasEnded()
                && sent.state() != PeerState.LEADING
                && guards.isActiveOn(from, state.id());
        if ((received.needsResponse() && role.serves()) || hasMissedTheEnd) {
            port.notify(from, election.report());
        } else if (received.needsResponse() && fence.refuses(from)) {
            port.notify(from, fence.abstention());
        }
        return new Screened(received.notification(), received.recovery(), received.isOffer());
    }

    /**
     * Returns the next role. If this server is the survivor and is not yet an established leader, it resigns when a member refuses the
     * recovery.
     */
    public EnsembleRole resignIfRefused(EnsembleRole role, long nowMs, EnsembleEffects effects) {
        return role instanceof Establishing elected && fence.offersSnapshot() && fence.isRefused(nowMs)
                ? elected.resign(REFUSED, effects)
                : role;
    }

    public boolean acceptsOffer(Screened screened) {
        return screened.isOffer() && history.blank() && fence.isVoterOfSameList(screened.notification());
    }

    /**
     * Returns true if this server may adopt the sender's member list now. The adopted list of a recovery survives a restart. So this server
     * must first record on disk that it no longer votes with its old data. Until then the method returns false, and the sender repeats its
     * notification later.
     */
    public boolean prepareForList(Screened screened, Consumer<String> lookAgain, EnsembleEffects effects) {
        RecoveryId recovery = screened.origin();
        boolean isNewServer = history.acceptedEpoch() == 0 && !state.isSuperseded();
        if (recovery.epoch() <= history.acceptedEpoch() || isNewServer) {
            return true;
        } else if (!history.atRest() || recovery.epoch() < state.recoveredEpoch()) {
            return false;
        } else if (state.joined().recovery().isSame(recovery)) {
            return true;
        }
        state.join(recovery, effects);
        lookAgain.accept("joining the recovery in epoch " + recovery.epoch());
        return false;
    }

    // The quorum port.

    public boolean offersSnapshot() {
        return fence.offersSnapshot();
    }

    /** Returns true if the role must not see this inbound connection before its first packet. */
    public boolean tryHold(long connectionId) {
        if (!fence.offersSnapshot()) {
            return false;
        }
        pendingConnections.add(connectionId);
        return true;
    }

    /**
     * Returns true if {@link #tryHold} has kept this connection from the role, and the role must now get it. If the connection requests the
     * recovered snapshot instead, sends the snapshot and returns false.
     */
    public boolean tryRelease(long connectionId, QuorumPacket packet, long nowMs, EnsembleEffects effects) {
        return !pendingConnections.isEmpty()
                && pendingConnections.remove(connectionId)
                && !fence.trySendSnapshot(connectionId, packet, nowMs, effects);
    }

    public void onUnlinked(long connectionId) {
        pendingConnections.remove(connectionId);
    }

    // Which history continues.

    @Override
    public boolean isSuperseded() {
        return state.isSuperseded();
    }

    @Override
    public int fingerprint() {
        return state.id().fingerprint();
    }

    @Override
    public String objectionToOwnData() {
        if (!isSuperseded() || (history.blank() && !history.fresh())) {
            return null;
        }
        return "the ensemble was recovered in epoch " + state.recoveredEpoch()
                + ", so this server's own data does not count";
    }

    /**
     * Rejects a leader with the old history. An observer would otherwise accept any winner, and its first packet would pass the recovered
     * epoch to that leader (hazard H52).
     */
    @Override
    public String objectionToWinner(long epoch) {
        return !isSuperseded() && fence.isOld(epoch)
                ? "the elected server has a history from before the recovery"
                : null;
    }

    @Override
    public String objectionToLeading(long nowMs) {
        if (isSuperseded()) {
            // A server that is a quorum alone wins its election before it has discarded its old data.
            return RECOVERED_WITHOUT;
        } else if (fence.awaitsSurvivor()) {
            return "the server on which paddock recover finished must lead first. Start it, or repeat the recovery";
        }
        return fence.isRefused(nowMs) ? REFUSED : null;
    }

    @Override
    public String objectionToJoining() {
        return isSuperseded() && !history.blank() ? RECOVERED_WITHOUT : null;
    }

    /**
     * Rejects a master with another history. The election already ignores such servers, but an observer connects to an observer master
     * without an election.
     */
    @Override
    public String objectionToMaster(String master, QuorumPacket leaderInfo) {
        if (Zxid.epoch(leaderInfo.zxid()) < state.recoveredEpoch()) {
            return master + " has a history from before the recovery";
        }
        int masterFingerprint = LeaderInfo.read(leaderInfo.data()).recovery();
        if (state.id().exists() && masterFingerprint != 0 && masterFingerprint != fingerprint() && !isSuperseded()) {
            return master
                    + " has the data of another recovery. To take that data, stop this server and run paddock recover --join";
        }
        return null;
    }

    @Override
    public String objectionToLearner(LearnerInfo learner, long acceptedEpoch) {
        if (acceptedEpoch > 0 && acceptedEpoch < state.recoveredEpoch() && learner.applied() != -1) {
            return "server " + learner.sid() + " has data from before the recovery in epoch " + state.recoveredEpoch()
                    + ". If it runs ZooKeeper, switch it to Paddock or empty its data directory";
        }
        return null;
    }

    // Which voters a new leader needs.

    @Override
    public boolean mayEstablish(LongPredicate servers) {
        return voters.listThatDecidesWithout(servers) == null;
    }

    @Override
    public void onLeading(EnsembleEffects effects) {
        voters.onLeading(effects);
    }

    @Override
    public byte[] announcement(byte[] members) {
        return voters.announcement(members);
    }

    @Override
    public void onAnnounced(byte[] data, EnsembleEffects effects) {
        voters.onAnnounced(data, effects);
    }

    @Override
    public void onServing(EnsembleEffects effects) {
        voters.onServing(effects);
    }
}
