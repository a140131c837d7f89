package io.paddock.server.command.member;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.ensemble.Peer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The command-line options for the ID and the address of a new member. Used by the main thread. */
final class PlaceOptions {

    @Option(names = "--id", paramLabel = "ID", description = "The server ID; default: myid, or the next free one.")
    Long id;

    @Option(names = "--host", paramLabel = "NAME", description = "The name that the other servers connect to.")
    String host;

    @Option(names = "--ports", paramLabel = "QUORUM:ELECTION", description = "Default: 2888:3888.")
    String ports = "2888:3888";

    /** Returns the quorum port and the election port. */
    int[] ports() {
        String[] parts = ports.split(":", -1);
        for (String part : parts) {
            long port = StatusParser.number(part);
            if (parts.length == 2 && port == ServerStatus.UNKNOWN) {
                throw new UsageError("--ports needs a number instead of \"" + part + "\"");
            } else if (parts.length != 2 || port < 1 || port > 65_535) {
                throw new UsageError("--ports needs a quorum port and an election port, such as 2888:3888");
            }
        }
        return Stream.of(parts).mapToInt(Integer::parseInt).toArray();
    }

    /** @param ensemble the client addresses of the members; empty for the first member */
    List<Peer.Address> addresses(List<Server> ensemble) throws IOException {
        int[] numbers = ports();
        if (host != null && new InetSocketAddress(host, 0).isUnresolved()) {
            throw new IOException("--host " + host + ": this name does not resolve. Correct it, or give an address");
        }
        String name = host != null ? host : ensemble.isEmpty() ? ownName() : ownAddress(ensemble);
        return List.of(new Peer.Address(name, numbers[0], numbers[1]));
    }

    private static String ownName() throws IOException {
        InetAddress own;
        try {
            own = InetAddress.getLocalHost();
        } catch (UnknownHostException e) {
            throw new IOException(
                    "DNS lookup of this machine's host name failed. Pass the name that other servers connect to with --host <name>",
                    e);
        }
        if (own.isLoopbackAddress()) {
            throw new IOException("this machine's host name " + own.getHostName() + " resolves to the loopback address "
                    + own.getHostAddress()
                    + ". Correct /etc/hosts, or pass the address that other servers connect to with --host");
        }
        return own.getHostName();
    }

    /**
     * Returns the local address from which this machine reaches the ensemble. Tries all servers, because the list may include a failed
     * server that this server replaces.
     */
    private static String ownAddress(List<Server> ensemble) throws IOException {
        for (Server server : ensemble) {
            String own = MemberLines.localAddressFor(server.host(), server.port());
            if (own != null) {
                return own;
            }
        }
        throw new IOException("cannot connect to " + ensemble + " to find this machine's address. Pass --host <name>");
    }
}
