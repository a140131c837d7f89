package io.paddock.server.remote;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.PeerFacts;
import io.paddock.server.admin.status.PeerReport;
import io.paddock.server.admin.status.ServerStatus;
import java.net.URI;

/**
 * One server, and what it has responded.
 *
 * @param address its client port; null if that is unknown
 * @param status null if the server could not be asked, because no address is known
 * @param url the AdminServer that the user has named for this server, or null
 */
public record Member(long id, Server address, Status status, URI url) {

    public static final long UNKNOWN_ID = ServerStatus.UNKNOWN;

    /** Returns a name for messages, such as {@code server 2}. */
    public String name() {
        return id != UNKNOWN_ID ? "server " + id : address != null ? address.toString() : url.toString();
    }

    public ServerStatus report() {
        return status == null ? ServerStatus.NONE : status.report();
    }

    public PeerReport peer() {
        return report().peer();
    }

    public boolean isServing() {
        return status != null && status.isServing();
    }

    /** Whether a server has responded, even if it is not serving. */
    public boolean isRunning() {
        return report().isRunning();
    }

    public boolean isDrained() {
        return peer().facts().drained();
    }

    /** Returns the TLS port that the server has announced, or null. */
    public Server tlsAddress() {
        PeerFacts.AdminRequests offer = peer().facts().adminRequests();
        return offer == null || offer.tlsPort() == 0 ? null : new Server(address.host(), offer.tlsPort());
    }

    /** Takes a newer response to {@code srvr}. */
    public Member withStatus(Status other) {
        return new Member(id, address, other.withPeer(peer()), url);
    }

    Member withId(long other) {
        return new Member(other, address, status, url);
    }

    Member withUrl(URI other) {
        return new Member(id, address, status, other);
    }
}
