package io.paddock.server.zab;

import io.paddock.common.Zxid;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.leader.Followership;
import io.paddock.server.zab.leader.Learner;
import io.paddock.server.zab.leader.Learners;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.ActivationPacket;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.List;

/**
 * Serves the observers that connect to this follower instead of the leader (specification, quorum protocol 14). The follower looks like an
 * established leader to them, but makes no decisions:
 *
 * <ol>
 *   <li>It forwards only the transactions that its leader has committed, in commit order. The leader's responses keep their positions
 *       between those transactions.
 *   <li>It may lag behind an observer that comes from another master. That observer waits until this follower has caught up, so no observer
 *       is rolled back.
 *   <li>It disconnects its observers when it loses its leader. They would otherwise serve a tree that gets no more updates. If it is still
 *       connected to its leader but has no contact with a quorum, it disconnects only the observers that cannot close their client
 *       connections before the sessions expire.
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
public final class ObserverMaster {

    private final History history;
    private final ZabOptions options;
    private final FollowedLeader leader;
    private final Learners observers;
    private long epoch;
    private long nextPingMs;

    ObserverMaster(Self self, FollowedLeader leader, long nowMs) {
        this.history = self.history();
        this.options = self.options();
        this.leader = leader;
        this.observers = new Learners(self);
        observers.announce(leader.info().leadership());
        this.epoch = leader.epoch();
        this.nextPingMs = nowMs;
    }

    Followership followership() {
        return observers.followership(history.committed());
    }

    /** Sends the leader's response to the observer that sent the request, if that observer is still connected. */
    public void answer(long connectionId, QuorumPacket response, EnsembleEffects effects) {
        if (observers.of(connectionId) != null) {
            effects.send(connectionId, response);
        }
    }

    /**
     * Sends a refused REQUEST back to the observer. Returns false for a ZooKeeper observer, which would wait forever for the request's
     * transaction.
     */
    public boolean tryGiveBack(long connectionId, QuorumPacket request, EnsembleEffects effects) {
        boolean understands = observers.of(connectionId).isOurs();
        if (understands) {
            effects.send(connectionId, request);
        }
        return understands;
    }

    /** Disconnects all observers, because this server is no longer a follower. */
    public void close(EnsembleEffects effects) {
        observers.dropAll("this server lost its leader", effects);
    }

    void onLinked(long connectionId, long nowMs) {
        observers.add(connectionId, nowMs);
    }

    void onUnlinked(long connectionId) {
        observers.remove(connectionId);
    }

    void onPartMoved(long connectionId, long nowMs) {
        observers.heard(connectionId, nowMs);
    }

    void onPacket(long connectionId, QuorumPacket packet, long nowMs, EnsembleEffects effects) {
        Learner observer = observers.of(connectionId);
        if (observer == null) {
            return;
        }
        observer.heard(nowMs);
        switch (observer.phase()) {
            case UNIDENTIFIED -> identify(observer, packet, effects);
            case ASKED -> observers.claimed(observer, packet, Zxid.of(epoch, Zxid.COUNTER_MAX));
            case SYNCHRONIZING -> Learners.acknowledged(observer, packet, epoch, nowMs);
            case WAITING, PROMISED -> throw ProtocolViolation.unexpected(packet, "in discovery");
            case SYNCHRONIZED, SERVING -> onServing(observer, packet, nowMs);
        }
        advance(observer, nowMs, effects);
    }

    private void identify(Learner observer, QuorumPacket packet, EnsembleEffects effects) {
        if (packet.type() == PacketType.FOLLOWER_INFO) {
            throw new ProtocolViolation("a follower connected to the observerMasterPort");
        }
        observers.identify(observer, packet, effects);
        // Pass on the leader's info, because the digests that this follower forwards were computed by the leader.
        observers.ask(observer, epoch, leader.info(), effects);
    }

    private void onServing(Learner observer, QuorumPacket packet, long nowMs) {
        switch (packet.type()) {
            case PING -> {
                observers.onReport(observer, nowMs);
                leader.clients().onRequested(observer.link(), packet);
            }
            case REQUEST, REVALIDATE ->
                leader.clients().onRequested(observer.link(), observers.requestOf(observer, packet));
            case ACK -> {
                if (Zxid.counter(packet.zxid()) != 0) {
                    throw ProtocolViolation.unexpected(packet, "for an observer, which acknowledges no transaction");
                }
            }
            default -> {} // Specification, quorum protocol 17: unknown packets are ignored.
        }
    }

    private void advance(Learner observer, long nowMs, EnsembleEffects effects) {
        boolean ahead = observer.claim() > Math.max(history.committed(), Zxid.of(epoch, 0));
        if (observer.phase() == Learner.Phase.PROMISED && !ahead) {
            observers.synchronize(observer, epoch, true, nowMs, effects);
        }
        observers.tryServe(observer, nowMs, effects);
    }

    /**
     * Forwards a committed transaction to the observers.
     *
     * @param commit the leader's commit packet for the proposal
     */
    void onCommitted(Proposal proposal, QuorumPacket commit, EnsembleEffects effects) {
        if (observers.all().isEmpty()) {
            return;
        }
        QuorumPacket inform = commit.type() == PacketType.COMMIT_AND_ACTIVATE
                ? ActivationPacket.forObservers(proposal, ActivationPacket.leader(commit))
                : QuorumPacket.of(PacketType.INFORM, proposal.zxid(), proposal.payload());
        observers.tell(proposal.zxid(), commit, inform, effects);
    }

    /**
     * Called when the leader has rolled over to the given epoch ({@code NextEpoch}). Paddock observers that are serving are notified. All
     * other observers are disconnected, and must synchronize again.
     */
    void onNextEpoch(long next, EnsembleEffects effects) {
        epoch = next;
        for (Learner observer : List.copyOf(observers.all())) {
            if (observer.isOurs() && observer.phase() == Learner.Phase.SERVING) {
                effects.send(observer.link(), QuorumPacket.of(PacketType.NEW_LEADER, Zxid.of(epoch, 0)));
            } else {
                observers.drop(observer, "epoch " + epoch + " has begun", effects);
            }
        }
    }

    void onTick(long nowMs, EnsembleEffects effects) {
        observers.dropIdle(nowMs, true, effects);
        if (leader.isCutOff()) {
            observers.dropWithoutDeadlines("this server has no contact with a quorum", effects);
        }
        for (Learner observer : observers.all()) {
            advance(observer, nowMs, effects);
        }
        if (leader.capacity() != null) {
            observers.announceCapacity(leader.capacity(), effects);
        }
        if (nowMs >= nextPingMs) {
            nextPingMs = nowMs + options.pingMs();
            observers.ping(history.committed(), leader.confirmation(), effects);
        }
    }

    /** See {@link EnsembleRole#idleMs}. */
    long idleMs(long nowMs) {
        if (observers.all().isEmpty()) {
            return Long.MAX_VALUE;
        }
        return observers.allRespond(nowMs) ? nextPingMs - nowMs : 0;
    }
}
