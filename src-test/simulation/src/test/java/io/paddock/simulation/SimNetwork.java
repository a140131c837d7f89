package io.paddock.simulation;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.election.Notification;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What lies between the peers. Notifications are single messages of which the last one counts; a link is ordered and loses
 * only a suffix, at its end. Everything passes as bytes.
 */
final class SimNetwork {

    private static final long DIAL_TIMEOUT_MS = 300;
    /** More packets in one direction, in addition to those of a DIFF, mean that a server sends without end. */
    private static final int UNDERWAY_MAX = 5_000;

    /** From one peer to another. */
    private record Way(long from, long to) implements Comparable<Way> {
        @Override
        public int compareTo(Way other) {
            return from != other.from ? Long.compare(from, other.from) : Long.compare(to, other.to);
        }
    }

    /** @param stream that follows a SNAP packet; else null */
    private record Parcel(byte[] bytes, SimSnapshot stream) {}

    /** One direction of a link. */
    private final class Pipe {
        private final Link link;
        private final long from;
        private final long to;
        private final ArrayDeque<Parcel> underway = new ArrayDeque<>();
        private final Bandwidth bandwidth;
        private long lastArrivalMs;
        private boolean sentNewLeader;
        private long diffEnd;
        private int diffPackets;

        Pipe(Link link, long from, long to) {
            this.link = link;
            this.from = from;
            this.to = to;
            Way way = new Way(from, to);
            this.bandwidth = new Bandwidth(
                    agenda,
                    () -> bytesPerSecond.getOrDefault(way, Bandwidth.UNLIMITED),
                    this::sendPiece,
                    this::schedule);
        }

        void send(QuorumPacket packet, SimSnapshot stream) {
            WireOutput out = new WireOutput();
            packet.write(out);
            underway.add(new Parcel(out.toByteArray(), stream));
            sentNewLeader |= packet.type() == PacketType.NEW_LEADER;
            if (!sentNewLeader && packet.type() == PacketType.PROPOSAL && packet.zxid() > diffEnd) {
                diffEnd = packet.zxid();
                diffPackets += 2; // The proposal and its commit.
            }
            if (underway.size() > UNDERWAY_MAX + diffPackets) {
                throw new Broken("L8", underway.size() + " packets are on the way from " + from + " to " + to);
            }
            count(from, to);
            bandwidth.send(out.size());
            longestQueueBytes = Math.max(longestQueueBytes, bandwidth.queuedBytes());
        }

        private void sendPiece() {
            agenda.after(delayMs(), () -> {
                if (!link.broken && !isBlocked() && peers.get(to) instanceof SimPeer peer) {
                    peer.deliver(() -> peer.replica().participation().onPartMoved(link.number));
                }
            });
        }

        private void schedule() {
            lastArrivalMs = Math.max(lastArrivalMs, agenda.nowMs() + delayMs());
            agenda.at(lastArrivalMs, this::arrive);
        }

        private boolean isBlocked() {
            return isCut(from, to) || stalled.contains(link.there.to) || agenda.nowMs() < link.backsOffUntilMs;
        }

        private void arrive() {
            if (underway.isEmpty() || link.broken) {
                return;
            }
            if (congestionMs > 0) {
                link.worksSinceMs = agenda.nowMs() + 2 * congestionMs;
            }
            if (!bytesPerSecond.isEmpty() && underway.size() > 1) {
                link.worksSinceMs = Math.max(link.worksSinceMs, agenda.nowMs());
            }
            if (isBlocked()) {
                link.worksSinceMs = Math.max(link.worksSinceMs, agenda.nowMs());
                lastArrivalMs = agenda.nowMs() + 20;
                agenda.at(lastArrivalMs, this::arrive);
                return;
            }
            Parcel parcel = underway.remove();
            peers.get(to).receive(link.number, QuorumPacket.read(new WireInput(parcel.bytes)), parcel.stream);
        }
    }

    /** A connection to a quorum port. */
    private final class Link {
        private final long number;
        private final Pipe there;
        private final Pipe back;
        private boolean broken;
        private long worksSinceMs = agenda.nowMs();
        /** Until then, TCP waits for its next retransmission. */
        private long backsOffUntilMs;

        Link(long number, long dialler, long acceptor) {
            this.number = number;
            this.there = new Pipe(this, dialler, acceptor);
            this.back = new Pipe(this, acceptor, dialler);
        }

