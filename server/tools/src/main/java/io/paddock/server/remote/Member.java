package io.paddock.server.remote;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.PeerFacts;
import io.paddock.server.admin.status.PeerReport;
import io.paddock.server.admin.status.ServerStatus;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/**
 * One server, and what it has responded.
 *
 * @param address its client port; null if that is unknown
 * @param status null if the server could not be asked, because no address is known
 * @param url the AdminServer that the user has named for this server, or null
 * @param remarks a sentence for each address that the search has left out for this server
 */
public record Member(long id, Server address, Status status, URI url, List<String> remarks) {

    public static final long UNKNOWN_ID = ServerStatus.UNKNOWN;

    public Member(long id, Server address, Status status, URI url) {
        this(id, address, status, url, List.of());
    }

    /** Returns a name for messages, such as {@code server 2}. */
    public String name() {
        return id != UNKNOWN_ID ? "server " + id : location();
    }

    /** Returns the address or else the URL, for messages. */
    public String location() {
        return String.valueOf(address != null ? address : url);
    }

    /** Returns null if the server was not asked. */
    public Outcome outcome() {
        return status == null ? null : status.outcome();
    }

    /** Whether the responses prove that these are two processes. Only Paddock since 1.1.0 names its process. */
    boolean isOtherProcessThan(Member other) {
        if (instance() != null && other.instance() != null) {
            return !instance().equals(other.instance());
        }
        return isRunning()
                && other.isRunning()
                && report().mode() != other.report().mode();
    }

    /** Returns the name of the server's process, or null. */
    String instance() {
        PeerFacts.AdminRequests offer = peer().facts().adminRequests();
        return offer == null ? null : offer.instance();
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
        return new Member(id, address, other.withPeer(peer()), url, remarks);
    }

    Member withId(long other) {
        return new Member(other, address, status, url, remarks);
    }

    Member withUrl(URI other) {
        return new Member(id, address, status, other, remarks);
    }

    Member withRemark(String remark) {
        return new Member(
                id,
                address,
                status,
                url,
                Stream.concat(remarks.stream(), Stream.of(remark)).toList());
    }
}
