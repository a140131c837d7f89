package io.paddock.server.config.members;

import io.paddock.server.config.parse.Setting;
import io.paddock.server.ensemble.Peer;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/** A {@code server.N} line of a configuration file, and the server that it describes. */
public record MemberLine(Setting at, Peer peer) {

    /** Creates a line with IPv6 addresses expanded to their full form, as in ZooKeeper, so that all servers compare the same text. */
    static MemberLine of(Setting at, Peer written) {
        List<Peer.Address> addresses = written.addresses().stream()
                .map(address ->
                        new Peer.Address(normalize(address.host()), address.quorumPort(), address.electionPort()))
                .distinct()
                .toList();
        return new MemberLine(
                at,
                new Peer(
                        written.sid(),
                        addresses,
                        written.voter(),
                        normalize(written.client()),
                        normalize(written.secureClient())));
    }

    private static Peer.ClientAddress normalize(Peer.ClientAddress client) {
        return client == null ? null : new Peer.ClientAddress(normalize(client.host()), client.port());
    }

    @SuppressWarnings("AddressSelection") // Only an address literal has a colon, so nothing is looked up.
    private static String normalize(String host) {
        if (host.isEmpty()) {
            return "localhost";
        }
        try {
            return host.indexOf(':') < 0 ? host : InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException noAddress) {
            return host;
        }
    }
}
