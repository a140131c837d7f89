package io.paddock.server.admin.console.members;

import io.paddock.server.admin.PeerFacts;
import io.paddock.server.admin.status.ServerStatus;
import java.net.InetSocketAddress;

/**
 * The status that another server has reported on its client port.
 *
 * @param host the resolved host of its {@code server.N} line
 * @param mode null if it is not serving
 * @param received the number of packets that it has received since startup
 * @param zooKeeper the version of a ZooKeeper server; null for Paddock, and if it is unknown
 * @param facts null unless it runs Paddock
 * @param atMs the wall-clock time of the report
 */
public record MemberStatus(
        InetSocketAddress host, String mode, long zxid, long received, String zooKeeper, PeerFacts facts, long atMs) {

    /**
     * Returns null if the status is not a valid response from a running server.
     *
     * @param peer the response to Paddock's four-letter command {@code peer}; null if it was not sent
     */
    static MemberStatus of(InetSocketAddress host, ServerStatus status, String peer, long atMs) {
        PeerFacts facts = peer == null ? null : PeerFacts.parse(peer);
        if (facts != null && facts.release() == null) {
            return null;
        }
        if (!status.isServing()) {
            return status.isRunning() ? new MemberStatus(host, null, 0, 0, null, facts, atMs) : null;
        }
        long received = status.packetsReceived();
        String zooKeeper = facts == null ? status.version() : null;
        return received < 0 || status.zxid() == ServerStatus.UNKNOWN
                ? null
                : new MemberStatus(host, status.mode().text(), status.zxid(), received, zooKeeper, facts, atMs);
    }

    public boolean serves() {
        return mode != null;
    }

    /** Returns the product and its release for display, or null if they are unknown. */
    public String release() {
        if (facts != null) {
            return "Paddock " + facts.release();
        }
        return zooKeeper == null ? null : "ZooKeeper " + zooKeeper;
    }

    /** Returns why this server's AdminServer is unreachable, or null. */
    String whyNoAdminServer() {
        if (facts == null) {
            return serves() ? "it runs ZooKeeper" : "it is not serving";
        } else if (facts.admin() == null) {
            return "its AdminServer is not running";
        }
        return facts.admin().loopbackOnly() && !host.getAddress().isLoopbackAddress()
                ? "its AdminServer listens only on loopback (admin.serverAddress)"
                : null;
    }
}
