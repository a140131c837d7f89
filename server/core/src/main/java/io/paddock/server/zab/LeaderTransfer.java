package io.paddock.server.zab;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.LeaderGrace;
import io.paddock.server.zab.leader.Learner;
import io.paddock.server.zab.leader.Learners;
import io.paddock.server.zab.leader.SuccessorOrder;
import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.ActivationPacket;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * One attempt of a leader to pass its leadership to a follower without an election.
 *
 * <ol>
 *   <li>The leader stops proposing, and sends a PING to its followers.
 *   <li>It waits until all proposals are committed, the successor has all of them on disk, and the successor and a quorum have responded to
 *       that PING. Without the PING, an idle leader could choose a follower that hangs.
 *   <li>It sends TRANSFER to each learner that understands it. These learners and the leader then go straight to discovery with the
 *       successor. Other learners see their connection close, and find the successor in an election.
 * </ol>
 *
 * <p>Safety does not depend on these rules, because the successor establishes its epoch like any elected leader. The attempt can fail
 * before step 3, and the leader then continues with the requests that have waited.
 *
 * <p>Owned by the replica thread.
 */
public final class LeaderTransfer {

    /**
     * A server ID that lets the leader choose the successor. The leader ranks the followers that have disk space by {@link SuccessorOrder}.
     */
    public static final long ANY = Looking.NOBODY;

    /** Writes wait at most this long for a transfer that does not finish. */
    public static final long TIMEOUT_MS = 1_000;

    private final Self self;
    private final Learners learners;
    private final LeaderGrace grace;
    private final long requested;
    private final long preferenceEndMs;
    private final long deadlineMs;

    /** For each learner connection, the sequence number of the PING that was sent when the transfer started. */
    private final TreeMap<Long, Long> pings = new TreeMap<>();

    private long successor = ANY;
    private String failure;
    private boolean timedOut;

    /** A suffix for the reason that the leader logs with its role change. */
    private String cause = "";

    LeaderTransfer(Self self, Learners learners, LeaderGrace grace, long requested, long nowMs) {
        this.self = self;
        this.learners = learners;
        this.grace = grace;
        this.requested = requested;
        // After that time, the leader takes the best follower that is ready. A second transfer costs less than a longer
        // wait.
        this.preferenceEndMs = nowMs + TIMEOUT_MS / 4;
        this.deadlineMs = nowMs + TIMEOUT_MS;
    }

    /** Returns the new leader, or {@link #ANY} until the old leader has given up its role. */
    public long successor() {
        return successor;
    }

    /** Returns why the leader has kept its role, or null. */
    public String failure() {
        return failure;
    }

    void markAsCausedByDisk() {
        cause = ", because the disk of server " + self.sid() + " is almost full";
    }

    /** Whether a full disk has caused this transfer, and the transfer has timed out. */
    boolean hasTimedOutForDisk() {
        return timedOut && !cause.isEmpty();
    }

    /**
     * Handles another transfer request during this transfer. Returns this transfer if the two are compatible, and otherwise a new transfer
     * that has already failed.
     */
    LeaderTransfer join(long other) {
        if (other == ANY || other == requested) {
            return this;
        }
        LeaderTransfer refused = new LeaderTransfer(self, learners, grace, other, 0);
        refused.failure = "another leadership transfer is in progress";
        return refused;
    }

    /** Returns false if the transfer is impossible. */
    boolean tryStart(long lastZxid, EnsembleEffects effects) {
        failure = obstacle();
        if (failure == null) {
            learners.pingFollowers(lastZxid, effects);
            learners.all().forEach(each -> pings.put(each.link(), each.pings().sent()));
        }
        return failure == null;
    }

    /**
     * Returns the leader's next role, or null if the transfer has failed or must wait.
     *
     * @param idle true if no proposal is outstanding and no epoch is about to begin
     */
    Looking tryFinish(boolean idle, long lastZxid, long nowMs, EnsembleEffects effects) {
        failure = obstacle();
        if (failure != null) {
            return null;
        }
        if (idle && isQuorumWith(this::hasResponded)) {
            for (Learner learner : acceptableSuccessors(nowMs)) {
                if (hasResponded(learner) && learner.mark() >= lastZxid) {
                    return handOverTo(learner, lastZxid, effects);
                }
            }
        }
        if (nowMs >= deadlineMs) {
            timedOut = true;
            failure = (requested == ANY ? "a successor" : "server " + requested)
                    + " and a quorum did not acknowledge all transactions within " + TIMEOUT_MS + " ms";
        }
        return null;
    }

