package io.paddock.server.remote;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import java.util.regex.Pattern;

/** Finds the client address of an ensemble member, even if its {@code server.N} line has no client port. */
public final class ClientAddresses {

    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)localhost|\\[?(::|(0:){7})1]?|127(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}");

    private ClientAddresses() {}

    /**
     * Returns null if the address is unknown.
     *
     * @param usualPort the client port of another member, or 0
     */
    public static Server of(Peer peer, Ensemble ensemble, boolean tls, int usualPort) {
        if (peer.hasWildcard()) {
            return null;
        }
        String host = host(peer);
        Peer.ClientAddress line = tls ? peer.secureClient() : peer.client();
        if (line != null) {
            // Replace a wildcard or loopback address with the member's host, because a connection to such an address
            // would reach this machine.
            boolean local =
                    new Peer.Address(line.host(), 0, 0).isWildcard() || (isLoopback(line.host()) && !isLoopback(host));
            return new Server(local ? host : line.host(), line.port());
        }
        // Members on one host cannot have the same port.
        boolean sharesHost = ensemble.peers().stream()
                .anyMatch(other -> other.sid() != peer.sid() && host(other).equalsIgnoreCase(host));
        return usualPort == 0 || sharesHost ? null : new Server(host, usualPort);
    }

    private static String host(Peer peer) {
        return peer.addresses().get(0).host();
    }

    /**
     * Returns true for localhost and loopback addresses. Does not resolve other names, because DNS must not decide where a password is
     * sent.
     */
    public static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }
}
