package io.paddock.server.runtime.member;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.peerport.PeerPort;
import io.paddock.server.replica.Replica;
import io.paddock.server.storage.space.LearnerSpace;
import io.paddock.server.storage.transfer.ReceivedSnapshot;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Following;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.peer.Configuration;
import io.paddock.server.zab.peer.Lack;
import io.paddock.server.zab.peer.ObserverOptions;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** Connects the replica with the other servers, through the {@link PeerPort}. Owned by the replica thread, which drives that port. */
final class PeerNetwork {

    private final ServerParts parts;
    private final MemberMemory members;
    private final RoleTimes times;
    private final IntPredicate diskAccepts;
    private final CatchUpSources catchUps;
    private final OwnClientPorts clientPorts;
    private final LinkEvents events;
    private final PeerPort port;

    /** @param diskAccepts whether this server can store a transaction of so many bytes from its leader */
    PeerNetwork(ServerParts parts, MemberMemory members, RoleTimes times, IntPredicate diskAccepts) throws IOException {
        ServerConfig config = parts.config();
        this.parts = parts;
        this.members = members;
        this.times = times;
        this.diskAccepts = diskAccepts;
        this.catchUps =
                new CatchUpSources(config, parts.memory(), parts.database().keeper());
        this.clientPorts = new OwnClientPorts(
                parts.clients().listeners(), config.ensemble().files());
        this.events = new LinkEvents(parts.replicaThread(), times, this::replica, this::admits);
        this.port = new PeerPort(
                MemberParts.port(config, parts.memory(), members::hosts),
                parts.peerLoop(),
                events,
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
        port.listen(to instanceof Establishing || to instanceof Leading);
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
        members.remember(configuration);
        clientPorts.onLine(before, configuration.current().peer(sid), port::lookUp);
        parts.tls().onMembersChanged(members.current(), members.proposed());
        port.configure(members.current(), members.proposed());
    }

    void dialObserverMaster(long sid) {
        port.dialObserverMaster(sid, observers().masterPort());
    }

    void send(long link, QuorumPacket packet) {
        times.sent(packet);
        port.send(link, packet);
    }

    void sendSnapshot(long link, long label) {
        times.sentSnapshot();
        port.sendSnapshot(link, label, catchUps.tree(replica().captureCommitted()));
    }

    void sendLackOrSnapshot(long link, Lack lack, long label) {
        Replica replica = replica();
        TreeCapture capture = replica.captureCommitted();
        Consumer<Boolean> counted =
                fromLog -> parts.replicaThread().post(fromLog ? times::sentDiff : times::sentSnapshot);
        port.sendSnapshot(
                link,
                label,
                catchUps.logOrTree(lack, capture, replica.tree().heapBytes(), replica.snapshotBytes(), counted));
    }

    /** The caller takes ownership of the snapshot. */
    ReceivedSnapshot takeSnapshot(long link) {
        return events.takeReceived(link);
    }

    void unlink(long link, String why) {
        events.discard(link);
        port.unlink(link, why);
    }

    void catchUp(long link) {
        port.catchUp(() -> events.tell(() -> replica().participation().onCaughtUp(link)));
    }
}
