package io.paddock.server.peerport;

import io.paddock.server.auth.PeerSaslService;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.peerport.transport.PeerEvents;
import io.paddock.server.peerport.transport.PeerLoop;
import io.paddock.server.peerport.transport.PeerPortOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Peer ports of one ensemble on free ports of the loopback address. Owned by the test, which closes it. */
public final class TestPeers implements AutoCloseable {

    public static final String LOOPBACK = "127.0.0.1";

    /** The clock of the election ports moves by {@link #pass} alone, so a test that is held up sees what a quick one does. */
    private static final long START_MS = 1_000_000;

    /** A port that was handed out is free until it is bound. */
    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

    private final Map<Long, Peer> peers = new LinkedHashMap<>();
    private final List<PeerPort> open = new ArrayList<>();
    private final AtomicLong lateMs = new AtomicLong();
    private int identifyMsMax = 20_000;
    private int cnxTimeoutMs = PeerPortOptions.CNX_TIMEOUT_MS;
    private boolean listenOnAllIps;
    public static final long PACKET_BYTES_MAX = 2_097_150;

    private long outboundBytesMax = 64 << 20;
    private long catchUpBytesMax;
    private final Map<Long, PeerSaslService> logins = new HashMap<>();

    public TestPeers(long... sids) {
        for (long sid : sids) {
            at(sid, freePort(), freePort());
        }
    }

    /** Where that peer is. */
    public TestPeers at(long sid, int quorumPort, int electionPort) {
        Peer.Address address = new Peer.Address(LOOPBACK, quorumPort, electionPort);
        peers.put(sid, new Peer(sid, List.of(address), true, null));
        return this;
    }

    /** Another address of that peer. */
    public TestPeers alsoAt(long sid, int quorumPort, int electionPort) {
        List<Peer.Address> addresses = new ArrayList<>(peers.get(sid).addresses());
        addresses.add(new Peer.Address(LOOPBACK, quorumPort, electionPort));
        peers.put(sid, new Peer(sid, addresses, true, null));
        return this;
    }

    /** The same ports at other hosts. */
    public TestPeers named(long sid, String... hosts) {
        List<Peer.Address> addresses = Stream.of(hosts)
                .map(host -> new Peer.Address(host, quorumPort(sid), electionPort(sid)))
                .toList();
        peers.put(sid, new Peer(sid, addresses, true, null));
        return this;
    }

    public Ensemble ensemble() {
        return Ensemble.majority(0, peers.values());
    }

    public TestPeers identifyMsMax(int newIdentifyMsMax) {
        identifyMsMax = newIdentifyMsMax;
        return this;
    }

    public TestPeers cnxTimeoutMs(int newCnxTimeoutMs) {
        cnxTimeoutMs = newCnxTimeoutMs;
        return this;
    }

    public TestPeers listenOnAllIps() {
        listenOnAllIps = true;
        return this;
    }

    public TestPeers outboundBytesMax(long newOutboundBytesMax) {
        outboundBytesMax = newOutboundBytesMax;
        return this;
    }

    public TestPeers catchUpBytesMax(long newCatchUpBytesMax) {
        catchUpBytesMax = newCatchUpBytesMax;
        return this;
    }

    /** How that peer logs in to others, and they to it. */
    public TestPeers logins(long sid, PeerSaslService how) {
        logins.put(sid, how);
        return this;
    }

    /** It is later by so much, for what the election ports judge by the clock. */
    public void pass(long ms) {
        lateMs.addAndGet(ms);
    }

    public int electionPort(long sid) {
        return peers.get(sid).addresses().get(0).electionPort();
    }

    public int quorumPort(long sid) {
        return peers.get(sid).addresses().get(0).quorumPort();
    }

    /** A loop that a daemon thread drives until the loop is closed. */
    public static PeerLoop drivenLoop(String name) {
        PeerLoop loop = new PeerLoop();
        Thread driver = loop.newDriver(name, () -> {
            while (!loop.isClosed()) {
                loop.run(Long.MAX_VALUE);
            }
        });
        driver.setDaemon(true);
        driver.start();
        return loop;
    }

    /** A port that only dials. */
    public PeerPort prepared(long sid, PeerEvents events) {
        PeerPort port = new PeerPort(
                new PeerPortOptions(
                        sid,
                        ensemble(),
                        2_000,
                        10,
                        5,
                        1_000,
                        cnxTimeoutMs,
                        listenOnAllIps,
                        false,
                        PACKET_BYTES_MAX,
                        identifyMsMax,
                        1,
                        outboundBytesMax,
                        catchUpBytesMax,
                        128 << 20,
                        logins.get(sid)),
                drivenLoop("peers of " + sid),
                events,
                null,
                wire -> {},
                () -> START_MS + lateMs.get());
        open.add(port);
        return port;
    }

    public PeerPort started(long sid, PeerEvents events) {
        PeerPort port = prepared(sid, events);
        try {
            port.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return port;
    }

    public static Notification looking(long leader, long round) {
        return Notification.of(PeerState.LOOKING, new Vote(leader, 0, 0), round, "version=0");
    }

    /** Not one of those that the system gives to connections: it is bound a moment later. */
    public static int freePort() {
        Random random = new Random();
        while (true) {
            int port = 11_000 + random.nextInt(20_000);
            if (!GIVEN.add(port)) {
                continue;
            }
            try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getByName(LOOPBACK))) {
                return probe.getLocalPort();
            } catch (BindException taken) {
                // Another one.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void close() {
        open.forEach(PeerPort::close);
    }
}
