package io.paddock.server.replica;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.election.Candidacy;
import io.paddock.server.election.ElectionOutcome;
import io.paddock.server.election.FastElection;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.replica.failover.ElectionBackoff;
import io.paddock.server.replica.failover.FailoverPolicy;
import io.paddock.server.replica.failover.VoterProbe;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Following;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Joining;
import io.paddock.server.zab.LeaderTransfer;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.MasterSearch;
import io.paddock.server.zab.Observing;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.Followership;
import io.paddock.server.zab.leader.Promises;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.HistoryEnd;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.RecoveryCutoff;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * A peer's life in the ensemble: it looks for a leader, becomes it or follows it, until that fails, and looks again.
 *
 * <p>Between two roles the disk comes to rest: what is claimed in an election is what a crash would leave (hazards H8, H9).
 * {@link FailoverPolicy} may end a role early, and {@link ElectionBackoff} may delay the next election.
 *
 * <p>The public events concern only the role. The others reach this class through {@link Replica}, because they can commit
 * transactions or replace the tree.
 *
 * <p>Owned by the replica thread.
 */
public final class Participation {

    /** Told of each new role, within the step that brings it. */
    interface Transitions {
        void transition(EnsembleRole from, EnsembleRole to);

        /** It has the same role in the next epoch. */
        void goesOn(EnsembleRole role);
    }

    private final Self self;
    private final History history;
    /** Whether this server is no member of an ensemble. */
    private final boolean alone;

    private final FastElection election;
    private final PeerWorld world;
    private final Transitions transitions;
    private final FailoverPolicy failover;
    private final ElectionBackoff backoff;

    private final ForeignHistory foreignHistory;
    private final MasterSearch masters;
    private final RecoveryFence fence;
    private final OtherHistories otherHistories = new OtherHistories();
    private long nextCallMs = Long.MIN_VALUE;
    private final WithheldVote withheldVote;

    /** Connections whose first packet will tell whether they are for the role, or for the recovered snapshot. */
    private final Set<Long> unassignedLinks = new TreeSet<>();

    private EnsembleRole role = new Looking("start", false);
    private long nowMs;

    /** In which it leads or follows. */
    private long servedEpoch;
    /** Of the configuration, as the election knows it. */
    private int revision;

    private boolean lookingForLeader;

    /** @param random draws the pauses: give it a seed of its own */
    Participation(
            Self self,
            boolean alone,
            FastElection election,
            PeerWorld world,
            Transitions transitions,
            Random random,
            IntSupplier longestSessionMs,
            LongSupplier newestAppliedMs,
            long nowMs) {
        this.self = self;
        this.history = self.history();
        this.alone = alone;
        this.election = election;
        this.world = world;
        this.transitions = transitions;
        this.failover = new FailoverPolicy(self, election, new ProbePort(), longestSessionMs, nowMs);
        this.backoff = new ElectionBackoff(self, election, random, nowMs);
        this.masters = new MasterSearch(self);
        this.fence = new RecoveryFence(self, newestAppliedMs);
        election.trustLists(self.voterGuard()::isRecorded);
        election.requireFollowers(followers -> self.voterGuard().listThatDecidesWithout(followers) == null);
        this.withheldVote = new WithheldVote(self, election);
        this.nowMs = nowMs;

        ZabOptions zab = self.options();
        this.foreignHistory = new ForeignHistory(3L * zab.initLimitMs() + zab.syncLimitMs() + zab.tickMs());
        this.revision = self.configuration().changeable()
                ? self.configuration().revision() - 1
                : self.configuration().revision();
        election.suspend();
    }

    public Configuration configuration() {
        return self.configuration();
    }

    EnsembleRole role() {
        return role;
    }

    /** The time of the events that follow. Never goes back. */
    void at(long newNowMs) {
        nowMs = newNowMs;
    }

    /** To be called every few ms. */
    void onTick() {
        become(role.onTick(nowMs, world));
        applyFailoverPolicy();
        election.onTick(nowMs, this::send);
        settle();
        if (role instanceof Leading && history.recovery().exists() && nowMs >= nextCallMs) {
            nextCallMs = nowMs + OtherHistories.CALL_INTERVAL_MS;
            callAbsentMembers();
        }
    }

