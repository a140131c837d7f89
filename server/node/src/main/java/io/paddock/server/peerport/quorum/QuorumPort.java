package io.paddock.server.peerport.quorum;

import io.netty.channel.Channel;
import io.netty.util.concurrent.ScheduledFuture;
import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.auth.PeerSaslService;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.metrics.LearnerView;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.peerport.authentication.IncomingSaslHandler;
import io.paddock.server.peerport.authentication.OutgoingSaslHandler;
import io.paddock.server.peerport.authentication.SaslStepRunner;
import io.paddock.server.peerport.names.Endpoint;
import io.paddock.server.peerport.transport.Dialler;
import io.paddock.server.peerport.transport.KnownMembers;
import io.paddock.server.peerport.transport.PeerEvents;
import io.paddock.server.peerport.transport.PeerPortOptions;
import io.paddock.server.peerport.transport.RejectedConnectionLog;
import io.paddock.server.peerport.transport.Sockets;
import io.paddock.server.peerport.transport.Strangers;
import io.paddock.server.storage.transfer.ReceivedSnapshot;
import io.paddock.server.storage.transfer.SnapshotIntake;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.QuorumPacket;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jctools.queues.atomic.MpscUnboundedAtomicArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The quorum port or that for observers while it is open, the dial to that of another server, and the links that come of both. Owned by the event
 * loop, but for what is sent, which any thread puts into the links.
 */
public final class QuorumPort {

    private static final Logger LOG = LoggerFactory.getLogger(QuorumPort.class);

    /** What is sent and not flushed leaves after so long. A member flushes behind each step, and should not be woken for this. */
    private static final int FLUSH_MS = 1_000;

    /**
     * A learner is often a moment earlier than its leader, which opens its port when it knows that it is one: a dial that is
     * refused is repeated for about 100 ms before it has failed. But not the next dial to the same server.
     */
    private static final long EARLY_REDIALS_NANOS = 100_000_000;

    private static final int EARLY_REDIAL_MS = 8;
    private static final long SAME_ATTEMPT_NANOS = 2_000_000_000L;

    /** A link that ends so soon has come to nothing. */
    private static final long SHORT_LINK_NANOS = 1_000_000_000L;

    /** What a znode has besides its path and data, generously. */
    private static final int RECORD_OVERHEAD_BYTES = 1 << 10;

    private final PeerPortOptions options;
    private final KnownMembers members;
    private final PeerEvents events;
    private final Sockets sockets;
    private final Dialler dialler;
    private final Dialler.Opening opening;
    private final CatchUpHelpers helpers;
    private SnapshotIntake intake = SnapshotIntake.IN_MEMORY;
    private final PacketCodec codec;
    private final RejectedConnectionLog complaints = new RejectedConnectionLog("quorum");
    private final Strangers strangers;
    private final LogLimiter repetitions = new LogLimiter(60, " (repeated %s times since the last message)", 1_000);

    private final ConcurrentHashMap<Long, Link> links = new ConcurrentHashMap<>();
    private final MpscUnboundedAtomicArrayQueue<Link> dirty = new MpscUnboundedAtomicArrayQueue<>(64);
    private final AtomicBoolean flushing = new AtomicBoolean();

    private final Listening listening;

    private Dialler.Attempt dialling;
    private ScheduledFuture<?> redial;
    private long refusedSid = -1;
    private long refusedNanos;
    /** Why the last dial failed, so that the log tells it once. */
    private String dialTrouble = "";

    /** For the trees that are received: clients must not guess them. */
    private final Random seeds = new Random();

    private long lastLink;
    private ScheduledFuture<?> flusher;
    private boolean burstOpen;
    private boolean closed;

    public QuorumPort(
            PeerPortOptions options,
            KnownMembers members,
            PeerEvents events,
            Sockets sockets,
            Dialler dialler,
            SaslStepRunner loginHelpers,
            CatchUpHelpers helpers) {
        this.options = options;
        this.members = members;
        this.events = events;
        this.sockets = sockets;
        this.dialler = dialler;
        this.helpers = helpers;
        this.codec = new PacketCodec(options.packetBytesMax());
        this.strangers = new Strangers(options.identifyMsMax(), complaints);
        PeerSaslService logins = options.logins();
        this.opening = logins != null && logins.logsIn()
                ? (channel, host, opened) ->
                        channel.pipeline().addLast(new OutgoingSaslHandler(logins, loginHelpers, host, opened))
                : Dialler.AT_ONCE;
        this.listening = new Listening(
                options,
                members,
                sockets,
                dialler,
                channel -> {
                    if (logins != null) {
                        channel.pipeline().addLast(new IncomingSaslHandler(logins, loginHelpers, complaints, false));
                    }
                    channel.pipeline().addLast(new LinkHandler(this, null));
                },
                complaints);
    }

    // Any thread.

