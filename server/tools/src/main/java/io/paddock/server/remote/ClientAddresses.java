package io.paddock.server.remote;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import java.util.regex.Pattern;

/** Finds the client port of an ensemble's member, which its {@code server.N} line need not name. */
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
            // Seen from here, another machine's loopback address would be the wrong server.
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

    /** Accepts no other host name, because DNS must not decide where a password goes. */
    public static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }
}
