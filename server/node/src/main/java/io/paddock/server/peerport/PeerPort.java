package io.paddock.server.peerport;

import io.netty.channel.Channel;
import io.paddock.server.election.Notification;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.metrics.LearnerView;
import io.paddock.server.peerport.authentication.SaslStepRunner;
import io.paddock.server.peerport.election.ElectionPort;
import io.paddock.server.peerport.names.Endpoint;
import io.paddock.server.peerport.names.MemberNames;
import io.paddock.server.peerport.quorum.CatchUpHelpers;
import io.paddock.server.peerport.quorum.LearnerPort;
import io.paddock.server.peerport.quorum.QuorumPort;
import io.paddock.server.peerport.quorum.SnapshotSource;
import io.paddock.server.peerport.transport.Dialler;
import io.paddock.server.peerport.transport.HelperThreads;
import io.paddock.server.peerport.transport.KnownMembers;
import io.paddock.server.peerport.transport.PeerEvents;
import io.paddock.server.peerport.transport.PeerLoop;
import io.paddock.server.peerport.transport.PeerPortOptions;
import io.paddock.server.peerport.transport.PeerTls;
import io.paddock.server.peerport.transport.Retransmission;
import io.paddock.server.peerport.transport.Sockets;
import io.paddock.server.storage.transfer.SnapshotIntake;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The connections of this server to the other servers of its ensemble. Any thread may call it. Only {@link #start},
 * {@link #leave} and {@link #close} wait, for the driver of its {@link PeerLoop}; {@link #start} is not for that thread itself.
 * Events come on it.
 *
 * <p>A call that ends a link or a dial crosses events that are on their way: whoever gets these knows links by their number.
 */
public final class PeerPort implements AutoCloseable {

    private static final int NAME_THREADS = 4;
    private static final int LOGIN_THREADS = 2;

    private static final int CLOSE_MS_MAX = 2_000;

    private final KnownMembers members;
    private final Sockets sockets;
    private final ExecutorService names = HelperThreads.pool("paddock-peer-names", NAME_THREADS);
    private final CatchUpHelpers catchUps;
    private final ExecutorService logins = HelperThreads.pool("paddock-peer-login", LOGIN_THREADS);
    private final ElectionPort election;
    private final QuorumPort quorum;
    private final AtomicBoolean left = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * @param loop of its own, which it closes with itself
     * @param tls how connections are encrypted; null for not at all
     * @param wires is given each connection, on the loop, before anything is read of it
     */
    public PeerPort(PeerPortOptions options, PeerLoop loop, PeerEvents events, PeerTls tls, Consumer<Channel> wires) {
        this(options, loop, events, tls, wires, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    /** @param clockMs by which the election port judges what is old */
    PeerPort(
            PeerPortOptions options,
            PeerLoop loop,
            PeerEvents events,
            PeerTls tls,
            Consumer<Channel> wires,
            LongSupplier clockMs) {
        catchUps = new CatchUpHelpers(options.observerSyncBytesMax());
        int limitTicks = Math.max(options.initLimit(), options.syncLimit());
        Retransmission retransmission =
                new Retransmission(Math.multiplyExact(options.tickMs(), limitTicks), options.leaderTimeoutMs());
        sockets = new Sockets(loop, options.tcpKeepAlive(), retransmission, tls, wires);
        MemberNames memberNames = new MemberNames(sockets.loop(), names, InetAddress::getAllByName);
        Dialler dialler = new Dialler(sockets, sockets.dialler(), memberNames);
        SaslStepRunner loginHelpers = new SaslStepRunner(sockets, logins);
        members = new KnownMembers(options.sid(), options.ensemble());
        election = new ElectionPort(options, members, events, sockets, dialler, loginHelpers, clockMs);
        memberNames.trust(election::vouchesFor);
        quorum = new QuorumPort(options, members, events, sockets, dialler, loginHelpers, catchUps);
    }

    /** So many observers at a time are sent a snapshot, and so many transactions from the log; the others wait. Both are 1 or more. */
    public void limitObserverSyncs(int snapshotsMax, int diffsMax) {
        catchUps.limitObservers(snapshotsMax, diffsMax);
    }

    /** Snapshots that come from now on are read by this. */
    public void receiveBy(SnapshotIntake intake) {
        sockets.execute(() -> quorum.receiveBy(intake));
    }

    /**
     * Binds the election port.
     *
     * @throws IOException if that is impossible; the message says for an operator what to do
     */
    public void start() throws IOException {
        try {
            election.start();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the election port is opened", e);
        }
    }

    /**
     * The members are others, or others are proposed: those are reached too. Connections that there are stay.
     *
     * @param proposed the same if none are
     */
    public void configure(Ensemble current, Ensemble proposed) {
        sockets.execute(() -> {
            List<Endpoint> before = Endpoint.electionPorts(members.own());
            members.set(current, proposed);
            election.onMembersChanged(before, names);
            quorum.onMembersChanged();
        });
    }

    /**
     * Whether learners are accepted: while this server is establishing itself as a leader or leads. Otherwise the quorum port
     * is closed and the links that came by it end, without {@code onUnlinked}. A port that cannot be bound is an error in the
     * log and is tried again.
     */
    public void listen(boolean open) {
        sockets.execute(() -> quorum.listen(open));
    }

    /** Opens that port instead of the quorum port, which has to be closed. {@code listen(false)} closes it. */
    public void listenForObservers(int port) {
        sockets.execute(() -> quorum.listenForObservers(port));
    }

    /**
     * An election begins in which this server may become the leader: for a second the quorum port is bound already, and accepts
     * nobody before {@link #listen}. Who dials it waits instead of being refused. {@code listen(false)} ends that too.
     */
    public void prepareToListen() {
        sockets.execute(quorum::prepareToListen);
    }

    /**
     * Sends to a peer's election port, connecting if needed. Replaces what was not delivered yet. Not for this server itself.
     */
    public void notify(long sid, Notification notification) {
        sockets.execute(() -> election.notify(sid, notification));
    }

    /** Opens a new election connection to that server. The old one stays until the new one is open. */
    public void reconnect(long sid) {
        sockets.execute(() -> election.reconnect(sid));
    }

    /**
     * Connects to a peer's quorum port: answered by {@code onLinked(link, sid)} or {@code onDialFailed}. A dial that is under
     * way is given up, without an answer. Names are resolved anew, and all addresses of the peer are tried. What is refused at
     * first is tried for another 100 ms, as a leader may not have opened its port yet.
     */
    public void dial(long sid) {
        sockets.execute(() -> quorum.dial(sid, LearnerPort.OF_LEADER));
    }

    /** The same for that port of a follower, at the hosts of its quorum port. */
    public void dialObserverMaster(long sid, int port) {
        sockets.execute(() -> quorum.dial(sid, LearnerPort.ofObserverMaster(port)));
    }

    /** In order per link; does nothing for a link that has ended. Leaves with {@link #flush}, or some milliseconds later. */
    public void send(long link, QuorumPacket packet) {
        quorum.send(link, packet);
    }

    /**
     * Sends a SNAP packet and the stream behind it; what is sent later queues behind that.
     *
     * @param label the zxid of the packet
     * @param source is closed by the port in any case
     */
    public void sendSnapshot(long link, long label, SnapshotSource source) {
        quorum.sendSnapshot(link, label, source);
    }

    /** Ends a link: what was sent before still leaves, if the other end takes it soon, and nothing more is told of it. */
    public void unlink(long link, String why) {
        quorum.unlink(link, why);
    }

    /** Where the learners are that have come to this server, by their numbers. Any thread. */
    public Map<Long, InetSocketAddress> learners() {
        return quorum.learners();
    }

    /** The connections of learners to this server. Only for the thread that drives the loop. */
    public List<LearnerView> learnerLinks() {
        return quorum.learnerLinks();
    }

    /** Resets the counts of the observers' connections. Only for the thread that drives the loop. */
    public void resetObserverTraffic() {
        quorum.resetObserverTraffic();
    }

    /** Ends the link that a learner has made, as if the network had. Any thread. */
    public void endLearner(long sid, String why) {
        sockets.execute(() -> quorum.endLearner(sid, why));
    }

    /** Runs it where names may be looked up. */
    public void lookUp(Runnable work) {
        names.execute(work);
    }

    /** Runs it on the driver's thread when all that has arrived by now has been told; never if the port is closed before. */
    public void catchUp(Runnable told) {
        sockets.afterNextLook(told);
    }

    /** What was sent since the last time leaves now: once per step. */
    public void flush() {
        quorum.flush();
    }

    /** Ends all connections, and takes no new ones. Does nothing the second time. */
    public void leave() {
        if (left.getAndSet(true)) {
            return;
        }
        if (sockets.loop().inEventLoop()) {
            endConnections();
            return;
        }
        CountDownLatch ended = new CountDownLatch(1);
        boolean open = sockets.execute(() -> {
            endConnections();
            ended.countDown();
        });
        try {
            if (open) {
                ended.await(CLOSE_MS_MAX, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void endConnections() {
        quorum.close(); // First: when their links end, those who follow look for another leader.
        election.close();
    }

    /** {@link #leave}, and ends all threads. Does nothing the second time. */
    @Override
    public void close() {
        leave();
        if (!closed.getAndSet(true)) {
            sockets.close();
            names.shutdownNow();
            catchUps.close();
            logins.shutdownNow();
        }
    }
}
