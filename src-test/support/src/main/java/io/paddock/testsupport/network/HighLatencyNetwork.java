package io.paddock.testsupport.network;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;

/**
 * A high-latency network: the servers connect through relays in this process. The relays delay bytes and lose none, so
 * TCP's congestion control has no effect. With TLS, election connections may bypass the relays, because {@link
 * ElectionGreeting} cannot read them. Owned by one thread.
 */
public final class HighLatencyNetwork implements Network, AutoCloseable {

    /** A relay cannot refuse a caller that it has accepted, so it waits for a server that is about to listen. */
    private static final int DIALS_MAX = 50;

    private static final long DIAL_AGAIN_MS = 10;

    /** Linux lets a sender have 4 MiB unacknowledged per round trip, and a relay holds bytes for half of one. */
    private static final int WINDOW_BYTES = 2 << 20;

    /** The owner may end an outage early. */
    private static final long LOOK_AGAIN_NANOS = 100_000_000;

    /** The address of each server, and for sid 0 that of the relays. */
    private final LongFunction<String> hosts;

    private final Map<Long, Site> sites = new HashMap<>();
    private final List<PeerRelay> lines = new ArrayList<>();
    /** Read by the relays' threads. */
    private volatile Duration roundTrip;

    /** @param roundTrip between any two servers */
    public HighLatencyNetwork(Duration roundTrip) {
        this.hosts = sid -> "127.0.0.1";
        this.roundTrip = roundTrip;
    }

    /** Relays between the servers of these namespaces, at first without a delay. */
    public HighLatencyNetwork(NamespaceNetwork namespaces) {
        this.hosts = namespaces::peerHost;
        this.roundTrip = Duration.ZERO;
    }

    /** Also applies to established connections. */
    public void setRoundTrip(Duration roundTrip) {
        this.roundTrip = roundTrip;
    }

    @Override
    public String line(long at, long peer, int quorumPort, int electionPort) throws IOException {
        return at == peer
                ? hosts.apply(peer) + ":" + quorumPort + ":" + electionPort
                : hosts.apply(0) + ":" + relay(at, peer, quorumPort) + ":" + relay(at, peer, electionPort);
    }

    /** Answers its port. */
    private int relay(long at, long peer, int target) throws IOException {
        Site near = site(at);
        Site far = site(peer);
        InetAddress host = InetAddress.getByName(hosts.apply(peer));
        Direction.Delay delay = (sentNanos, bytes) -> awaitArrival(sentNanos, near, far);
        PeerRelay line = new PeerRelay(
                InetAddress.getByName(hosts.apply(0)), () -> dial(host, target), delay, delay, WINDOW_BYTES);
        line.hideElectionAddresses();
        lines.add(line);
        return line.port();
    }

    private Socket dial(InetAddress host, int port) throws IOException, InterruptedException {
        TimeUnit.NANOSECONDS.sleep(roundTrip.toNanos()); // TCP's handshake.
        for (int dials = 1; ; dials++) {
            try {
                return new Socket(host, port);
            } catch (ConnectException refused) {
                if (dials == DIALS_MAX) {
                    throw refused;
                }
                Thread.sleep(DIAL_AGAIN_MS);
            }
        }
    }

    private void awaitArrival(long sentNanos, Site near, Site far) {
        while (true) {
            long outageNanos = Math.max(near.nanosUntilBack(), far.nanosUntilBack());
            long leftNanos = Math.max(sentNanos + roundTrip.toNanos() / 2 - System.nanoTime(), outageNanos);
            if (leftNanos <= 0) {
                return;
            }
            LockSupport.parkNanos(Math.min(leftNanos, LOOK_AGAIN_NANOS));
        }
    }

    /** The lines of that server carry nothing for so long from now on, whatever was said before. */
    public void cutOff(long sid, Duration outage) {
        site(sid).cutOff(outage);
    }

    private Site site(long sid) {
        return sites.computeIfAbsent(sid, first -> new Site());
    }

    @Override
    public void close() throws IOException {
        for (PeerRelay line : lines) {
            line.close();
        }
    }
}
