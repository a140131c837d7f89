package io.paddock.server.zab.leader;

import io.paddock.common.Zxid;
import io.paddock.common.wire.WireInput;
import io.paddock.server.ensemble.Quorums;
import io.paddock.server.space.Capacity;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.history.SyncPlan;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.LinkWindow;
import io.paddock.server.zab.peer.MissingTxnRange;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.CapacityPacket;
import io.paddock.server.zab.wire.ForwardedRequest;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.Leadership;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * The learners of a leader or an observer master, and what is the same for each of them from its first packet to the end of its synchronization.
 * Owned by the replica thread.
 */
public final class Learners {

    /** An epoch has 32 bits on the wire, and -1 is taken. */
    private static final long EPOCH_MAX = 0x7fff_ffffL;

    /**
     * Nobody who belongs to us is ahead by so many epochs. Each needs an election that failed after a quorum had come. An
     * epoch that was promised once is never taken back: one wrong packet must not use up all that are left.
     */
    public static final long EPOCH_LEAP_MAX = 1L << 20;

    private final Self self;
    private final TreeMap<Long, Learner> byLink = new TreeMap<>();
    private final LongPredicate isForwardedTo =
            sid -> follows(sid, learner -> learner.phase().compareTo(Learner.Phase.SYNCHRONIZING) >= 0);

    /** The last of the {@link LeaderAcks}; 0 without one. */
    private long leaderAcked;

    /** Null if the leader writes no session markers. */
    private Leadership leadership;

    /** The last learner that began to serve and gets confirmations, or null. */
    private Learner joined;

    private long joinedMs;

    private final EnsembleCapacity capacity;

    public Learners(Self self) {
        this.self = self;
        this.capacity = new EnsembleCapacity(self, this);
    }

    public EnsembleCapacity capacity() {
        return capacity;
    }

    /** Sends the ensemble's capacity to the learners that do not have it yet. */
    public void announceCapacity(Capacity ofEnsemble, EnsembleEffects effects) {
        for (Learner learner : byLink.values()) {
            if (learner.tryAnnounce(ofEnsemble)) {
                effects.send(learner.link(), CapacityPacket.of(ofEnsemble));
            }
        }
    }

    /** Whether {@link #announceCapacity} would send anything. A learner can begin to serve after a tick's announcement. */
    public boolean awaitAnnouncement(Capacity ofEnsemble) {
        return byLink.values().stream().anyMatch(learner -> learner.awaitsAnnouncement(ofEnsemble));
    }

    /** Sets what LEADERINFO says. It may be null. */
    public void announce(Leadership ofLeader) {
        leadership = ofLeader;
    }

    public Leadership leadership() {
        return leadership;
    }

    public Collection<Learner> all() {
        return byLink.values();
    }

    /** Null for a link that is not, or no longer, one of a learner. */
    public Learner of(long link) {
        return byLink.get(link);
    }

    /** The follower with that sid, or null. There is at most one. */
    public Learner follower(long sid) {
        for (Learner learner : byLink.values()) {
            if (learner.sid() == sid && learner.follower()) {
                return learner;
            }
        }
        return null;
    }

    /** The same, also if it observes. */
    public Learner anybody(long sid) {
        Learner follower = follower(sid);
        return follower != null
                ? follower
                : byLink.values().stream()
                        .filter(learner -> learner.sid() == sid)
                        .findFirst()
                        .orElse(null);
    }

    /** Whether the follower with that sid, if there is one, is such a learner. */
    public boolean follows(long sid, Predicate<Learner> such) {
        Learner learner = follower(sid);
        return learner != null && such.test(learner);
    }

    /**
     * Who of these decides now. The oracle has no say once the other voter is being given our history: so a follower that serves has
     * all that was acknowledged without it.
     */
    public Quorums deciders(Quorums quorums) {
        return self.oracle().deciders(quorums, isForwardedTo);
    }

    /** Whether that follower receives new proposals. */
    boolean isForwardedTo(long sid) {
        return isForwardedTo.test(sid);
    }

