package io.paddock.server.ensemble;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One peer as the configuration describes it. Hosts stay as written, nothing is resolved.
 *
 * @param sid the number in its {@code myid} file
 * @param addresses for other peers, at least one
 * @param voter false for an observer
 * @param client where clients connect; null if the configuration of the ensemble does not say
 * @param secureClient where those connect that speak TLS; null as above. ZooKeeper knows this from 3.10 on
 */
public record Peer(long sid, List<Address> addresses, boolean voter, ClientAddress client, ClientAddress secureClient) {

    /** Where other peers connect: the quorum port is open while the peer leads, the election port always. */
    public record Address(String host, int quorumPort, int electionPort) {

        /** Whether the host is 0.0.0.0 or ::, which tells a server where to listen and tells the others nothing. */
        public boolean isWildcard() {
            return WILDCARD.matcher(host).matches();
        }
    }

    private static final Pattern WILDCARD = Pattern.compile("0\\.0\\.0\\.0|0*:[0:]*");

    public record ClientAddress(String host, int port) {}

    public Peer {
        addresses = List.copyOf(addresses);
    }

    /** One whose line says nothing of TLS. */
    public Peer(long sid, List<Address> addresses, boolean voter, ClientAddress client) {
        this(sid, addresses, voter, client, null);
    }

    /** Whether one of its addresses for other servers is a wildcard. */
    public boolean hasWildcard() {
        return addresses.stream().anyMatch(Address::isWildcard);
    }

    /** This peer with the other line's hosts, if only this line has a wildcard and both have the same ports. The other may be null. */
    Peer withHostsOf(Peer other) {
        return other != null && hasWildcard() && !other.hasWildcard() && ports().equals(other.ports())
                ? new Peer(sid, other.addresses, voter, client, secureClient)
                : this;
    }

    private Set<List<Integer>> ports() {
        return addresses.stream()
                .map(at -> List.of(at.quorumPort(), at.electionPort()))
                .collect(Collectors.toSet());
    }
}