    private void callAbsentMembers() {
        List<Long> present = role.followership().learners().stream()
                .map(Followership.Standing::sid)
                .toList();
        for (Peer member : configuration().current().peers()) {
            if (member.sid() != self.sid() && !present.contains(member.sid())) {
                send(member.sid(), election.report());
            }
        }
    }

    /** Returns the members that were lately heard on the other side of a recovery. */
    public List<OtherHistories.Server> otherHistories() {
        return otherHistories.servers(nowMs);
    }

    private void applyFailoverPolicy() {
        boolean suspected = failover.suspectsLeader();
        Looking left = failover.onTick(role, nowMs);
        if (role instanceof InSync learner && suspected != failover.suspectsLeader()) {
            world.suspects(learner.master(), !suspected);
        }
        if (left == null) {
            return;
        } else if (role instanceof InSync learner) {
            world.unlink(learner.link(), "silence");
        } else {
            ((Joining) role).disconnect(left.why(), world);
        }
        become(left);
    }

    /** See {@link FailoverPolicy#releasesClients}. */
    boolean releasesClients() {
        return failover.releasesClients(role, nowMs);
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

    /** Whether other servers may fetch a recovered snapshot here. The quorum port must then be open in every role. */
    public boolean offersSnapshot() {
        return fence.offersSnapshot();
    }

    RecoveryCutoff cutoff() {
        return self.voterGuard().cutoff();
    }

    private void send(long to, Notification notification) {
        world.notify(to, fence.toSend(to, notification.with(failover.contact(role, nowMs)), nowMs));
    }

    public void onNotification(long from, Notification sent) {
        RecoveryFence.Received received = fence.receive(from, sent, role, nowMs);
        if (configuration().current().peer(from) != null) {
            otherHistories.onHeard(from, received.other(), nowMs);
        }
        if (received.needsResponse() && role.serves()) {
            send(from, election.report());
        } else if (received.needsResponse() && fence.refuses(from)) {
            send(from, fence.abstention());
        }
        if (role instanceof Establishing elected && fence.offersSnapshot() && fence.isRefused(nowMs)) {
            become(elected.resign("another server has served since paddock recover ran", world));
        }
        Notification notification = received.notification();
        leaveSupersededHistory();
        if (notification.state() == PeerState.LOOKING) {
            HistoryEnd vote = new HistoryEnd(
                    notification.vote().peerEpoch(), notification.vote().zxid());
            role.onLookingHeard(from, vote, election.absent(), nowMs);
            role.onVoteHeard(from, notification.vote().leader(), nowMs);
        }
        failover.onNotification(role, from, notification, nowMs);
        if (!tryAdopt(from, notification, received.recovery())) {
            election.onNotification(from, notification, nowMs, this::send);
            self.configuration().isInForceAs(election.configurationVersion());
        }
        settle();
        if (received.isOffer() && lookingForLeader && history.blank() && fence.isVoterOfSameList(notification)) {
            become(Looking.forAppointed(from, "fetching the recovered snapshot from server " + from));
            settle();
        }
    }

    private void leaveSupersededHistory() {
        if (!history.isSuperseded() || (history.blank() && !history.fresh())) {
            return;
        }
        String why = "the ensemble was recovered in epoch " + history.recoveredEpoch()
                + ", so this server needs its data. If the member lists differ, run paddock recover --join here";
        if (role instanceof Leading) {
            stepDown(why);
        } else if (role instanceof InSync learner) {
            world.unlink(learner.link(), why);
            become(new Looking(why, false));
        } else if (role instanceof Looking && history.atRest() && !history.hasUnapplied()) {
            history.forget();
            become(new Looking(why, true));
        }
    }

    /**
     * Who looks for a leader takes over later members that are in force elsewhere: it may be the only one who does not know them.
     * What was said to it goes by with that, as it has to begin anew.
     */
    private boolean tryAdopt(long from, Notification notification, RecoveryId recovery) {
        Configuration ours = self.configuration();
        String text = notification.configuration();
        if (!ours.changeable() || !(role instanceof Looking) || text == null || ours.isCurrent(text)) {
            return false;
        }
        Ensemble theirs;
        Ensemble proposed;
        try {
            theirs = EnsembleText.read(text);
            proposed = EnsembleText.proposed(text);
        } catch (MalformedRecord unreadable) {
            return false; // The election complains about it.
        }
        if (ours.current().peer(from) != null) {
            ours.learnHosts(theirs);
        }
        boolean others = !theirs.sameMembers(ours.current());
        boolean later = theirs.version() > ours.current().version();
        if (later && !isReadyForListOf(recovery)) {
            return true;
        }
        ours.activate(theirs, world);
        if (proposed != null && !ours.current().isVoter(self.sid()) && proposed.isVoter(self.sid())) {
            ours.propose(proposed, world); // Those who have it in their logs may need this server for a quorum.
        }
        return later && others;
    }

    /** A recovery's list outlasts a restart, so the loss of this server's vote must be on disk first. The sender repeats its notification. */
    private boolean isReadyForListOf(RecoveryId recovery) {
        boolean isNewServer = history.acceptedEpoch() == 0 && !history.isSuperseded();
        if (recovery.epoch() <= history.acceptedEpoch() || isNewServer) {
            return true;
        } else if (!history.atRest() || recovery.epoch() < history.recoveredEpoch()) {
            return false;
        } else if (history.joined().recovery().isSame(recovery)) {
            return true;
        }
        history.join(recovery, world);
        become(new Looking("joining the recovery in epoch " + recovery.epoch(), false));
        return false;
    }

    /** Whether the election port of that peer can be connected to, as far as is known. */
    public void onReachable(long sid, boolean reachable) {
        if (reachable) {
            failover.onConnected(sid, nowMs);
        }
        election.onReachable(sid, reachable, nowMs, this::send);
        settle();
    }

    public void onLinked(long link, long dialled) {
        if (dialled == EnsembleRole.INBOUND && fence.offersSnapshot()) {
            unassignedLinks.add(link);
        } else {
            step(current -> current.onLinked(link, dialled, nowMs, world));
        }
    }

    public void onDialFailed() {
        step(current -> current.onDialFailed(nowMs, world));
    }

    public void onUnlinked(long link, String why) {
        unassignedLinks.remove(link);
        step(current -> current.onUnlinked(link, why, nowMs, world));
    }

    void onPacket(long link, QuorumPacket packet) {
        step(current -> {
            try {
                if (!unassignedLinks.isEmpty()
                        && unassignedLinks.remove(link)
                        && !fence.trySendSnapshot(link, packet, nowMs, world)) {
                    return current.onLinked(link, EnsembleRole.INBOUND, nowMs, world)
                            .onPacket(link, packet, nowMs, world);
                }
                return current.onPacket(link, packet, nowMs, world);
            } catch (ProtocolViolation | MalformedRecord e) {
                world.unlink(link, e.getMessage());
                return current.onUnlinked(link, e.getMessage(), nowMs, world);
            }
        });
    }

    /** Every packet that had arrived on this link before {@link PeerWorld#catchUp} has been delivered. */
    public void onCaughtUp(long link) {
        step(current -> current.onCaughtUp(link, nowMs, world));
    }

    void onLogSynced(long zxid) {
        history.onLogSynced(zxid);
        failover.onLogSynced(nowMs);
        step(current -> current.onLogSynced(nowMs, world));
    }

    void onTruncated(long zxid) {
        history.onTruncated(zxid);
        step(current -> {
            try {
                return current.onTruncated(nowMs, world);
            } catch (ProtocolViolation | MalformedRecord e) {
                return current.onTruncateRefused(nowMs, world); // What came meanwhile cannot be used.
            }
        });
    }

    /** The log has no such transaction, and is as it was. */
    void onTruncateRefused() {
        history.onTruncateRefused();
        step(current -> current.onTruncateRefused(nowMs, world));
    }

    /** This server's own tree is on disk. For a received tree, call {@link Replica#onSnapshotSaved}. */
    public void onSnapshotSaved(long zxid) {
        history.onSnapshotSaved(zxid);
        settle();
    }

    public void onEpochsPersisted(long accepted, long current) {
        history.onEpochsPersisted(accepted, current);
        step(role -> role.onEpochsPersisted(nowMs, world));
    }

    /** The transfer of a snapshot over this link has made progress. */
    public void onPartMoved(long link) {
        step(current -> current.onPartMoved(link, nowMs));
    }

    /** The saving of a snapshot has made progress. */
    public void onDiskMoved() {
        step(current -> current.onDiskMoved(nowMs));
    }

    /** Moves this observer to that observer master. Returns false, and changes nothing, if it cannot observe there. */
    public boolean tryObserveThrough(long sid) {
        if (!(role instanceof Observing observing)) {
            return false;
        } else if (observing.master().sid() == sid) {
            return true;
        } else if (!masters.tryPrefer(sid, observing.leaderSid())) {
            return false;
        }
        String why = "an operator moved this server to observer master " + sid;
        world.unlink(observing.link(), why);
        step(current -> new Looking(why, false));
        return true;
    }

    /** Starts to pass the leadership to that server, or to {@link LeaderTransfer#ANY}. Returns null if this server is not the leader. */
    public LeaderTransfer transferLeadership(long successor) {
        return role instanceof Leading leading ? leading.transferTo(successor, nowMs, world) : null;
    }

    /** Whether this server leads an ensemble that has no other member, and none is proposed. */
    public boolean isSoleLeader() {
        return role instanceof Leading
                && configuration().current().peers().size() == 1
                && !configuration().changes();
    }

    /** Ends the leadership. The next election starts with a later event, once the disk is at rest. */
    void stepDown(String why) {
        become(((Leading) role).stepDown(why, world));
    }

    void continueTransfer() {
        step(leading -> ((Leading) leading).continueTransfer(nowMs, world));
    }

    private void step(Function<EnsembleRole, EnsembleRole> event) {
        become(event.apply(role));
        settle();
    }

    private void settle() {
        if (role.serves() && epochOf(role) != servedEpoch) {
            servedEpoch = epochOf(role);
            election.onEstablished(servedEpoch);
            transitions.goesOn(role); // A leader numbers what clients have asked for meanwhile.
        }
        forgetLostProposal();
        ElectionOutcome outcome = election.takeOutcome();
        if (revision != self.configuration().revision()) {
            revision = self.configuration().revision();
            if (role.serves()) {
                self.voterGuard().onServing(world);
            }
            election.configure(
                    self.configuration().current(), self.configuration().lastSeen(), self.quorums());
            if (lookingForLeader && outcome == null) { // It begins anew, below.
                lookingForLeader = false;
                election.suspend();
            }
        }
        if (outcome instanceof ElectionOutcome.BeginsAnew anew) {
            String without = anew.unheard().isEmpty() ? "" : ", and " + anew.unheard() + " do not respond";
            history.begin(world);
            become(new Looking("starting a new ensemble: no other voter has data either" + without, false));
        } else if (outcome != null && needsLog()) {
            become(new Looking("this server becomes a voter and writes a snapshot first", false));
        } else if (outcome != null && hasElectedOldHistory()) {
            become(new Looking("the elected server has a history from before the recovery", true));
        } else if (outcome instanceof ElectionOutcome.Elected elected) {
            lookingForLeader = false;
            onElected(elected.leader(), elected.byOracle());
        }
        if (withheldVote.isDue(lookingForLeader, nowMs)) {
            withheldVote.disclose();
            become(new Looking(
                    "no quorum has complete data, so this server votes with what is left of its log", false));
        }
        leaveSupersededHistory();
        if (role instanceof Looking && alone) {
            become(Leading.alone(self, nowMs));
        } else if (role instanceof Looking && needsLog()) {
            if (!history.hasUnapplied()) {
                history.resumeLog(world);
            }
        } else if (role instanceof Looking looking
                && !lookingForLeader
                && !backoff.isActive(nowMs)
                && history.atRest()) {
            lookingForLeader = true;
            if (looking.appointed() == Looking.NOBODY) {
                election.start(candidacy(), nowMs, this::send);
            } else {
                election.appoint(looking.appointed(), candidacy());
            }
            settle(); // It may be over already.
        }
    }

    /**
     * Members that were proposed and are not in the log need not agree to who leads. Who has a vote only among them remembers that: the
     * others may need it.
     */
    private void forgetLostProposal() {
        if (role instanceof Looking && !lookingForLeader && history.atRest() && kind() == Candidacy.Kind.VOTER) {
            self.configuration().onLogEnds(history.end(), world);
        }
    }

    /** An observer without a log has become a participant: all of its history has to be on disk before it says a word (hazard H15). */
    private boolean needsLog() {
        return history.skipsLog() && self.voter();
    }

    /** An observer takes any vote. Its first packet would tell that leader the recovered epoch (hazard H52). */
    private boolean hasElectedOldHistory() {
        return !history.isSuperseded() && fence.isOld(election.vote().peerEpoch());
    }

    private void onElected(long leader, boolean byOracle) {
        judgeWhoseDataTheseAre(leader);
        if (leader == self.sid() && fence.awaitsSurvivor()) {
            become(new Looking(
                    "the server on which paddock recover finished must lead first. Start it, or repeat the recovery",
                    true));
        } else if (leader == self.sid() && fence.isRefused(nowMs)) {
            become(new Looking("another server has served since paddock recover ran", true));
        } else if (leader == self.sid()) {
            Establishing establishing = new Establishing(self, byOracle, new ElectionView(), nowMs);
            become(establishing);
            become(establishing.begin(nowMs, world));
        } else {
            become(new Discovering(
                    self,
                    masters.next(leader, nowMs),
                    election.vote().peerEpoch(),
                    backoff.hasFailedOften(),
                    nowMs,
                    world));
        }
    }

    private final class ElectionView implements Promises.Election {
        @Override
        public boolean mayStartWithout(long voter, long atMs) {
            return election.mayStartWithout(voter, new Vote(self.sid(), history.end(), history.currentEpoch()), atMs);
        }

        @Override
        public boolean hasReportedNoData(long voter) {
            return election.hasReportedNoData(voter);
        }
    }

    private void judgeWhoseDataTheseAre(long leader) {
        long epoch = election.vote().peerEpoch();
        if (kind() == Candidacy.Kind.VOTER) {
            foreignHistory.onFound(election.leadersRound(), epoch, history.currentEpoch(), nowMs);
            if (foreignHistory.isCertain(nowMs)) {
                world.foreignHistory(leader, epoch, history.currentEpoch());
            }
        }
    }

    private Candidacy candidacy() {
        Candidacy.Kind kind = kind();
        boolean fresh = history.fresh() && kind == Candidacy.Kind.VOTER;
        return fresh
                ? Candidacy.FRESH
                : new Candidacy(kind, history.end(), history.currentEpoch(), backoff.wasElectedInVain());
    }

    private Candidacy.Kind kind() {
        if (alone) {
            return Candidacy.Kind.ALONE;
        } else if (self.configuration().current().isVoter(self.sid())) {
            return Candidacy.Kind.VOTER;
        } else if (self.quorums().isVoter(self.sid())) {
            return Candidacy.Kind.SUPPORTER; // Without them there may be no quorum of the proposed members.
        }
        return self.voter() ? Candidacy.Kind.STRANGER : Candidacy.Kind.OBSERVER;
    }

    private void become(EnsembleRole next) {
        if (next == role) {
            return;
        }
        EnsembleRole last = role;
        role = next;
        if (last instanceof Following following) {
            following.observers().close(world);
        }
        backoff.onTransition(last, next, nowMs);
        failover.onTransition(last, next, nowMs);
        if (next instanceof Looking looking) {
            lookingForLeader = false;
            election.suspend();
            if (looking.silent() != Looking.NOBODY) {
                election.onReachable(looking.silent(), false, nowMs, this::send); // Its vote is not waited for.
            }
        } else if (next.serves()) {
            self.voterGuard().onServing(world);
            servedEpoch = epochOf(next);
            election.onEstablished(servedEpoch);
            if (next instanceof Following) {
                election.onFollowing();
            }
        }
        if (next instanceof Looking looking && !looking.failed()) {
            masters.beginAnew();
        }
        transitions.transition(last, next);
    }

    static long epochOf(EnsembleRole serving) {
        if (serving instanceof Leading leading) {
            return leading.epoch();
        }
        return ((InSync) serving).epoch();
    }
}