        Pipe from(long sid) {
            return there.from == sid ? there : back;
        }
    }

    private final Agenda agenda;
    private final Luck luck;
    private final TreeMap<Long, Party> peers;
    private final TreeMap<Long, Link> links = new TreeMap<>();
    private final TreeSet<Way> cut = new TreeSet<>();
    /** By the number of the link: the way by which its other end would have learned of it. */
    private final TreeMap<Long, Way> closedBehindCut = new TreeMap<>();

    private final TreeSet<Way> blocked = new TreeSet<>();
    /** What each connection on that way carries. Other ways have no limit. */
    private final TreeMap<Way, Long> bytesPerSecond = new TreeMap<>();

    private final TreeSet<Long> stalled = new TreeSet<>();
    /** Names that a server cannot resolve (true), or resolves to an old address (false). */
    private final TreeMap<Way, Boolean> wrongNames = new TreeMap<>();

    private final TreeMap<Way, Long> lastNotificationMs = new TreeMap<>();
    /** What was said last on each way. */
    private final TreeMap<Way, byte[]> lastNotifications = new TreeMap<>();

    private final NotificationRate notificationRate = new NotificationRate();

    private final TreeMap<Way, Integer> sent = new TreeMap<>();
    private double halfOpen;
    private double stale;
    private long delayMsMin;
    private long delayMsMax = 4;
    private long lastLink;
    /** Open connections work, but no new one opens, as with an expired certificate or a full conntrack table. */
    private boolean refusesNew;

    private long congestionMs;
    private long longestQueueBytes;

    SimNetwork(Agenda agenda, Luck luck, TreeMap<Long, Party> peers) {
        this.agenda = agenda;
        this.luck = luck;
        this.peers = peers;
    }

    void faults(double newHalfOpen, double newStale, long newDelayMsMax) {
        halfOpen = newHalfOpen;
        stale = newStale;
        delayMsMax = newDelayMsMax;
    }

    /** Each way takes so much longer. */
    void lengthen(long wayMs) {
        delayMsMin = wayMs;
    }

    /** Each way takes so much longer, as a fault; 0 to end it. */
    void congest(long wayMs) {
        long worksMs = agenda.nowMs() + 2 * Math.max(wayMs, congestionMs);
        links.values().forEach(link -> link.worksSinceMs = Math.max(link.worksSinceMs, worksMs));
        congestionMs = wayMs;
    }

    /** Limits the bandwidth of the quorum connections in one direction. A snapshot's stream takes no time. */
    void limit(long from, long to, long newBytesPerSecond) {
        bytesPerSecond.put(new Way(from, to), newBytesPerSecond);
    }

    /** The most bytes that have waited in one direction of any connection. */
    long longestQueueBytes() {
        return longestQueueBytes;
    }

    /** Limits both directions between that server and all others. */
    void limitLinksOf(long sid, long newBytesPerSecond) {
        for (long other : peers.keySet()) {
            limit(sid, other, newBytesPerSecond);
            limit(other, sid, newBytesPerSecond);
        }
    }

    void removeLimits() {
        bytesPerSecond.clear();
    }

    void refuseNewConnections(boolean whether) {
        refusesNew = whether;
    }

    /** Mends the cuts. New connections work at once, but each link that was cut stays silent for up to that long. */
    void mendWithBackoff(long msMax) {
        for (Link link : links.values()) {
            if (isCut(link.there.from, link.there.to) || isCut(link.there.to, link.there.from)) {
                link.backsOffUntilMs = agenda.nowMs() + luck.between(0, msMax);
            }
        }
        cut.clear();
    }

    private long delayMs() {
        return congestionMs + delayMsMin + luck.between(0, delayMsMax);
    }

    /** How many packets and notifications each has sent to each since this was asked last. */
    Map<String, Integer> takeCounts() {
        Map<String, Integer> taken = new TreeMap<>();
        sent.forEach((way, count) -> taken.put(way.from + " to " + way.to, count));
        sent.clear();
        return taken;
    }

    private void count(long from, long to) {
        sent.merge(new Way(from, to), 1, Integer::sum);
    }

    /** Somebody takes the place of the peer with that sid. */
    void replace(long sid, Party by) {
        peers.put(sid, by);
    }

    /** Who is at the other end; null if the link is broken. */
    Party otherEnd(long from, long number) {
        Link link = links.get(number);
        return link == null || link.broken ? null : peers.get(link.from(from).to);
    }