    /** Whether the learner of that link follows, and the two decide alone. */
    boolean isQuorumWith(long link) {
        return deciders(self.quorums())
                .isQuorum(sid -> sid == self.sid() || follows(sid, learner -> learner.link() == link));
    }

    /** Whether it is sent {@link LeaderAcks}. It may be null. */
    boolean commitsEarly(Learner learner) {
        return learner != null
                && self.options().followersCommit()
                && learner.couldCommitEarly()
                && isQuorumWith(learner.link());
    }

    /** @param lastZxid what followers are to acknowledge */
    public Followership followership(long lastZxid) {
        return new Followership(
                byLink.size(),
                all().stream()
                        .filter(learner -> learner.sid() >= 0)
                        .map(learner -> standing(learner, lastZxid))
                        .toList());
    }

    private static Followership.Standing standing(Learner learner, long lastZxid) {
        long behind = learner.follower() ? Zxid.distance(learner.mark(), lastZxid) : 0;
        return new Followership.Standing(
                learner.sid(), learner.follower(), learner.phase() == Learner.Phase.SERVING, behind);
    }

    public void add(long link, long nowMs) {
        byLink.put(link, new Learner(link, new LinkWindow(self.options()), nowMs));
    }

    /** Something has got through on that link, if it is one of a learner. */
    public void heard(long link, long nowMs) {
        Learner learner = of(link);
        if (learner != null) {
            learner.heard(nowMs);
        }
    }

    public void remove(long link) {
        byLink.remove(link);
    }

    public void drop(Learner learner, String why, EnsembleEffects effects) {
        byLink.remove(learner.link());
        effects.unlink(learner.link(), why);
    }

    void dropSilentFollowers(long limitMs, EnsembleEffects effects) {
        List<Learner> silent = all().stream()
                .filter(learner -> learner.follower() && learner.silentMs() >= limitMs)
                .toList();
        silent.forEach(learner -> drop(learner, learner + " sent nothing for " + learner.silentMs() + " ms", effects));
    }

    public void dropWithoutDeadlines(String why, EnsembleEffects effects) {
        all().stream().filter(Learner::servesWithoutDeadlines).toList().forEach(learner -> drop(learner, why, effects));
    }

    public void dropAll(String why, EnsembleEffects effects) {
        for (Learner learner : List.copyOf(byLink.values())) {
            drop(learner, why, effects);
        }
    }

    /** FOLLOWERINFO or OBSERVERINFO: who are you? An older link of the same peer is closed. */
    public void identify(Learner learner, QuorumPacket packet, EnsembleEffects effects) {
        boolean follows = packet.type() == PacketType.FOLLOWER_INFO;
        if (!follows && packet.type() != PacketType.OBSERVER_INFO) {
            throw ProtocolViolation.unexpected(packet, "at the beginning");
        }
        LearnerInfo info = LearnerInfo.read(packet.data());
        long accepted = Zxid.epoch(packet.zxid());
        if (info.protocolVersion() < LearnerInfo.PROTOCOL_VERSION || info.sid() < 0 || info.sid() == self.sid()) {
            throw new ProtocolViolation("invalid server id or unsupported protocol: it claims to be server "
                    + info.sid() + " with protocol version " + info.protocolVersion());
        }
        if (info.configVersion() > self.configuration().version()) {
            throw new ProtocolViolation("server " + info.sid() + " has a later activated configuration, "
                    + Long.toHexString(info.configVersion())
                    + ": make its server lines and those of this one equal, and"
                    + " restart");
        }
        if (accepted < 0 || accepted >= EPOCH_MAX) {
            throw new ProtocolViolation("server " + info.sid() + " claims the impossible epoch " + accepted);
        }
        if (accepted - self.history().acceptedEpoch() > EPOCH_LEAP_MAX) {
            throw new ProtocolViolation(
                    "server " + info.sid() + " claims epoch " + accepted + ", and this server knows of "
                            + self.history().acceptedEpoch() + ": the difference is implausibly large");
        }
        String objection = self.guard().objectionToLearner(info, accepted);
        if (objection != null) {
            throw new ProtocolViolation(objection);
        }
        for (Learner other : List.copyOf(byLink.values())) {
            if (other.sid() == info.sid() && other != learner) {
                String another = "server " + info.sid()
                        + " opened a second connection; if that repeats, two servers have the id " + info.sid()
                        + " in their myid";
                drop(other, another, effects);
            }
        }
        learner.identify(info, follows, accepted);
        capacity.onReport(info.sid(), info.capacity());
    }

