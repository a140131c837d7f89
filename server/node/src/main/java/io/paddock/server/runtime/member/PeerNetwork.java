package io.paddock.server.runtime.member;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.election.Notification;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.peerport.PeerPort;
import io.paddock.server.peerport.transport.PeerEvents;
import io.paddock.server.replica.Replica;
import io.paddock.server.storage.space.LearnerSpace;
import io.paddock.server.storage.transfer.ReceivedSnapshot;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Following;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.ObserverOptions;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Owns the {@link PeerPort}, and passes its events to the replica. They arrive between two steps and are posted for the next one.
 * Packets that were read together form one entry.
 *
 * <p>Owned by the replica thread, which drives that port.
 */
final class PeerNetwork implements PeerEvents {

    private final ServerParts parts;
    private final MembershipStore members;
    private final RoleTimes times;
    private final IntPredicate diskAccepts;
    private final OwnClientPorts clientPorts;
    private final PeerPort port;

    /** The received snapshots by link, until they are saved. */
    private final Map<Long, ReceivedSnapshot> received = new HashMap<>();

    /** The open outgoing links. An abandoned connection attempt may still succeed, so there can be more than the link in use. */
    private final Set<Long> dialledLinks = new HashSet<>();

    /** The packets of the current poll, and the events that followed them. */
    private List<Runnable> burst = new ArrayList<>();

    /** @param diskAccepts tests whether this server can store a transaction of the given size from its leader */
    PeerNetwork(ServerParts parts, MembershipStore members, RoleTimes times, IntPredicate diskAccepts)
            throws IOException {
        ServerConfig config = parts.config();
        this.parts = parts;
        this.members = members;
        this.times = times;
        this.diskAccepts = diskAccepts;
        this.clientPorts = new OwnClientPorts(
                parts.clients().listeners(), config.ensemble().files());
        this.port = new PeerPort(
                MemberParts.port(config, parts.memory(), members::hosts),
                parts.peerLoop(),
                this,
                parts.tls().servers(),
                parts.machine().memberWires());
        port.limitObserverSyncs(observers().snapSyncsMax(), observers().diffSyncsMax());
    }

    PeerPort port() {
        return port;
    }

    private Replica replica() {
        return parts.replicaThread().replica();
    }

    private ObserverOptions observers() {
        return parts.config().ensemble().observers();
    }

    /** Closes the link to the leader and returns false if the disk has no space for the transaction. */
    private boolean admits(long link, QuorumPacket transaction) {
        if (diskAccepts.test(transaction.data().length)) {
            return true;
        }
        unlink(link, LearnerSpace.REASON);
        replica().participation().onUnlinked(link, LearnerSpace.REASON);
        return false;
    }

    /** Opens or closes the ports on which this server accepts followers and observers. */
    void onTransition(EnsembleRole from, EnsembleRole to) {
        port.listen(to instanceof Establishing
                || to instanceof Leading
                || replica().participation().offersSnapshot());
        if (to instanceof Following && observers().hasMasters()) {
            port.listenForObservers(observers().masterPort());
        } else if (from instanceof Following && to instanceof Looking) {
            port.prepareToListen();
        }
    }

    /** Saves a new membership, and applies its addresses to all ports. */
    void configure(Configuration configuration) {
        long sid = parts.config().serverId();
        Peer before = members.current().peer(sid);
        members.remember(configuration, replica().serves(), parts.database().logThread()::execute);
        clientPorts.onLine(before, configuration.current().peer(sid), port::lookUp);
        parts.tls().onMembersChanged(members.current(), members.proposed());
        port.configure(members.current(), members.proposed());
    }

    /** The caller takes ownership of the snapshot. */
    ReceivedSnapshot takeSnapshot(long link) {
        return received.remove(link);
    }

    void unlink(long link, String why) {
        discard(link);
        port.unlink(link, why);
    }

    void catchUp(long link) {
        port.catchUp(() -> post(() -> replica().participation().onCaughtUp(link)));
    }

    // Events of the port.

    @Override
    public void onNotification(long from, Notification notification) {
        post(() -> replica().participation().onNotification(from, notification));
    }

    @Override
    public void onReachable(long peer, boolean reachable) {
        post(() -> replica().participation().onReachable(peer, reachable));
    }

    @Override
    public void onLinked(long link, long dialled) {
        post(() -> {
            if (dialled != EnsembleRole.INBOUND) {
                dialledLinks.add(link);
            }
            replica().participation().onLinked(link, dialled);
        });
    }

    @Override
    public void onDialFailed() {
        post(() -> replica().participation().onDialFailed());
    }

    @Override
    public void onUnlinked(long link, String why) {
        post(() -> {
            discard(link);
            replica().participation().onUnlinked(link, why);
        });
    }

    @Override
    public void onPartMoved(long link) {
        post(() -> replica().participation().onPartMoved(link));
    }

    @Override
    public void onPacket(long link, QuorumPacket packet, ReceivedSnapshot snapshot) {
        burst.add(() -> {
            if (snapshot != null && !dialledLinks.contains(link)) {
                snapshot.discard(); // The link was closed while the snapshot was in flight.
                return;
            } else if (snapshot != null) {
                received.put(link, snapshot);
            }
            if (carriesTransaction(packet) && dialledLinks.contains(link) && !admits(link, packet)) {
                return;
            }
            times.received(packet);
            replica().onPacket(link, packet);
        });
    }

    private static boolean carriesTransaction(QuorumPacket packet) {
        PacketType type = packet.type();
        return packet.data() != null
                && (type == PacketType.PROPOSAL || type == PacketType.INFORM || type == PacketType.INFORM_AND_ACTIVATE);
    }

    /** Posts all events of the burst as one mailbox entry. The next step processes all of them before more is read. */
    @Override
    public void onBurstEnd() {
        if (!burst.isEmpty()) {
            List<Runnable> events = burst;
            burst = new ArrayList<>();
            parts.replicaThread().post(() -> events.forEach(Runnable::run));
        }
    }

    /** Posts an event, in order after the packets that arrived before it. */
    private void post(Runnable event) {
        if (burst.isEmpty()) {
            parts.replicaThread().post(event);
        } else {
            burst.add(event);
        }
    }

    /** Forgets a link that either side has closed, and discards its unsaved snapshot. */
    private void discard(long link) {
        dialledLinks.remove(link);
        ReceivedSnapshot unsaved = received.remove(link);
        if (unsaved != null) {
            unsaved.discard();
        }
    }
}