    /** Whether the link has been open for that long, and no partition has delayed a packet on it. */
    boolean hasWorkedFor(long number, long ms) {
        Link link = links.get(number);
        return link != null && !link.broken && agenda.nowMs() - link.worksSinceMs >= ms;
    }

    /** Whether the link is open, and no fault holds back its packets now. */
    boolean passesPackets(long number) {
        Link link = links.get(number);
        return link != null && !link.broken && !link.there.isBlocked() && !link.back.isBlocked();
    }

    long roundTripMsMax() {
        return 2 * (congestionMs + delayMsMin + delayMsMax);
    }

    // Partitions.

    void cut(long from, long to) {
        cut.add(new Way(from, to));
    }

    /** The quorum port of one cannot be reached by the other, while its election port can. */
    void block(long from, long to) {
        blocked.add(new Way(from, to));
    }

    /** A proxy accepts connections to this server's quorum port and forwards nothing. The election port still works. */
    void stallQuorumPort(long sid) {
        stalled.add(sid);
    }

    void mend() {
        stalled.clear();
        cut.clear();
        blocked.clear();
    }

    /**
     * One server cannot open connections to the other. An election connection is always opened by the server with the higher sid.
     *
     * @param failsAtOnce true if the lookup fails; false if it gives an old address, where nothing responds
     */
    void misresolve(long from, long to, boolean failsAtOnce) {
        wrongNames.put(new Way(from, to), failsAtOnce);
    }

    void resolve(long from, long to) {
        wrongNames.remove(new Way(from, to));
    }

    void resolveAll() {
        wrongNames.clear();
    }

    boolean isCut(long from, long to) {
        return cut.contains(new Way(from, to));
    }

    // The election port.

    void notify(long from, long to, Notification notification) {
        count(from, to);
        notificationRate.onSent(from, to, agenda.nowMs());
        Way way = new Way(from, to);
        byte[] bytes = notification.toBytes();
        lastNotifications.put(way, bytes);
        send(way, bytes, true);
    }

    private void send(Way way, byte[] bytes, boolean mayComeLater) {
        long atMs = Math.max(lastNotificationMs.getOrDefault(way, 0L), agenda.nowMs() + delayMs());
        lastNotificationMs.put(way, atMs);
        agenda.at(atMs, () -> deliver(way, bytes, mayComeLater));
    }

    /** Opens a new election connection. Each end then repeats its last notification, however old. The kernel accepts for a paused process. */
    void reconnect(long from, long to) {
        agenda.after(2 * delayMs(), () -> {
            boolean resolves = !wrongNames.containsKey(new Way(Math.max(from, to), Math.min(from, to)));
            if (!refusesNew
                    && resolves
                    && !isCut(from, to)
                    && !isCut(to, from)
                    && peers.get(to).isUp()) {
                connected(new Way(from, to));
                connected(new Way(to, from));
            }
        });
    }

    private void connected(Way way) {
        if (peers.get(way.from) instanceof SimPeer peer) {
            peer.reachable(way.to, true);
            peer.afterwards(0, () -> {
                if (lastNotifications.containsKey(way)) {
                    send(way, lastNotifications.get(way), false);
                }
            });
        }
    }

    /** A process has begun: new connections to it may begin with what was said last, however long ago that was. */
    void begun(long sid) {
        for (Map.Entry<Way, byte[]> said : lastNotifications.entrySet()) {
            Way way = said.getKey();
            if (way.to == sid
                    && stale > 0
                    && luck.chance(stale)
                    && peers.get(way.from).isUp()) {
                send(way, said.getValue(), false);
            }
        }
    }

    private void deliver(Way way, byte[] bytes, boolean mayComeLater) {
        if (isCut(way.from, way.to) || isCut(way.to, way.from)) {
            if (mayComeLater && luck.chance(stale)) {
                agenda.after(luck.between(100, 5_000), () -> deliver(way, bytes, false));
            }
            return;
        }
        if (wrongNames.containsKey(new Way(Math.max(way.from, way.to), Math.min(way.from, way.to)))) {
            if (wrongNames.getOrDefault(way, false)) {
                peers.get(way.from).reachable(way.to, false);
            }
            return;
        }
        Party to = peers.get(way.to);
        if (to.isUp()) {
            to.hear(way.from, Notification.read(bytes));
        } else {
            peers.get(way.from).reachable(way.to, false);
        }
    }

    // The quorum port.

    void dial(long from, long to) {
        dial(from, to, Party::listens);
    }