    public void ask(Learner learner, long epoch, EnsembleEffects effects) {
        ask(
                learner,
                epoch,
                new LeaderInfo(true, leadership, true, self.guard().fingerprint())
                        .withProbes()
                        .withCzxidCheck(),
                effects);
    }

    public void ask(Learner learner, long epoch, LeaderInfo info, EnsembleEffects effects) {
        byte[] data =
                info.withSessionAges(leadership != null && learner.keepsAges()).toBytes();
        effects.send(learner.link(), QuorumPacket.of(PacketType.LEADER_INFO, Zxid.of(epoch, 0), data));
        learner.asked();
    }

    /** ACKEPOCH: what the learner has. Returns its current epoch, or -1 if it does not want to be counted. */
    public long promised(Learner learner, QuorumPacket packet, long epoch) {
        return claimed(learner, packet, Math.max(self.history().end(), Zxid.of(epoch, 0)));
    }

    /** The same, where nobody of this ensemble can have more than that zxid. */
    public long claimed(Learner learner, QuorumPacket packet, long newest) {
        if (packet.type() != PacketType.ACK_EPOCH || packet.data() == null) {
            throw ProtocolViolation.unexpected(packet, "as the answer to LEADERINFO");
        }
        long currentEpoch = new WireInput(packet.data()).int32();
        if (!learner.hasUnsharedWrites()) {
            requireKnown(learner.sid(), packet.zxid(), newest);
        }
        learner.promised(packet.zxid(), currentEpoch != -1, self.history());
        return learner.counts() ? currentEpoch : -1;
    }

    /**
     * Sends all that the learner lacks, and NEWLEADER behind it. From here on it is sent everything that is proposed
     * (hazard H5: the plan, what is outstanding now, and the beginning of forwarding are one step). A learner that is far behind
     * may get one of its {@link LogParts} instead, and then comes here again.
     *
     * @param established whether a quorum has confirmed this leader
     */
    public void synchronize(Learner learner, long epoch, boolean established, long nowMs, EnsembleEffects effects) {
        History history = self.history();
        boolean replacesTree = learner.mayHaveForked()
                || (learner.hasUnverifiedTree() && (self.options().writesDigests() || learner.hasUnsharedWrites()));
        SyncPlan plan = replacesTree
                ? SyncPlan.replacing(learner.hasUnsharedWrites() ? -1 : learner.claim(), history.recent(), epoch)
                : SyncPlan.choose(
                        learner.claim(),
                        history.recent(),
                        epoch,
                        self.options().truncateOrphans()
                                || (keepsItsTree(learner) && (established || hasQuorumWithout(learner))));
        long link = learner.link();
        MissingTxnRange lack = replacesTree ? null : history.recent().lackOf(learner.claim(), history.durable());
        LogParts parts = learner.logParts();
        boolean offersLog = lack != null
                && (parts.wasEmpty(learner.claim()) || history.recent().tryOfferLog(learner.sid(), learner.claim()));
        if (offersLog && parts.tryNext(learner.claim(), lack, history)) {
            effects.sendLogPart(link, lack, parts.heapBytes(), established);
            effects.send(link, QuorumPacket.of(PacketType.LOG_PART_END, 0));
            learner.asked();
            return;
        } else if (offersLog) { // Its claim is before the base, so the plan is SNAP.
            effects.sendLackOrSnapshot(link, lack, plan.zxid());
        } else if (plan.first() == PacketType.SNAP) {
            reportDivergence(learner, epoch, effects);
            effects.sendSnapshot(link, plan.zxid());
        } else {
            effects.send(link, QuorumPacket.of(plan.first(), plan.zxid()));
        }
        for (Proposal txn : plan.txns()) {
            effects.send(link, QuorumPacket.of(PacketType.PROPOSAL, txn.zxid(), txn.payload()));
            effects.send(link, QuorumPacket.of(PacketType.COMMIT, txn.zxid()));
        }
        // ZooKeeper up to 3.8.4 fails on a COMMIT after NEWLEADER if its PROPOSAL came before. A change of members must
        // precede NEWLEADER, which names them.
        long beforeNewLeader = learner.isOurs() ? Long.MAX_VALUE : changeAhead();
        long sent = sendOutstanding(learner, plan.end(), beforeNewLeader, effects);
        effects.send(
                link,
                QuorumPacket.of(
                        PacketType.NEW_LEADER,
                        Zxid.of(epoch, 0),
                        self.guard().announcement(self.configuration().text())));
        sent = sendOutstanding(learner, sent, Long.MAX_VALUE, effects);
        long serveAfter = Math.max(plan.serveAfter(), Math.max(changeAhead(), forgotten(learner)));
        learner.synchronizing(plan.end(), serveAfter, sent, nowMs);
    }

