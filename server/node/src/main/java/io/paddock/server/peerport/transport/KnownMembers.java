package io.paddock.server.peerport.transport;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/**
 * The current members of the ensemble and the members that a reconfig has proposed, with their addresses. This server must be able to reach
 * all of them. Accessed only by the thread that drives the peer ports.
 */
public final class KnownMembers {

    private final long self;
    private TreeMap<Long, Peer> peers = new TreeMap<>();
    /** This server's own addresses. The server keeps listening on them even after it has been removed from the ensemble. */
    private Peer own;

    public KnownMembers(long self, Ensemble members) {
        this.self = self;
        set(members, members);
    }

    public void set(Ensemble current, Ensemble proposed) {
        TreeMap<Long, Peer> known = new TreeMap<>();
        proposed.peers().forEach(peer -> known.put(peer.sid(), peer));
        current.peers().forEach(peer -> known.put(peer.sid(), peer));
        peers = known;
        Peer line = known.getOrDefault(self, own);
        own = own == null ? line : keepingWildcards(line);
    }

    /**
     * Returns this server's new {@code server.N} line, but with the wildcard addresses that this server has already bound. A wildcard
     * socket also accepts connections for the host in the new line, and binding that host would fail while the socket is open.
     */
    private Peer keepingWildcards(Peer line) {
        List<Peer.Address> addresses = line.addresses().stream()
                .map(next -> own.addresses().stream()
                        .filter(bound -> bound.isWildcard() && bound.electionPort() == next.electionPort())
                        .map(bound -> new Peer.Address(bound.host(), next.quorumPort(), next.electionPort()))
                        .findFirst()
                        .orElse(next))
                .distinct()
                .toList();
        return new Peer(self, addresses, line.voter(), line.client(), line.secureClient());
    }

    public Collection<Peer> all() {
        return peers.values();
    }

    public boolean includes(long sid) {
        return peers.containsKey(sid);
    }

    /** Returns null if there is no such member. */
    public Peer peer(long sid) {
        return peers.get(sid);
    }

    public Peer own() {
        return own;
    }
}
