package io.paddock.server.admin.console.members;

import io.paddock.server.config.ListenConfig;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the client ports on which another server's status can be queried. It resolves host names, so it may block.
 *
 * @param listen the client ports of this server
 */
record StatusPorts(ListenConfig listen) {

    /** @param configured true if the {@code server.N} line names this port; false if the port is a guess */
    record Port(InetSocketAddress address, boolean tls, boolean configured) {}

    /** Returns the ports to try, with plaintext ports first. */
    List<Port> of(Peer peer, Ensemble ensemble) throws SocketException {
        String name = peer.addresses().get(0).host();
        InetAddress host = new InetSocketAddress(name, 0).getAddress();
        List<Port> ports = new ArrayList<>();
        if (host == null) {
            return ports;
        }
        addConfigured(ports, host, peer.client(), false);
        addConfigured(ports, host, peer.secureClient(), true);
        // Guess that the other server uses the same ports as this server. Servers that share a host must use different
        // ports, so for them the guess would reach the wrong server.
        if (ensemble.peers().stream().noneMatch(other -> other.sid() != peer.sid() && isOn(other, name))) {
            if (peer.client() == null) {
                addGuess(ports, host, listen.clientAddress(), false);
            }
            if (peer.secureClient() == null) {
                addGuess(ports, host, listen.secureAddress(), true);
            }
        }
        return ports;
    }

    private static boolean isOn(Peer peer, String host) {
        return peer.addresses().get(0).host().equalsIgnoreCase(host);
    }

    private static void addConfigured(List<Port> ports, InetAddress host, Peer.ClientAddress line, boolean tls) {
        InetAddress bound = line == null ? null : new InetSocketAddress(line.host(), 0).getAddress();
        // A loopback port of another machine is unreachable.
        if (bound != null && (!bound.isLoopbackAddress() || host.isLoopbackAddress())) {
            ports.add(
                    new Port(new InetSocketAddress(bound.isAnyLocalAddress() ? host : bound, line.port()), tls, true));
        }
    }

    private static void addGuess(List<Port> ports, InetAddress host, InetSocketAddress own, boolean tls)
            throws SocketException {
        if (own == null || own.getPort() == 0) {
            return;
        }
        boolean reachesThisServer = own.getAddress().isAnyLocalAddress()
                ? host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null
                : own.getAddress().equals(host);
        if (!reachesThisServer) {
            ports.add(new Port(new InetSocketAddress(host, own.getPort()), tls, false));
        }
    }
}
