package io.paddock.server.config;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.members.MemberLine;
import io.paddock.server.config.members.Members;
import io.paddock.server.config.parse.Problem.Severity;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.ensemble.PeerLine;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * The client addresses in this server's own {@code server.N} line (operations, section 4.1).
 *
 * @param at the {@code server.N} line; null if there is none
 * @param plain the plaintext address; null if the line has none
 * @param secure the TLS address; null if the line has none
 */
record OwnPorts(Setting at, InetSocketAddress plain, InetSocketAddress secure) {

    /**
     * Finds this server's line. If there is only one line and {@code clientPort} is not set, that line is used even if its id does not
     * match.
     */
    static OwnPorts read(Settings settings, List<MemberLine> lines, long serverId, MetricsConfig metrics) {
        MemberLine own = lines.size() == 1 && !settings.isSet(Keys.CLIENT_PORT) ? lines.get(0) : null;
        for (MemberLine line : lines) {
            if (line.peer().sid() == serverId) {
                own = line;
            }
        }
        if (own == null) {
            return new OwnPorts(null, null, null);
        }
        Peer peer = own.peer();
        InetSocketAddress plain = address(settings, own, peer.client(), "client address", ListenConfig::clientAddress);
        InetSocketAddress secure =
                address(settings, own, peer.secureClient(), "secure client address", ListenConfig::secureAddress);
        if (Members.isCommitted(settings)) {
            // The lines come from a committed reconfig. If two client ports conflict, a port in the static file takes
            // precedence over a port in the line. Within the line, the TLS port takes precedence.
            secure = unlessPortInUse(
                    settings, own, metrics, secure, plain == null ? ListenConfig.clientAddress(settings) : null);
            plain = unlessPortInUse(
                    settings, own, metrics, plain, secure == null ? ListenConfig.secureAddress(settings) : secure);
        }
        return new OwnPorts(own.at(), plain, secure);
    }

    /**
     * Returns the client address, or null if this server already uses that port for another purpose. In that case the server still starts
     * and votes, so that a reconfig can correct the {@code server.N} line.
     */
    private static InetSocketAddress unlessPortInUse(
            Settings settings,
            MemberLine own,
            MetricsConfig metrics,
            InetSocketAddress client,
            InetSocketAddress other) {
        if (client == null || client.getPort() == 0) {
            return client;
        }
        BiPredicate<String, Integer> conflictsWith =
                (host, port) -> port == client.getPort() && PortConflicts.overlap(client.getHostString(), host);
        boolean listensOnAll = settings.flag(Keys.QUORUM_LISTEN_ON_ALL);
        boolean isInUse = (other != null && conflictsWith.test(other.getHostString(), other.getPort()))
                || PortConflicts.monitoringPorts(settings, metrics).stream()
                        .anyMatch(at -> conflictsWith.test(at.host(), at.port()))
                || own.peer().addresses().stream()
                        .anyMatch(at -> conflictsWith.test(
                                listensOnAll ? PeerLine.ALL_INTERFACES : at.host(), at.electionPort()));
        if (isInUse) {
            settings.report(
                    Severity.ERROR,
                    own.at(),
                    "This server uses port " + client.getPort() + " twice, so it starts without that client port",
                    "a reconfig that sets another client port, or another port for the key that uses this one");
        }
        return isInUse ? null : client;
    }

    private static InetSocketAddress address(
            Settings settings,
            MemberLine own,
            Peer.ClientAddress client,
            String description,
            Function<Settings, InetSocketAddress> inFile) {
        if (client == null) {
            return null;
        }
        try {
            InetSocketAddress inLine = client.host().equals(PeerLine.ALL_INTERFACES)
                    ? new InetSocketAddress(client.port())
                    : new InetSocketAddress(InetAddress.getByName(client.host()), client.port());
            return reconcile(settings, own, inLine, description, inFile.apply(settings));
        } catch (UnknownHostException unresolvable) {
            String text = client.host() + ": Name or service not known";
            settings.refuse(own.at(), text, "a host name or address of this machine");
            return null;
        }
    }

    /**
     * Returns the address from the {@code server.N} line, and refuses the configuration if the static file sets a different one.
     * Resolved addresses are compared. A wildcard address in the static file matches any address with the same port.
     */
    private static InetSocketAddress reconcile(
            Settings settings, MemberLine own, InetSocketAddress inLine, String description, InetSocketAddress inFile) {
        if (inFile == null) {
            return inLine; // Not set, or invalid and reported elsewhere.
        }
        boolean samePort = inFile.getPort() == inLine.getPort();
        if (samePort && (inFile.getAddress().isAnyLocalAddress() || inFile.equals(inLine))) {
            return inLine;
        }
        settings.refuse(
                own.at(),
                description + " for this server (id = " + own.peer().sid() + ") in static config file is "
                        + format(inFile) + " is different from " + description + " found in dynamic file: "
                        + format(inLine),
                "the same address in both, or in one of them");
        return null;
    }

    private static String format(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }
}