    /** Otherwise the learner is not sent TRUNC: if it cannot truncate, it has no vote until it is restored. A snapshot disconnects its clients. */
    private boolean hasQuorumWithout(Learner learner) {
        return self.quorums()
                .isQuorum(sid -> sid == self.sid()
                        || (sid != learner.sid()
                                && follows(sid, other -> other.phase().compareTo(Learner.Phase.PROMISED) >= 0)));
    }

    /** A snapshot does not show the learner which of its transactions it loses. */
    private void reportDivergence(Learner learner, long epoch, EnsembleEffects effects) {
        long last = Math.max(learner.claim(), learner.applied());
        if (learner.ancestry() == Ancestry.FORK) {
            // The digests do not show where in that epoch the histories have parted.
            effects.send(learner.link(), QuorumPacket.of(PacketType.DIVERGED, Zxid.of(Zxid.epoch(learner.claim()), 0)));
        } else if (learner.isOurs() && Zxid.epoch(last) < epoch) {
            long shared = self.history().recent().lastBeforeMissing(last);
            if (shared >= 0) {
                effects.send(learner.link(), QuorumPacket.of(PacketType.DIVERGED, shared));
            }
        }
    }

    /**
     * Whether this is a voter without data, and no quorum has confirmed this leader since the voter connected. A replaced leader must not
     * restore a voter, because the two could be a quorum in the old epoch again (hazard H19).
     */
    public boolean awaitsConfirmedLeader(Learner learner, long nowMs) {
        return learner.phase() == Learner.Phase.SYNCHRONIZED
                && !learner.follower()
                && self.quorums().isVoter(learner.sid())
                && quorumFollowedAtMs(nowMs) <= learner.linkedMs();
    }

    /** Sends a follower the uncommitted proposals in that range. Returns the last zxid that it has then. */
    private long sendOutstanding(Learner learner, long after, long upTo, EnsembleEffects effects) {
        long sent = after;
        if (learner.follower()) {
            for (Proposal txn : self.history().outstanding()) {
                if (txn.zxid() > after && txn.zxid() <= upTo) {
                    effects.send(learner.link(), QuorumPacket.of(PacketType.PROPOSAL, txn.zxid(), txn.payload()));
                    sent = txn.zxid();
                }
            }
        }
        return sent;
    }

    /**
     * What a voter that comes without data may have answered to clients, although it is not committed here; else 0. It must have that before
     * it votes again (hazard H19).
     */
    private long forgotten(Learner learner) {
        return !learner.follower() && self.quorums().isVoter(learner.sid()) ? leaderAcked : 0;
    }

    /** How far a follower may have committed by itself; 0 if none may have. */
    public long leaderAcked() {
        return leaderAcked;
    }

    /** A follower may commit up to there. */
    void onLeaderAcked(long zxid) {
        leaderAcked = zxid;
    }