    /**
     * Returns the followers that may become the leader now, best first. Call only if {@link #obstacle} returns null, which guarantees that
     * there is a candidate.
     */
    private List<Learner> acceptableSuccessors(long nowMs) {
        List<Learner> ranked = SuccessorOrder.rank(
                self.sid(), learners.all().stream().filter(this::isCandidate).toList());
        return nowMs < preferenceEndMs ? ranked.subList(0, 1) : ranked;
    }

    private Looking handOverTo(Learner chosen, long lastZxid, EnsembleEffects effects) {
        successor = chosen.sid();
        byte[] data = new WireOutput(Long.BYTES).int64(successor).toByteArray();
        QuorumPacket packet = QuorumPacket.of(PacketType.TRANSFER, lastZxid, data);
        // Notify the successor first, so that its quorum port is open when the others connect.
        effects.send(chosen.link(), packet);
        for (Learner learner : learners.all()) {
            if (learner.sid() != successor && understands(learner)) {
                effects.send(learner.link(), packet);
            }
        }
        Looking next = nextRole(self.sid(), successor, cause);
        learners.dropAll(next.why(), effects);
        return next;
    }

    /** Returns the next role of a learner that has received TRANSFER. */
    static Looking onReceived(
            QuorumPacket packet, Self self, Master master, long connectionId, EnsembleEffects effects) {
        long successor = ActivationPacket.leader(packet);
        if (!self.configuration().current().isVoter(successor)) {
            throw new ProtocolViolation("TRANSFER names server " + successor + ", which is not a voter");
        }
        Looking next = nextRole(master.leader(), successor, "");
        effects.unlink(connectionId, next.why());
        return next;
    }

    private static Looking nextRole(long leader, long successor, String cause) {
        return Looking.forAppointed(
                successor, "server " + leader + " transfers leadership to server " + successor + cause);
    }

    /** Returns why no transfer can finish, or null. It is checked again in each step, because followers and the membership can change. */
    private String obstacle() {
        String unsuitable = requested == ANY ? null : whyUnsuitable(requested);
        if (unsuitable != null) {
            return "server " + requested + " " + unsuitable;
        } else if (learners.all().stream().noneMatch(this::isCandidate)) {
            return "no follower is a synchronized voter that supports leadership transfer and has disk space";
        } else if (!isQuorumWith(LeaderTransfer::understands)) {
            return "the synchronized voters that support leadership transfer are not a quorum";
        }
        return null;
    }

    private boolean isCandidate(Learner learner) {
        return (requested == ANY || requested == learner.sid()) && whyUnsuitable(learner.sid()) == null;
    }

    private String whyUnsuitable(long sid) {
        Learner follower = learners.follower(sid);
        if (self.configuration().current().peer(sid) == null) {
            return "is not a member of the ensemble";
        } else if (!self.configuration().current().isVoter(sid)) {
            return "is an observer";
        } else if (self.configuration().current().weight(sid) == 0) {
            return "has weight 0";
        } else if (follower == null || follower.phase() != Learner.Phase.SERVING) {
            return "is not a synchronized follower";
        } else if (!follower.isOurs()) {
            return "runs ZooKeeper, which does not support leadership transfer";
        } else if (learners.capacity().wouldRestrictAsLeader(sid)) {
            return "has too little disk space to lead";
        } else if (grace.delaysAsLeader(follower)) {
            return "runs an older release, and can lead only a few seconds after it has joined";
        }
        return null;
    }

    private boolean isQuorumWith(Predicate<Learner> counts) {
        return self.quorums().isQuorum(sid -> sid == self.sid() || learners.follows(sid, counts));
    }

    static boolean understands(Learner learner) {
        return learner.isOurs() && learner.phase() == Learner.Phase.SERVING;
    }

    private boolean hasResponded(Learner learner) {
        return understands(learner) && learner.pings().answered() >= pings.getOrDefault(learner.link(), 0L);
    }
}
