package io.paddock.server.replica.recovery;

import io.paddock.common.Zxid;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.election.LeaderContact;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.history.EpochMargin;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.QuorumPacket;
import io.paddock.server.zab.wire.RecoveryCutoff;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the history from a {@code paddock recover} separate from the old history, and distributes it to the new voters (hazard H52). The
 * <em>survivor</em> is the server on which that command ran. This class does nothing in an ensemble that was never recovered.
 *
 * <ol>
 *   <li>No server has the recovery's epoch, or a later one, without the recovered history. So the usual order of epochs protects that history.
 *   <li>A recovered server names the epoch in its notifications. It connects to no older leader, and accepts no learner that claims older data.
 *   <li>A server with older data that learns of the epoch continues as a server without data. It writes no epoch until it has a snapshot.
 *   <li>Such servers cannot elect a leader. So the survivor offers its snapshot, in any role, until it accepts another epoch.
 *   <li>Only the survivor can be the first leader. So nothing is committed while the snapshot is on offer, and a voter that has lost its
 *       disk may fetch the snapshot safely.
 *   <li>A recovery replaces only the history that it {@linkplain RecoveryId#follows follows}. The servers of two unrelated recoveries
 *       ignore each other's votes and lists, whatever their epochs, until an operator decides (hazard H55).
 *   <li>If one of two unrelated recoveries has served and has a running member, the snapshot of the other recovery is neither offered nor
 *       fetched. A single server with a new disk could otherwise give the other recovery a quorum.
 *   <li>A server that has served since a recovery's {@linkplain RecoveryCutoff cutoff} refuses that recovery, unless the recovery has
 *       served too. The survivor neither offers its snapshot nor leads while it receives refusals.
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
final class RecoveryFence {

    /** A comment before the member list, which ZooKeeper and earlier releases skip. */
    private static final Pattern COMMENT = Pattern.compile(
            "#recovered ([0-9]{1,10})( offered)?\n(?:#stamp ([0-9]{1,18})\n)?(?:#cutoff .*\n)?(?:#guard .*\n)?");

    /** A comment after the member list, with the fingerprint of the recovery that the sender refuses. */
    private static final String REFUSAL = "\n#refused ";

    /** A notification that withdraws the sender's earlier votes and reports. */
    private static final Notification ABSTENTION =
            Notification.of(PeerState.OBSERVING, Vote.NONE, Long.MIN_VALUE, null);

    private final Self self;
    private final History history;
    private final RecoveryState state;
    private final Supplier<RecoveryCutoff> ownCutoff;
    private final Supplier<GuardReports.State> ownGuard;
    private final ServedRecoveries served = new ServedRecoveries();
    private final LongSupplier newestAppliedMs;

    /** The members whose last notification this server has refused. A refusal remains valid after this server loses its leader. */
    private final Map<Long, RecoveryId> refused = new TreeMap<>();

    /**
     * The result of screening a notification.
     *
     * @param notification the notification to pass to the election
     * @param recovery the recovery that the sender's data descends from
     * @param isOffer true if the sender offers the snapshot that this server needs
     * @param other null unless a recovery separates the sender's history from this server's, and neither history replaces the other
     * @param needsResponse true if the sender should be notified of this server's leader, and the election will not respond
     */
    record Received(
            Notification notification,
            RecoveryId recovery,
            boolean isOffer,
            OtherHistories.Server other,
            boolean needsResponse) {}

    RecoveryFence(
            Self self,
            RecoveryState state,
            Supplier<RecoveryCutoff> ownCutoff,
            Supplier<GuardReports.State> ownGuard,
            LongSupplier newestAppliedMs) {
        this.ownGuard = ownGuard;
        this.state = state;
        this.ownCutoff = ownCutoff;
        this.self = self;
        this.history = self.history();
        this.newestAppliedMs = newestAppliedMs;
    }

    /** {@code paddock recover} gives the survivor the epoch after the snapshot's. A server with a copy has the snapshot's own epoch. */
    boolean offersSnapshot() {
        long epoch = state.recoveredEpoch();
        return epoch > 0
                && history.acceptedEpoch() == epoch + 1
                && history.currentEpoch() == epoch + 1
                && history.end() == Zxid.of(epoch, 0)
                && !history.isBeingRewritten();
    }

    /** Whether this server has only a copy of the recovered snapshot, which the survivor may still offer. */
    boolean awaitsSurvivor() {
        return state.recoveredEpoch() > 0
                && history.currentEpoch() == state.recoveredEpoch()
                && self.quorums().voters().size() > 1;
    }

    private boolean mayOffer(long nowMs) {
        return offersSnapshot() && !served.conflictWith(state.id(), nowMs) && !isRefused(nowMs);
    }

    boolean isRefused(long nowMs) {
        return ownCutoff.get() != null && served.anyRefuses(nowMs);
    }

    boolean refuses(long sid) {
        return refused.containsKey(sid);
    }

    /** Returns a notification that can carry a refusal, and gets no response. */
    Notification abstention() {
        return withMembers(ABSTENTION, EnsembleText.write(self.configuration().current()));
    }

    /** True if this is a replacement server without data, and the version of its member list may come from a recovery. */
    private boolean hasOnlyTheList() {
        return history.acceptedEpoch() == 0
                && Zxid.epoch(self.configuration().current().version()) >= EpochMargin.above(0, 0);
    }

    Notification toSend(long to, Notification n, long nowMs) {
        if (state.isSuperseded() || hasOnlyTheList()) {
            // Send version 0. With its real version, the list would spread to old servers that know of no recovery.
            return self.configuration().changeable()
                    ? withMembers(
                            n, EnsembleText.write(self.configuration().current().withVersion(0)))
                    : n;
        } else if (state.recoveredEpoch() == 0 && refused.isEmpty()) {
            return n;
        }
        return withMembers(
                n,
                comment(nowMs)
                        + n.configuration()
                        + (refuses(to) ? REFUSAL + refused.get(to).fingerprint() : ""));
    }

    private String comment(long nowMs) {
        if (state.recoveredEpoch() == 0) {
            return "";
        }
        RecoveryCutoff cutoff = ownCutoff.get();
        return "#recovered " + state.recoveredEpoch() + (mayOffer(nowMs) ? " offered\n" : "\n") + "#stamp "
                + state.id().stamp() + "\n" + (cutoff == null ? "" : cutoff.toComment())
                + ownGuard.get().toComment();
    }

    private static Notification withMembers(Notification n, String members) {
        return Notification.of(n.state(), n.vote(), n.round(), members).with(n.contact());
    }

    Received receive(long from, Notification n, EnsembleRole role, long nowMs) {
        RecoveryId refusedBefore = refused.remove(from);
        String members = n.configuration();
        Matcher comment = COMMENT.matcher(members == null ? "" : members);
        RecoveryId theirs = RecoveryId.NONE;
        boolean isOffer = false;
        if (comment.lookingAt()) {
            members = members.substring(comment.end());
            long epoch = Long.parseLong(comment.group(1));
            theirs = new RecoveryId(epoch, comment.group(3) == null ? 0 : Long.parseLong(comment.group(3)));
            boolean hasHadLeader = role.serves() || theirs.equals(refusedBefore);
            if (theirs.follows(state.id()) && hasServedSince(RecoveryCutoff.find(comment.group()), hasHadLeader)) {
                return refuse(from, n, theirs);
            }
            boolean offers = comment.group(2) != null && !served.conflictWith(theirs, nowMs);
            if (epoch > Math.max(history.acceptedEpoch(), state.recoveredEpoch())
                    && !state.joined().excludes(theirs)
                    && mayBeReplacedBy(theirs, role)
                    && yieldsTo(from, offers, role.serves())
                    && !isForeign(members)) {
                state.onHeardOf(epoch);
            }
            isOffer = offers && epoch == state.recoveredEpoch() && state.isSuperseded();
        }
        boolean isRefusal =
                members != null && members.endsWith(REFUSAL + state.id().fingerprint());
        if (self.configuration().current().peer(from) != null) {
            served.onHeard(from, theirs, n.vote().peerEpoch(), isRefusal, nowMs);
        }
        boolean serves = n.contact() == LeaderContact.WORKS;
        if (isRefusal && !role.serves()) {
            return new Received(
                    ABSTENTION, theirs, false, new OtherHistories.Server(from, theirs.epoch(), serves, true), false);
        }
        // Only one of two leaders responds, or they would respond to each other forever.
        boolean isCall = n.state() == PeerState.LEADING
                && theirs.fingerprint() > state.id().fingerprint();
        long sharedEpoch = theirs.isSame(state.id()) ? n.vote().peerEpoch() : 0;
        long rivalEpoch = isRival(theirs, role) ? theirs.epoch() : epochOfRivalList(members, sharedEpoch);
        if (rivalEpoch > 0) {
            return new Received(
                    ABSTENTION,
                    theirs,
                    false,
                    new OtherHistories.Server(from, rivalEpoch, serves),
                    n.state() == PeerState.LOOKING || (isCall && !theirs.isSame(state.id())));
        }
        boolean isSecondEnsemble = serves
                && !state.isSuperseded()
                && (isOld(n.vote().peerEpoch()) || (theirs.epoch() > history.acceptedEpoch() && history.end() > 0));
        // The election ignores observers: it counts them neither as a leader's followers nor as rivals.
        boolean hasLeader = n.state() == PeerState.LEADING || n.state() == PeerState.FOLLOWING;
        PeerState seenAs =
                hasLeader && (isOld(n.vote().peerEpoch()) || needsNewList(n)) ? PeerState.OBSERVING : n.state();
        return new Received(
                new Notification(seenAs, n.vote(), n.round(), n.version(), members, n.contact()),
                theirs,
                isOffer,
                isSecondEnsemble ? new OtherHistories.Server(from, theirs.epoch(), true) : null,
                isSecondEnsemble && isCall);
    }

    /**
     * True if a recovery would lose writes beyond the loss that its operator has accepted. Servers that have lost their disks and started
     * an empty ensemble are behind the cutoff's zxid, so they do not count. Timestamps matter only if this server has had no leader since
     * it first learned of the recovery.
     */
    private boolean hasServedSince(RecoveryCutoff cutoff, boolean hasHadLeader) {
        return cutoff != null
                && !state.isSuperseded()
                && history.storedEnd() > cutoff.zxid()
                && (hasHadLeader || newestWriteMs() > cutoff.timeMs());
    }

    private long newestWriteMs() {
        long newestMs = newestAppliedMs.getAsLong();
        for (Proposal proposal : history.outstanding()) {
            newestMs = Math.max(newestMs, proposal.txn().header().timeMs());
        }
        return newestMs;
    }

    private Received refuse(long from, Notification n, RecoveryId theirs) {
        if (self.configuration().current().peer(from) != null) {
            refused.put(from, theirs);
        }
        return new Received(
                ABSTENTION,
                theirs,
                false,
                new OtherHistories.Server(from, theirs.epoch(), false, true),
                n.state() == PeerState.LOOKING);
    }

    /**
     * A server with a copy of the recovered snapshot may be replaced only while idle. If it is joining a leader, it may soon acknowledge
     * writes.
     */
    private boolean mayBeReplacedBy(RecoveryId theirs, EnsembleRole role) {
        boolean isIdle = state.isSuperseded() || (role instanceof Looking && history.atRest());
        return isIdle ? state.id().yieldsTo(theirs, history.acceptedEpoch()) : theirs.follows(state.id());
    }

    private boolean isRival(RecoveryId theirs, EnsembleRole role) {
        if (state.joined().excludes(theirs)) {
            return true;
        }
        RecoveryId own = state.id();
        return own.exists()
                && !own.isSame(theirs)
                && !own.follows(theirs)
                && !(state.isSuperseded() && mayBeReplacedBy(theirs, role));
    }

    /**
     * Returns the epoch of another recovery if the member list comes from that recovery; otherwise 0. A dynamic list spreads without the
     * data, and the higher version would win. A version at the start of an epoch comes either from a recovery, or from that epoch's leader
     * if its zoo.cfg had no version.
     *
     * @param sharedEpoch an epoch that this server's recovery has reached, according to the sender
     */
    private long epochOfRivalList(String members, long sharedEpoch) {
        long own = self.configuration().current().version();
        if (members == null
                || state.isSuperseded()
                || !state.id().exists()
                || Zxid.epoch(own) < state.id().epoch()) {
            return 0;
        }
        try {
            long version = EnsembleText.read(members).version();
            boolean isFromRecovery = Zxid.counter(version) == 0 && Zxid.epoch(version) > sharedEpoch;
            return version > own && isFromRecovery ? Zxid.epoch(version) : 0;
        } catch (MalformedRecord unreadable) {
            return 0; // The election reports the malformed list.
        }
    }

    /**
     * True if this server gives up its data for the sender's recovery. A serving server does so only if the recovery still offers its
     * snapshot, because any other recovery may be a stray data directory from another ensemble. An initialized, empty voter keeps its vote
     * if the others may need it.
     */
    private boolean yieldsTo(long from, boolean offers, boolean serves) {
        Ensemble members = self.configuration().current();
        if (members.peer(from) == null) {
            return false;
        }
        boolean isInitialized = history.end() == 0 && history.acceptedEpoch() == 0;
        return isInitialized ? offers && members.decidesWithout(self.sid()) : offers || !serves;
    }

    /**
     * True if the member list belongs to another ensemble. Most ensembles use the same server IDs, and a reused address can deliver
     * messages to the wrong ensemble. The two lists then have a different host for every ID.
     */
    private boolean isForeign(String members) {
        boolean differs = false;
        try {
            for (Peer theirs : EnsembleText.read(members).peers()) {
                Peer ours = self.configuration().current().peer(theirs.sid());
                if (ours != null && !ours.hasWildcard() && !theirs.hasWildcard()) {
                    if (ours.addresses()
                            .get(0)
                            .host()
                            .equalsIgnoreCase(theirs.addresses().get(0).host())) {
                        return false;
                    }
                    differs = true;
                }
            }
            return differs;
        } catch (MalformedRecord unreadable) {
            return true;
        }
    }

    boolean isOld(long epoch) {
        return state.recoveredEpoch() > 0 && epoch < state.recoveredEpoch();
    }

    /** True if this is a voter with old data that must adopt the sender's member list before it may receive the recovered data. */
    private boolean needsNewList(Notification n) {
        return state.isSuperseded()
                && history.acceptedEpoch() > 0
                && self.configuration().current().isVoter(self.sid())
                && n.configuration() != null
                && !isVoterOfSameList(n);
    }

    /** Servers with the recovered snapshot and their old list could form a second quorum in a later epoch. */
    boolean isVoterOfSameList(Notification n) {
        Ensemble ours = self.configuration().current();
        try {
            Ensemble theirs = EnsembleText.read(n.configuration());
            return ours.isVoter(self.sid())
                    && ours.voters().equals(theirs.voters())
                    && ours.groups().equals(theirs.groups())
                    && ours.weights().equals(theirs.weights());
        } catch (MalformedRecord unreadable) {
            return false;
        }
    }

    /**
     * Sends the snapshot if a learner's first packet requests it. The learner's responses are ignored, and the learner closes the
     * connection.
     */
    boolean trySendSnapshot(long link, QuorumPacket first, long nowMs, EnsembleEffects effects) {
        if (!mayOffer(nowMs) || first.type() != PacketType.OBSERVER_INFO || !isOld(Zxid.epoch(first.zxid()))) {
            return false;
        }
        LearnerInfo learner = LearnerInfo.read(first.data());
        if (learner.applied() != -1 || !self.quorums().isVoter(learner.sid())) {
            return false;
        }
        effects.send(
                link, QuorumPacket.of(PacketType.LEADER_INFO, history.end(), new LeaderInfo(true, null).toBytes()));
        effects.sendSnapshot(link, history.end());
        effects.send(
                link,
                QuorumPacket.of(
                        PacketType.NEW_LEADER,
                        history.end(),
                        self.guard().announcement(self.configuration().text())));
        effects.send(link, QuorumPacket.of(PacketType.UP_TO_DATE, -1));
        return true;
    }
}
