package io.paddock.server.runtime.member;

import io.paddock.server.election.Notification;
import io.paddock.server.peerport.transport.PeerEvents;
import io.paddock.server.replica.Replica;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.storage.transfer.ReceivedSnapshot;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What the peer port tells, between two steps of the replica thread: it is posted, for the next one, with all the packets that
 * were found together as one entry.
 *
 * <p>Owned by the replica thread, which drives the peer port.
 */
final class LinkEvents implements PeerEvents {

    /** Sees each packet that carries a transaction from a leader, before the replica does. */
    interface Admission {
        /** Returns false if it has ended the link instead. */
        boolean admits(long link, QuorumPacket packet);
    }

    private final ReplicaThread replicaThread;
    private final RoleTimes times;
    private final Admission admission;
    private final Supplier<Replica> replica;

    /** Trees that were received, by link, until they are saved. */
    private final Map<Long, ReceivedSnapshot> received = new HashMap<>();

    /** Links that were dialled and have not ended. A dial that was given up may still bring one beside the one in use. */
    private final Set<Long> dialledLinks = new HashSet<>();

    /** Packets, and what was told behind them, since the port began to look at its connections. */
    private List<Runnable> burst = new ArrayList<>();

    /** @param replica asked for when something is told to it */
    LinkEvents(ReplicaThread replicaThread, RoleTimes times, Supplier<Replica> replica, Admission admission) {
        this.admission = admission;
        this.replicaThread = replicaThread;
        this.times = times;
        this.replica = replica;
    }

    /** The tree that came over that link, which is kept here no longer. */
    ReceivedSnapshot takeReceived(long link) {
        return received.remove(link);
    }

    @Override
    public void onNotification(long from, Notification notification) {
        tell(() -> replica.get().participation().onNotification(from, notification));
    }

    @Override
    public void onReachable(long peer, boolean reachable) {
        tell(() -> replica.get().participation().onReachable(peer, reachable));
    }

    @Override
    public void onLinked(long link, long dialled) {
        tell(() -> {
            if (dialled != EnsembleRole.INBOUND) {
                dialledLinks.add(link);
            }
            replica.get().participation().onLinked(link, dialled);
        });
    }

    @Override
    public void onDialFailed() {
        tell(() -> replica.get().participation().onDialFailed());
    }

    @Override
    public void onUnlinked(long link, String why) {
        tell(() -> {
            discard(link);
            replica.get().participation().onUnlinked(link, why);
        });
    }

    @Override
    public void onPartMoved(long link) {
        tell(() -> replica.get().participation().onPartMoved(link));
    }

    @Override
    public void onPacket(long link, QuorumPacket packet, ReceivedSnapshot snapshot) {
        burst.add(() -> {
            if (snapshot != null && !dialledLinks.contains(link)) {
                snapshot.discard(); // The link was ended while it was on its way.
                return;
            } else if (snapshot != null) {
                received.put(link, snapshot);
            }
            if (carriesTransaction(packet) && dialledLinks.contains(link) && !admission.admits(link, packet)) {
                return;
            }
            times.received(packet);
            replica.get().onPacket(link, packet);
        });
    }

    private static boolean carriesTransaction(QuorumPacket packet) {
        PacketType type = packet.type();
        return packet.data() != null
                && (type == PacketType.PROPOSAL || type == PacketType.INFORM || type == PacketType.INFORM_AND_ACTIVATE);
    }

    /** One entry, however many they are: all of it is done in the next step, before more is read. */
    @Override
    public void onBurstEnd() {
        if (!burst.isEmpty()) {
            List<Runnable> events = burst;
            burst = new ArrayList<>();
            replicaThread.post(() -> events.forEach(Runnable::run));
        }
    }

    /** Behind the packets that came before. */
    void tell(Runnable event) {
        if (burst.isEmpty()) {
            replicaThread.post(event);
        } else {
            burst.add(event);
        }
    }

    /** The link has ended, here or there: what is still on its way over it is nobody's. */
    void discard(long link) {
        dialledLinks.remove(link);
        ReceivedSnapshot untaken = received.remove(link);
        if (untaken != null) {
            untaken.discard();
        }
    }
}
