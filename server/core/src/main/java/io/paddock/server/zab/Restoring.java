package io.paddock.server.zab;

import io.paddock.common.Zxid;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.history.TxnFootprint;
import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.ActivationPacket;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.ArrayList;
import java.util.List;

/**
 * A peer that may have lost its data gets it back, as an observer: it is counted nowhere (hazard H19). Nothing is written
 * before UPTODATE says that the leader is established, for a directory with data in it looks like one that may vote.
 * Afterwards the peer looks for the leader again, with its vote; what came behind the snapshot stays outstanding until that
 * leader has confirmed it once more.
 *
 * <p>The transactions that this server may have acknowledged before its loss come before NEWLEADER, and it keeps them all. It keeps later
 * transactions until they reach a heap limit, and gets the rest when it reconnects (hazard H47).
 */
public final class Restoring implements EnsembleRole {

    /** The limit is this part of the heap for waiting transactions. The received tree and the DIFF of the next connection need the rest. */
    private static final int PARTS_OF_WAITING_HEAP = 4;

    private final Self self;
    private final History history;
    private final Master master;
    private final long link;
    private final long epoch;
    private long snapshotEnd = -1;
    private final List<Proposal> received = new ArrayList<>();
    private long receivedBytes;
    private boolean hasInitialHistory;

    /** A transaction was dropped, so no later one can be kept. */
    private boolean full;

    private boolean writing;
    private long lastHeardMs;

    Restoring(Self self, Master master, long link, long epoch, long nowMs) {
        this.self = self;
        this.history = self.history();
        this.master = master;
        this.link = link;
        this.epoch = epoch;
        this.lastHeardMs = nowMs;
    }

    @Override
    public EnsembleRole onUnlinked(long lost, String why, long nowMs, EnsembleEffects effects) {
        return lost != link || writing ? this : new Looking(master + " disconnected: " + why, true);
    }

    @Override
    public EnsembleRole onPacket(long from, QuorumPacket packet, long nowMs, EnsembleEffects effects) {
        if (from != link || writing) {
            return this;
        }
        lastHeardMs = nowMs;
        if (snapshotEnd == -1) {
            if (packet.type() != PacketType.SNAP) {
                throw ProtocolViolation.unexpected(packet, "for a server that has no data");
            }
            history.checkRewrite(packet, epoch);
            snapshotEnd = packet.zxid();
            return this;
        }
        switch (packet.type()) {
            case PROPOSAL, INFORM -> {
                if (packet.zxid() > snapshotEnd) {
                    receive(Proposal.received(packet, epoch));
                }
            }
            case INFORM_AND_ACTIVATE -> {
                if (packet.zxid() > snapshotEnd) {
                    receive(Proposal.received(ActivationPacket.inform(packet), epoch));
                }
            }
            case NEW_LEADER -> {
                self.guard().onAnnounced(packet.data(), effects);
                hasInitialHistory = true;
                effects.send(link, QuorumPacket.of(PacketType.ACK, Zxid.of(epoch, 0)));
            }
            case UP_TO_DATE -> write(effects);
            default -> {} // COMMIT among them: an observer is only sent what is committed.
        }
        return this;
    }

    @Override
    public EnsembleRole onPartMoved(long from, long nowMs) {
        if (from == link) {
            lastHeardMs = nowMs;
        }
        return this;
    }

    /** A hole ends the link now: later, when the snapshot is being written, there is no way back. */
    private void receive(Proposal proposal) {
        full |= hasInitialHistory && receivedBytes > history.lag().roomBytes() / PARTS_OF_WAITING_HEAP;
        if (full) {
            return;
        }
        long last = received.isEmpty()
                ? snapshotEnd
                : received.get(received.size() - 1).zxid();
        if (!History.follows(last, proposal.zxid())) {
            throw new ProtocolViolation(
                    "transaction " + Zxid.toHex(proposal.zxid()) + " came after " + Zxid.toHex(last));
        }
        received.add(proposal);
        receivedBytes += TxnFootprint.outstanding(proposal.payload());
    }

    private void write(EnsembleEffects effects) {
        writing = true;
        history.replace(link, snapshotEnd, effects);
        received.forEach(proposal -> {
            history.append(proposal, effects);
            self.configuration().onAppended(proposal, effects);
        });
        history.persistEpochs(Math.max(epoch, history.acceptedEpoch()), epoch, effects);
    }

    @Override
    public EnsembleRole onEpochsPersisted(long nowMs, EnsembleEffects effects) {
        if (!writing) {
            return this;
        }
        effects.unlink(link, "this server has recovered its data and will reconnect as a voter");
        return new Looking("the data was recovered from the leader", false);
    }

    @Override
    public EnsembleRole onTick(long nowMs, EnsembleEffects effects) {
        if (writing || nowMs - lastHeardMs < self.options().initLimitMs()) {
            return this;
        }
        effects.unlink(link, "timeout during synchronization");
        return new Looking(master + " timed out while this server was recovering its data", true);
    }

    @Override
    public String toString() {
        return "RESTORING from " + master.sid() + " in epoch " + epoch;
    }
}
