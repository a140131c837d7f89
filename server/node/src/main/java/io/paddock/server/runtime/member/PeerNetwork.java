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
 * Owns the {@link PeerPort}, which holds the connections to the other servers, and passes its events to the replica.
 *
 * <p>The replica thread alternates between polling the port and running the replica. So an event is not delivered at once, but posted to
 * that thread's mailbox for the next run. Packets that were read in the same poll are posted as one mailbox entry.
 *
 * <p>Owned by the replica thread, which also runs the port's I/O.
 */
final class PeerNetwork implements PeerEvents {

    private final ServerParts parts;
    private final MembershipStore members;
    private final RoleTimes times;
    private final IntPredicate diskAccepts;
    private final OwnClientPorts clientPorts;
    private final PeerPort port;

    /** The received snapshots that are not saved yet, by connection id. */
    private final Map<Long, ReceivedSnapshot> receivedSnapshots = new HashMap<>();

    /**
     * The ids of the open outgoing connections. There can be more than one, because a connection attempt that the replica has abandoned may
     * still succeed.
     */
    private final Set<Long> outgoingConnections = new HashSet<>();

    /** The packets of the current poll, and the events that followed them. */
    private List<Runnable> batch = new ArrayList<>();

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

    /** Returns true if the disk has space for the transaction. Otherwise closes the connection to the leader and returns false. */
    private boolean admits(long connection, QuorumPacket transaction) {
        if (diskAccepts.test(transaction.data().length)) {
            return true;
        }
        unlink(connection, LearnerSpace.REASON);
        replica().participation().onUnlinked(connection, LearnerSpace.REASON);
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

    /** Removes and returns the snapshot that arrived on this connection. The caller takes ownership of it. */
    ReceivedSnapshot takeSnapshot(long connection) {
        return receivedSnapshots.remove(connection);
    }

    void unlink(long connection, String reason) {
        discard(connection);
        port.unlink(connection, reason);
    }

    void catchUp(long connection) {
        port.catchUp(() -> post(() -> replica().participation().onCaughtUp(connection)));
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
    public void onLinked(long connection, long target) {
        post(() -> {
            if (target != EnsembleRole.INBOUND) {
                outgoingConnections.add(connection);
            }
            replica().participation().onLinked(connection, target);
        });
    }

    @Override
    public void onDialFailed() {
        post(() -> replica().participation().onDialFailed());
    }

    @Override
    public void onUnlinked(long connection, String reason) {
        post(() -> {
            discard(connection);
            replica().participation().onUnlinked(connection, reason);
        });
    }

    @Override
    public void onPartMoved(long connection) {
        post(() -> replica().participation().onPartMoved(connection));
    }

    @Override
    public void onPacket(long connection, QuorumPacket packet, ReceivedSnapshot snapshot) {
        batch.add(() -> {
            if (snapshot != null && !outgoingConnections.contains(connection)) {
                snapshot.discard(); // The connection was closed during the transfer.
                return;
            } else if (snapshot != null) {
                receivedSnapshots.put(connection, snapshot);
            }
            if (carriesTransaction(packet) && outgoingConnections.contains(connection) && !admits(connection, packet)) {
                return;
            }
            times.received(packet);
            replica().onPacket(connection, packet);
        });
    }

    private static boolean carriesTransaction(QuorumPacket packet) {
        PacketType type = packet.type();
        return packet.data() != null
                && (type == PacketType.PROPOSAL || type == PacketType.INFORM || type == PacketType.INFORM_AND_ACTIVATE);
    }

    /**
     * Posts the packets of the current poll, and the events that followed them, as one mailbox entry. The replica processes all of them
     * before the port reads more.
     */
    @Override
    public void onBurstEnd() {
        if (!batch.isEmpty()) {
            List<Runnable> events = batch;
            batch = new ArrayList<>();
            parts.replicaThread().post(() -> events.forEach(Runnable::run));
        }
    }

    /** Posts an event, in order after the packets that arrived before it. */
    private void post(Runnable event) {
        if (batch.isEmpty()) {
            parts.replicaThread().post(event);
        } else {
            batch.add(event);
        }
    }

    /** Forgets a connection that either side has closed, and discards its unsaved snapshot. */
    private void discard(long connection) {
        outgoingConnections.remove(connection);
        ReceivedSnapshot unsaved = receivedSnapshots.remove(connection);
        if (unsaved != null) {
            unsaved.discard();
        }
    }
}