    void dial(long from, long to, Predicate<Party> listens) {
        agenda.after(delayMs(), () -> {
            Party acceptor = peers.get(to);
            Boolean failsAtOnce = wrongNames.get(new Way(from, to));
            if (failsAtOnce != null) {
                agenda.after(
                        failsAtOnce ? 0 : DIAL_TIMEOUT_MS, () -> peers.get(from).dialFailed());
            } else if (stalled.contains(to)) {
                Link link = new Link(++lastLink, from, to);
                links.put(link.number, link);
                peers.get(from).linked(link.number, to);
            } else if (refusesNew || isCut(from, to) || isCut(to, from) || blocked.contains(new Way(from, to))) {
                agenda.after(DIAL_TIMEOUT_MS, () -> peers.get(from).dialFailed());
            } else if (!listens.test(acceptor)) {
                agenda.after(delayMs(), () -> peers.get(from).dialFailed());
            } else {
                Link link = new Link(++lastLink, from, to);
                links.put(link.number, link);
                acceptor.linked(link.number, -1);
                peers.get(from).linked(link.number, to);
            }
        });
    }

    void send(long from, long number, QuorumPacket packet, SimSnapshot stream) {
        Link link = links.get(number);
        if (link == null || link.broken) {
            // The other end is gone: its machine answers so, if it can be reached.
            Way back = closedBehindCut.get(number);
            if (back == null || !(isCut(back.from, back.to) || isCut(back.to, back.from))) {
                closedBehindCut.remove(number);
                agenda.after(delayMs() + 1, () -> peers.get(from).unlinked(number, "connection reset"));
            }
            return;
        }
        link.from(from).send(packet, stream);
    }

    /** One end closes. What it has sent before still arrives, and then the other end learns of it. */
    void close(long by, long number) {
        Link link = links.get(number);
        if (link != null && !link.broken) {
            long other = link.from(by).to;
            long atMs = Math.max(link.from(by).lastArrivalMs, agenda.nowMs() + delayMs());
            agenda.at(Math.max(atMs, link.backsOffUntilMs), () -> end(link, other, isCut(by, other)));
        }
    }

    private void end(Link link, long survivor, boolean unnoticed) {
        link.broken = true;
        links.remove(link.number);
        if (unnoticed) {
            closedBehindCut.put(link.number, new Way(link.from(survivor).to, survivor));
        } else {
            peers.get(survivor).unlinked(link.number, "closed by the other end");
        }
    }

    /** A machine or process is gone. */
    void gone(long sid, boolean noticed) {
        lastNotifications.keySet().removeIf(way -> way.from == sid);
        for (Link link : List.copyOf(links.values())) {
            if (link.there.from == sid || link.there.to == sid) {
                long other = link.from(sid).to;
                link.broken = true;
                links.remove(link.number);
                if (noticed) {
                    agenda.after(delayMs(), () -> peers.get(other).unlinked(link.number, "connection reset"));
                }
            }
        }
    }

    /** All links of that server break, and both ends learn of it. */
    void breakLinksOf(long sid) {
        for (Link link : List.copyOf(links.values())) {
            if (link.there.from == sid || link.there.to == sid) {
                end(link, link.there.from, false);
                end(link, link.there.to, false);
            }
        }
    }

    /** Some link breaks, and each end learns of it, or not. */
    void breakOne() {
        List<Link> all = new ArrayList<>(links.values());
        if (all.isEmpty()) {
            return;
        }
        Link link = all.get(luck.below(all.size()));
        link.broken = true;
        links.remove(link.number);
        boolean oneIsDeaf = luck.chance(halfOpen);
        long deaf = luck.chance(0.5) ? link.there.from : link.there.to;
        for (long sid : new long[] {link.there.from, link.there.to}) {
            if (!oneIsDeaf || sid != deaf) {
                agenda.after(delayMs() * 5, () -> peers.get(sid).unlinked(link.number, "connection reset"));
            }
        }
    }

    /** Cuts random pairs of these servers, in one direction or both, and mends all cuts later. */
    void partition(Set<Long> sids, Luck choice) {
        for (long from : sids) {
            for (long to : sids) {
                if (from != to && choice.chance(0.3)) {
                    cut(from, to);
                    if (choice.chance(0.7)) {
                        cut(to, from);
                    }
                }
            }
        }
        agenda.after(choice.between(100, 6_000), this::mend);
    }
}