    /** Whether a TRUNC would cut only the log of one of ours: as with a leader that was replaced while it lived. */
    private boolean keepsItsTree(Learner learner) {
        return learner.applied() <= self.history().recent().lastBefore(learner.claim());
    }

    /**
     * A change of the members that is proposed and not agreed to; 0 without one. NEWLEADER brings them, and whoever serves takes
     * them for agreed.
     */
    private long changeAhead() {
        long version = self.configuration().lastSeen().version();
        History history = self.history();
        boolean ahead = self.configuration().changes() && version > history.committed() && version <= history.end();
        return ahead ? version : 0;
    }

    /** Whatever was numbered in this epoch was numbered here, and nothing in a later one. */
    private static void requireKnown(long sid, long claim, long newest) {
        if (claim > newest) {
            throw new ProtocolViolation("server " + sid + " claims " + Zxid.toHex(claim)
                    + ", but the newest possible zxid is " + Zxid.toHex(newest)
                    + ". Rejecting it; check whether its data belongs to another ensemble, or whether the other servers got older data."
                    + " To give up its data, stop it and move its version-2 directories aside");
        }
    }

    /**
     * ACK from a learner that is being synchronized. Only that of NEWLEADER ends the synchronization; the acknowledgement
     * of a transaction may overtake it and is kept (hazard H3).
     */
    public static void acknowledged(Learner learner, QuorumPacket packet, long epoch, long nowMs) {
        if (packet.type() == PacketType.PING) {
            return; // It is still writing what it was sent.
        }
        if (packet.type() != PacketType.ACK) {
            throw ProtocolViolation.unexpected(packet, "before the acknowledgement of NEWLEADER");
        }
        if (packet.zxid() == Zxid.of(epoch, 0)) {
            learner.synchronizedWith(epoch, nowMs);
        } else {
            learner.acked(packet.zxid(), nowMs);
        }
    }

    /** UPTODATE, if it is synchronized and all that it has is committed. */
    public void tryServe(Learner learner, long nowMs, EnsembleEffects effects) {
        if (learner.phase() == Learner.Phase.SYNCHRONIZED && self.history().committed() >= learner.serveAfter()) {
            learner.serving(nowMs);
            self.history().recent().onServes(learner.sid());
            if (leadership != null && learner.isOurs()) {
                joined = learner;
                joinedMs = nowMs;
            }
            effects.send(learner.link(), QuorumPacket.of(PacketType.UP_TO_DATE, -1));
        }
    }

    /**
     * Returns a learner's REQUEST or REVALIDATE as the leader is to process it. Paddock's learners replace create2 themselves
     * (decision 0039).
     */
    public QuorumPacket requestOf(Learner learner, QuorumPacket packet) {
        return learner.isOurs() || self.options().keepCreate2InMulti()
                ? packet
                : ForwardedRequest.withPlainCreates(packet);
    }

    /** A transaction is committed: followers get the one packet, observers the other. */
    public void tell(long zxid, QuorumPacket commit, QuorumPacket inform, EnsembleEffects effects) {
        for (Learner learner : byLink.values()) {
            if (learner.phase().compareTo(Learner.Phase.SYNCHRONIZING) >= 0 && zxid > learner.commitsAfter()) {
                effects.send(learner.link(), learner.follower() ? commit : inform);
            }
        }
    }

    /** PINGs go out from synchronization on, so that a learner does not take a slow quorum for a dead leader. */
    public void ping(long zxid, ReportConfirmation confirmation, EnsembleEffects effects) {
        byLink.values().forEach(learner -> ping(learner, zxid, confirmation, effects));
    }

    /**
     * The same for a leader. A follower that is a quorum together with the leader need not wait for another round trip: if it receives the PING, it
     * still follows. So it gets {@code latest}, which confirms every report that has arrived.
     */
    public void ping(long zxid, ReportConfirmation confirmation, ReportConfirmation latest, EnsembleEffects effects) {
        for (Learner learner : byLink.values()) {
            ping(learner, zxid, learner.follower() && isQuorumWith(learner.link()) ? latest : confirmation, effects);
        }
    }