    public void send(long number, QuorumPacket packet) {
        Link link = links.get(number);
        if (link != null && !link.add(packet)) {
            String why = "it reads too slowly: more than " + link.bytesMax() + " bytes are queued"
                    + (link.catchesUp() ? " during its synchronization (paddock.catchUpBytesMax)" : "");
            execute(() -> end(link, why));
        }
    }

    public void sendSnapshot(long number, long label, SnapshotSource source) {
        Link link = links.get(number);
        if (link == null) {
            source.close();
        } else {
            link.addSnapshot(label, source);
        }
    }

    public void unlink(long number, String why) {
        Link link = links.remove(number);
        if (link != null && link.markEnded()) {
            String ending = repetitions.tryLog(link.peer() + why, System.nanoTime());
            if (ending != null) {
                LOG.info("Closing the quorum connection with {}: {}{}", link, why, ending);
            } else {
                LOG.debug("Closing the quorum connection with {}, again: {}", link, why);
            }
            noteEnd(link);
            link.addEnd();
            execute(link::endSoon);
        }
    }

    public void flush() {
        if (!dirty.isEmpty() && !flushing.getAndSet(true)) {
            execute(this::drain);
        }
    }

    private void drain() {
        flushing.set(false);
        for (Link link = dirty.poll(); link != null; link = dirty.poll()) {
            link.drain();
        }
    }

    // Opening and closing.

    public void listen(boolean wanted) {
        if (closed) {
            return;
        }
        if (wanted) {
            listening.open(LearnerPort.OF_LEADER);
        } else if (listening.close()) {
            strangers.closeAll();
            for (Link link : List.copyOf(links.values())) {
                if (link.dialled() == EnsembleRole.INBOUND) {
                    unlink(link.number(), "this server is no longer the leader");
                }
            }
        }
    }

    public void listenForObservers(int port) {
        if (!closed) {
            listening.open(LearnerPort.ofObserverMaster(port));
        }
    }

    public void prepareToListen() {
        if (!closed) {
            listening.prepare();
        }
    }

    public void onMembersChanged() {
        listening.followOwnAddress();
    }

    // Dialling.

    public void dial(long sid, LearnerPort port) {
        giveUpDialling();
        boolean again = sid == refusedSid && System.nanoTime() - refusedNanos < SAME_ATTEMPT_NANOS;
        dial(sid, port, System.nanoTime() + (again ? 0 : EARLY_REDIALS_NANOS));
    }

    private void dial(long sid, LearnerPort port, long redialsEndNanos) {
        Peer peer = members.peer(sid);
        List<Endpoint> where = peer == null ? List.of() : port.where().apply(peer);
        int timeoutMs = Math.min(options.cnxTimeoutMs(), Math.multiplyExact(options.tickMs(), options.initLimit()));
        dialling = dialler.dial(where, timeoutMs, opening, new Dialler.Outcome() {
            @Override
            public void connected(Channel channel) {
                dialling = null;
                onDialled(sid, channel);
            }

            @Override
            public void failed(String why) {
                Dialler.Attempt attempt = dialling;
                dialling = null;
                if (System.nanoTime() - redialsEndNanos < 0 && attempt.wasRefused()) {
                    redial = sockets.loop()
                            .schedule(() -> dial(sid, port, redialsEndNanos), EARLY_REDIAL_MS, TimeUnit.MILLISECONDS);
                } else {
                    onDialFailed(sid, port, why, attempt);
                }
            }
        });
    }

    private void giveUpDialling() {
        if (dialling != null) {
            dialling.cancel();
            dialling = null;
        }
        if (redial != null) {
            redial.cancel(false);
            redial = null;
        }
    }

    private void onDialled(long sid, Channel channel) {
        dialTrouble = "";
        Link link = link(sid, sid, channel);
        channel.pipeline().addLast(new LinkHandler(this, link));
        tellMade(link);
        events.onLinked(link.number(), sid);
        channel.config().setAutoRead(true);
    }

    private void onDialFailed(long sid, LearnerPort port, String why, Dialler.Attempt attempt) {
        if (!why.equals(dialTrouble)) {
            dialTrouble = why;
            LOG.atLevel(attempt.level()).log("Server {} cannot be reached on its {}: {}", sid, port, why);
        }
        refusedSid = sid;
        refusedNanos = System.nanoTime();
        events.onDialFailed();
    }

    /** Where the learners are that have come here. Any thread. */
    public Map<Long, InetSocketAddress> learners() {
        Map<Long, InetSocketAddress> learners = new TreeMap<>();
        for (Link link : links.values()) {
            if (link.dialled() == EnsembleRole.INBOUND) {
                learners.put(link.peer(), link.remote());
            }
        }
        return learners;
    }

    public List<LearnerView> learnerLinks() {
        return links.values().stream()
                .filter(link -> link.dialled() == EnsembleRole.INBOUND)
                .map(Link::describe)
                .sorted(Comparator.comparingLong(LearnerView::sid))
                .toList();
    }

