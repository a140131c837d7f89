package io.paddock.server.command.member;

import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Peer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;

/** Writes and compares {@code server.N} lines. A server's place is where other servers connect to it. */
final class MemberLines {

    private static final int CONNECT_TIMEOUT_MS = 5_000;

    private MemberLines() {}

    static String line(Peer peer) {
        return "server." + peer.sid() + "=" + EnsembleText.line(peer);
    }

    static String place(Peer peer) {
        return EnsembleText.line(peer).replaceFirst(":(participant|observer)(;.*)?$", "");
    }

    static boolean isSamePlace(Peer known, Peer other) {
        return known != null && place(known).equals(place(other));
    }

    /** ZooKeeper 3.9 refuses a line with a TLS port. So that port appears only if it is the only one, or another line has one. */
    static Peer published(Peer self, Collection<Peer> members) {
        boolean withTls = self.client() == null || members.stream().anyMatch(peer -> peer.secureClient() != null);
        return withTls ? self : new Peer(self.sid(), self.addresses(), self.voter(), self.client());
    }

    /** Returns the known line with the wanted client ports; null if it has those already, or has none. */
    static Peer corrected(Peer known, Peer wanted) {
        Peer changed = new Peer(known.sid(), known.addresses(), known.voter(), wanted.client(), wanted.secureClient());
        return changed.equals(known) || (known.client() == null && known.secureClient() == null) ? null : changed;
    }

    /** Every member keeps its election port open. */
    static boolean isAlive(Peer peer) {
        return peer.addresses().stream().anyMatch(at -> ownAddressTowards(at.host(), at.electionPort()) != null);
    }

    /** Returns null if nothing accepts a connection there. */
    static String ownAddressTowards(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MS);
            return socket.getLocalAddress().getHostAddress();
        } catch (IOException e) {
            return null;
        }
    }
}
