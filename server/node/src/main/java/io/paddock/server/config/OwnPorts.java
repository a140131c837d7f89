package io.paddock.server.config;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.members.MemberLine;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Function;

/**
 * The client addresses in this server's own {@code server.N} line (operations, section 4.1).
 *
 * @param at the line; null if there is none
 * @param plain the plaintext address; null if the line has none
 * @param secure the TLS address; null if the line has none
 */
record OwnPorts(Setting at, InetSocketAddress plain, InetSocketAddress secure) {

    /** A single line is that of this server even without a number, if nothing else says a port. */
    static OwnPorts read(Settings settings, List<MemberLine> lines, long serverId) {
        MemberLine own = lines.size() == 1 && !settings.isSet(Keys.CLIENT_PORT) ? lines.get(0) : null;
        for (MemberLine line : lines) {
            if (line.id() == serverId) {
                own = line;
            }
        }
        if (own == null) {
            return new OwnPorts(null, null, null);
        }
        return new OwnPorts(
                own.at(),
                address(settings, own, own.client(), "client address", ListenConfig::clientAddress),
                address(settings, own, own.secureClient(), "secure client address", ListenConfig::secureAddress));
    }

    private static InetSocketAddress address(
            Settings settings,
            MemberLine own,
            MemberLine.HostPort client,
            String what,
            Function<Settings, InetSocketAddress> inFile) {
        if (client == null) {
            return null;
        }
        try {
            InetSocketAddress inLine = client.host() == null
                    ? new InetSocketAddress(client.port())
                    : new InetSocketAddress(InetAddress.getByName(client.host()), client.port());
            return agreed(settings, own, inLine, what, inFile.apply(settings));
        } catch (UnknownHostException unresolvable) {
            String text = client.host() + ": Name or service not known";
            settings.refuse(own.at(), text, "a host name or address of this machine");
            return null;
        }
    }

    /**
     * If both the file and the line give an address they must mean the same one, however it is written. All interfaces in the file go
     * with any address in the line, which then counts.
     */
    private static InetSocketAddress agreed(
            Settings settings, MemberLine own, InetSocketAddress inLine, String what, InetSocketAddress inFile) {
        if (inFile == null) {
            return inLine; // None, or one that is complained about elsewhere.
        }
        boolean samePort = inFile.getPort() == inLine.getPort();
        if (samePort && (inFile.getAddress().isAnyLocalAddress() || inFile.equals(inLine))) {
            return inLine;
        }
        settings.refuse(
                own.at(),
                what + " for this server (id = " + own.id() + ") in static config file is " + shown(inFile)
                        + " is different from " + what + " found in dynamic file: " + shown(inLine),
                "the same address in both, or in one of them");
        return null;
    }

    private static String shown(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }
}