    public void resetObserverTraffic() {
        links.values().forEach(Link::resetIfObserver);
    }

    /** Ends the link that a learner has made, as if the network had. */
    public void endLearner(long sid, String why) {
        for (Link link : List.copyOf(links.values())) {
            if (link.dialled() == EnsembleRole.INBOUND && link.peer() == sid) {
                end(link, why);
            }
        }
    }

    // For its links.

    boolean execute(Runnable task) {
        return sockets.execute(task);
    }

    void onDirty(Link link) {
        dirty.offer(link);
    }

    PeerPortOptions options() {
        return options;
    }

    Sockets sockets() {
        return sockets;
    }

    CatchUpHelpers.Lane helpers(boolean forObserver) {
        return helpers.sendingTo(forObserver);
    }

    PacketCodec codec() {
        return codec;
    }

    RejectedConnectionLog complaints() {
        return complaints;
    }

    Strangers strangers() {
        return strangers;
    }

    private Link link(long dialled, long peer, Channel channel) {
        Link link = new Link(this, ++lastLink, dialled, peer, channel);
        links.put(link.number(), link);
        if (flusher == null) {
            flusher =
                    sockets.loop().scheduleWithFixedDelay(this::flushOrRest, FLUSH_MS, FLUSH_MS, TimeUnit.MILLISECONDS);
        }
        return link;
    }

    private void flushOrRest() {
        drain();
        if (links.isEmpty()) {
            flusher.cancel(false);
            flusher = null;
        }
    }

    /** The other end has shown that it is a learner. */
    Link accept(Channel channel, QuorumPacket first) {
        Link link = link(EnsembleRole.INBOUND, sid(first), channel);
        link.onFirst(first);
        tellMade(link);
        events.onLinked(link.number(), EnsembleRole.INBOUND);
        return link;
    }

    /** Who is sent away at once comes again and again; all others are told of. */
    private void tellMade(Link link) {
        if (repetitions.isSuppressed(shortLinksOf(link), System.nanoTime())) {
            LOG.debug("Opened a quorum connection with {}, again", link);
        } else {
            LOG.info("Opened a quorum connection with {}", link);
        }
    }

    private void noteEnd(Link link) {
        if (isShort(link)) {
            repetitions.tryLog(shortLinksOf(link), System.nanoTime());
        }
    }

    private static String shortLinksOf(Link link) {
        return "short links of " + link.peer();
    }

    private static boolean isShort(Link link) {
        return System.nanoTime() - link.madeNanos() < SHORT_LINK_NANOS;
    }

    private static long sid(QuorumPacket first) {
        try {
            return LearnerInfo.read(first.data()).sid();
        } catch (MalformedRecord e) {
            return -1; // The core will say what is wrong with it.
        }
    }

    void tell(Link link, QuorumPacket packet, ReceivedSnapshot snapshot) {
        if (!link.ended()) {
            link.onReceived(packet);
            events.onPacket(link.number(), packet, snapshot);
            endBurstLater();
        }
    }

    /** The burst ends when every connection that was ready in this turn of the loop has been read. */
    private void endBurstLater() {
        if (!burstOpen) {
            burstOpen = true;
            execute(() -> {
                burstOpen = false;
                events.onBurstEnd();
            });
        }
    }

    /** Some of a snapshot has got through. */
    void tellMoved(Link link) {
        if (link.mayTellMoved()) {
            events.onPartMoved(link.number());
        }
    }

    public void receiveBy(SnapshotIntake newIntake) {
        intake = newIntake;
    }

    /** The stream behind that packet begins. */
    SnapshotReceiving receive(QuorumPacket snap, SnapshotReceiving.Outcome outcome) {
        long recordBytesMax = 2 * options.packetBytesMax() + RECORD_OVERHEAD_BYTES;
        SnapshotReceiving receiving =
                new SnapshotReceiving(sockets, seeds.nextLong(), snap.zxid(), recordBytesMax, outcome);
        receiving.start(helpers.receiving(), intake);
        return receiving;
    }

    /** Ends it at once, and tells why. Does nothing the second time. */
    void end(Link link, String why) {
        links.remove(link.number());
        if (link.markEnded()) {
            String ending = isShort(link) ? repetitions.tryLog(link.peer() + why, System.nanoTime()) : "";
            if (ending != null) {
                LOG.info("Lost the quorum connection with {}: {}{}", link, why, ending);
            } else {
                LOG.debug("Lost the quorum connection with {}, again: {}", link, why);
            }
            noteEnd(link);
            events.onUnlinked(link.number(), why);
        }
        link.channel().close();
    }

    public void close() {
        listen(false);
        closed = true;
        giveUpDialling();
        for (Link link : List.copyOf(links.values())) {
            links.remove(link.number());
            link.markEnded();
            link.channel().close();
        }
    }
}
