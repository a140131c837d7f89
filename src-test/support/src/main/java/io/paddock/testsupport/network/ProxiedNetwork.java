package io.paddock.testsupport.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Every server reaches every other one through proxies of its own. Works on any machine. A silent connection differs from
 * a real one in that a dial succeeds: it is accepted, and nothing more. Owned by the test.
 */
public final class ProxiedNetwork implements FragileNetwork {

    /** Small, so that the sender's buffers fill during a partition. */
    private static final int WINDOW_BYTES = 16 << 10;

    private record Way(long from, long to) {}

    private record Door(long at, int port) {}

    private final Map<Way, Gate> gates = new HashMap<>();
    private final Map<Door, PeerRelay> proxies = new HashMap<>();
    private final Set<Door> electionDoors = new HashSet<>();

    @Override
    public String line(long at, long peer, int quorumPort, int electionPort) throws IOException {
        if (at == peer) {
            return LOOPBACK.line(at, peer, quorumPort, electionPort);
        }
        electionDoors.add(new Door(at, electionPort));
        return LOOPBACK.line(at, peer, portTo(at, peer, quorumPort), portTo(at, peer, electionPort));
    }

    /**
     * Without this call, election connections can bypass the relays, and votes then cross a partition: see {@link ElectionGreeting}. Call it when
     * all servers are configured, before they start.
     */
    public void proxyElectionConnections() {
        electionDoors.forEach(door -> proxies.get(door).hideElectionAddresses());
    }

    /** Returns a second port that leads to this loopback port. */
    public int alias(int port) throws IOException {
        return portTo(0, 0, port);
    }

    private int portTo(long at, long peer, int port) throws IOException {
        Door door = new Door(at, port);
        PeerRelay proxy = proxies.get(door);
        if (proxy == null) {
            Gate there = gate(at, peer);
            Gate back = gate(peer, at);
            proxy = new PeerRelay(
                    InetAddress.getLoopbackAddress(),
                    () -> dial(port, there, back),
                    (sentNanos, bytes) -> there.pass(bytes),
                    (sentNanos, bytes) -> back.pass(bytes),
                    WINDOW_BYTES);
            proxies.put(door, proxy);
        }
        return proxy.port();
    }

    private static Socket dial(int port, Gate there, Gate back) throws IOException {
        there.pass();
        try {
            return new Socket(InetAddress.getLoopbackAddress(), port);
        } catch (IOException refused) {
            back.pass(); // A refusal does not cross a partition either.
            throw refused;
        }
    }

    private Gate gate(long from, long to) {
        return gates.computeIfAbsent(new Way(from, to), way -> new Gate());
    }

    @Override
    public void silence(long from, long to) {
        gate(from, to).shut();
    }

    /** As {@link #silence}, but not before so many more bytes have come from one to the other, give or take a buffer. */
    public void silenceAfter(long bytes, long from, long to) {
        gate(from, to).shutAfter(bytes);
    }

    public boolean isSilent(long from, long to) {
        return gate(from, to).isShut();
    }

    @Override
    public void heal() {
        gates.values().forEach(Gate::open);
    }

    @Override
    public void close() throws IOException {
        for (PeerRelay proxy : proxies.values()) {
            proxy.close();
        }
        heal(); // Who waits at a gate finds its sockets closed.
    }
}
