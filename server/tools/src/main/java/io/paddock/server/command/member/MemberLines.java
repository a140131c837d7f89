package io.paddock.server.command.member;

import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Peer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;

/** Formats and compares the {@code server.N} lines of a member list. */
final class MemberLines {

    private static final int CONNECT_TIMEOUT_MS = 5_000;

    private MemberLines() {}

    static String line(Peer peer) {
        return "server." + peer.sid() + "=" + EnsembleText.line(peer);
    }

    /** Returns the server's host, quorum port and election port. */
    static String address(Peer peer) {
        return EnsembleText.line(peer).replaceFirst(":(participant|observer)(;.*)?$", "");
    }

    static boolean hasSameAddress(Peer known, Peer other) {
        return known != null && address(known).equals(address(other));
    }

    /**
     * Returns this server's entry for the ensemble's member list. ZooKeeper 3.9 rejects a line with a TLS port, so that port is included
     * only if it is the server's only client port, or if another line already has a TLS port.
     */
    static Peer published(Peer self, Collection<Peer> members) {
        boolean withTls = self.client() == null || members.stream().anyMatch(peer -> peer.secureClient() != null);
        return withTls ? self : new Peer(self.sid(), self.addresses(), self.voter(), self.client());
    }

    /** Returns {@code known} with the client ports of {@code wanted}. Returns null if it already has those ports, or has no client port. */
    static Peer corrected(Peer known, Peer wanted) {
        Peer changed = new Peer(known.sid(), known.addresses(), known.voter(), wanted.client(), wanted.secureClient());
        return changed.equals(known) || (known.client() == null && known.secureClient() == null) ? null : changed;
    }

    /** Probes the election port, which every running member keeps open. */
    static boolean isAlive(Peer peer) {
        return peer.addresses().stream().anyMatch(at -> localAddressFor(at.host(), at.electionPort()) != null);
    }

    /** Connects to the host and port, and returns the local address of the connection. Returns null if the connection fails. */
    static String localAddressFor(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MS);
            return socket.getLocalAddress().getHostAddress();
        } catch (IOException e) {
            return null;
        }
    }
}