    /** For a quorum's word: observers have none, and there may be hundreds of them. */
    public void pingFollowers(long zxid, EnsembleEffects effects) {
        for (Learner learner : byLink.values()) {
            if (learner.follower()) {
                ping(learner, zxid, ReportConfirmation.NONE, effects);
            }
        }
    }

    static void ping(Learner learner, long zxid, ReportConfirmation confirmation, EnsembleEffects effects) {
        if (learner.phase().compareTo(Learner.Phase.SYNCHRONIZING) >= 0) {
            learner.pinged();
            byte[] data = learner.reports().confirm(confirmation);
            effects.send(learner.link(), QuorumPacket.of(PacketType.PING, zxid, data));
        }
    }

    /** True if every learner is serving, has sent a packet in the last PING interval, and cannot time out before the next PING. */
    public boolean allRespond(long nowMs) {
        ZabOptions options = self.options();
        long silentMsMax = Math.min(options.pingMs(), options.silenceMs() - options.pingMs());
        for (Learner learner : byLink.values()) {
            if (learner.phase() != Learner.Phase.SERVING
                    || nowMs - learner.lastHeardMs() >= silentMsMax
                    || learner.isStuck(nowMs + options.pingMs(), options.syncLimitMs())) {
                return false;
            }
        }
        return true;
    }

    /** A server that has just joined may withhold responses until its first confirmation. That takes three PINGs, which should not wait for their interval. */
    public boolean awaitsFirstConfirmation(long nowMs) {
        if (joined != null
                && (joined.reports().hasConfirmed()
                        || nowMs - joinedMs > 2 * self.options().pingMs())) {
            joined = null;
        }
        return joined != null;
    }

    /** A learner that serves has answered a PING with its active sessions. */
    public void onReport(Learner learner, long nowMs) {
        if (leadership != null && learner.isOurs()) {
            learner.reports().onReceived(nowMs);
        }
    }

    /** Returns the latest time at which a quorum is known to have followed this leader. No later leader was established before it. */
    public long quorumFollowedAtMs(long nowMs) {
        return latestOfQuorum(learner -> learner.pings().followedAtMs(), nowMs);
    }

    /** Returns the latest time at which this leader has heard a quorum that serves clients. */
    public long quorumHeardAtMs(long nowMs) {
        return latestOfQuorum(
                learner -> learner.phase() == Learner.Phase.SERVING ? learner.lastHeardMs() : SessionReports.NEVER,
                nowMs);
    }

    private long latestOfQuorum(ToLongFunction<Learner> timeMs, long nowMs) {
        Quorums deciders = deciders(self.quorums());
        LongPredicate hadQuorum = ms -> deciders.isQuorum(
                sid -> sid == self.sid() || follows(sid, learner -> timeMs.applyAsLong(learner) >= ms));
        return LongStream.concat(
                        LongStream.of(nowMs),
                        all().stream().filter(Learner::follower).mapToLong(timeMs))
                .filter(hadQuorum)
                .max()
                .orElse(SessionReports.NEVER);
    }

    /**
     * Ends the links of learners that are silent, never finish, or do not write.
     *
     * @param established whether nobody waits for a quorum any more
     */
    public void dropIdle(long nowMs, boolean established, EnsembleEffects effects) {
        ZabOptions options = self.options();
        List<Learner> idle = new ArrayList<>();
        for (Learner learner : byLink.values()) {
            boolean serving = learner.phase() == Learner.Phase.SERVING;
            long limitMs = serving ? options.syncLimitMs() : options.initLimitMs();
            boolean waits = learner.phase() == Learner.Phase.SYNCHRONIZED
                    && (!established || nowMs - learner.ackMovedMs() <= options.initLimitMs());
            if (!waits && nowMs - learner.lastHeardMs() > limitMs || learner.isStuck(nowMs, options.syncLimitMs())) {
                idle.add(learner);
            }
        }
        for (Learner learner : idle) {
            boolean stuck = learner.isStuck(nowMs, options.syncLimitMs());
            drop(learner, learner + (stuck ? " does not acknowledge" : " timed out"), effects);
        }
    }
}
