package io.paddock.server.zab;

import io.paddock.common.Zxid;
import io.paddock.server.txn.WriteRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Syncs that wait for two things: that everything proposed before them is committed, and that this leader still was the
 * leader after they came. The second takes a round of PINGs: when a quorum has answered one that was sent after the sync
 * came, no other leader had committed anything before (hazard H26). Syncs that come during a round share the next one.
 *
 * <p>A follower that passes a sync on says what its answer to a PING would: it still followed after the client had asked. Where it and the
 * leader are a quorum, as among three, its syncs need no round. One of them may then overtake an older one of its link. A SYNC answers the
 * oldest, so the packets only change places, and each leaves when a sync at least as young as its own is due.
 *
 * <p>Owned by the replica thread.
 */
public final class SyncRounds {

    /** Instead of a link: a client of the leader itself. */
    public static final long HERE = -1;

    private record Waiting(long link, WriteRequest.Origin origin, long barrier) {}

    private final Self self;
    private final Learners learners;
    private final List<Waiting> inRound = new ArrayList<>();
    private final List<Waiting> nextRound = new ArrayList<>();
    /** Which PING each learner must have answered, by link. */
    private final TreeMap<Long, Long> needed = new TreeMap<>();
    /** In the order in which they were confirmed. */
    private final ArrayDeque<Waiting> confirmed = new ArrayDeque<>();

    private ClientSide clients = ClientSide.NOBODY;

    SyncRounds(Self self, Learners learners) {
        this.self = self;
        this.learners = learners;
    }

    void tell(ClientSide newClients) {
        clients = newClients;
    }

    void add(long link, WriteRequest.Origin origin, long lastProposed, long committed, EnsembleEffects effects) {
        Waiting sync = new Waiting(link, origin, lastProposed);
        if (link != HERE && isQuorumWith(link)) {
            confirmed.add(sync);
        } else {
            nextRound.add(sync);
            if (inRound.isEmpty()) {
                begin(lastProposed, effects);
            }
        }
        onPong(committed, effects);
    }

    private boolean isQuorumWith(long link) {
        return learners.deciders(self.quorums())
                .isQuorum(sid -> sid == self.sid() || learners.follows(sid, learner -> learner.link() == link));
    }

    /** Every follower was sent a PING: one that joined during the round can take part in it with its answer. */
    void onPinged() {
        for (Learner learner : learners.all()) {
            if (learner.follower() && learner.phase() == Learner.Phase.SERVING) {
                needed.putIfAbsent(learner.link(), learner.pings());
            }
        }
    }

    private void begin(long lastProposed, EnsembleEffects effects) {
        inRound.addAll(nextRound);
        nextRound.clear();
        learners.pingFollowers(lastProposed, effects);
        needed.clear();
        onPinged();
    }

    void onPong(long committed, EnsembleEffects effects) {
        while (!inRound.isEmpty() && learners.deciders(self.quorums()).isQuorum(this::answered)) {
            confirmed.addAll(inRound);
            inRound.clear();
            if (!nextRound.isEmpty()) {
                begin(nextRound.get(nextRound.size() - 1).barrier, effects);
            }
        }
        onCommitted(committed, effects);
    }

    private boolean answered(long sid) {
        return sid == self.sid()
                || learners.follows(
                        sid, learner -> learner.pongs() >= needed.getOrDefault(learner.link(), Long.MAX_VALUE));
    }

    void onCommitted(long committed, EnsembleEffects effects) {
        while (!confirmed.isEmpty() && isCommitted(confirmed.peek().barrier, committed)) {
            Waiting sync = confirmed.remove();
            if (sync.link == HERE) {
                clients.onSynced(sync.origin);
            } else if (learners.of(sync.link) != null) {
                effects.send(sync.link, QuorumPacket.of(PacketType.SYNC, 0));
            }
        }
    }

    private static boolean isCommitted(long barrier, long committed) {
        return Zxid.counter(barrier) == 0 || barrier <= committed;
    }
}
