package io.paddock.server.remote;

import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.PeerFacts;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.verdict.Outcome;
import io.paddock.server.admin.verdict.SurveyedServer;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/**
 * One server that a {@link MemberSearch} has found, with its responses to the four-letter commands.
 *
 * @param address its client address; null if unknown
 * @param status null if the server could not be queried, because no address is known
 * @param url the AdminServer URL that the user specified for this server, or null
 * @param remarks messages for the user, one for each address of this server that the search has ignored
 */
public record Member(long id, Server address, Status status, URI url, List<String> remarks) implements SurveyedServer {

    public Member(long id, Server address, Status status, URI url) {
        this(id, address, status, url, List.of());
    }

    @Override
    public String clientAddress() {
        return address == null ? null : address.toString();
    }

    @Override
    public ServerStatus report() {
        return status == null ? ServerStatus.NONE : status.report();
    }

    @Override
    public Outcome outcome() {
        return status == null ? null : status.outcome();
    }

    @Override
    public String problem() {
        return status.problem();
    }

    /** Returns the TLS port that the server has announced, or null. */
    public Server tlsAddress() {
        PeerFacts.AdminRequests announced = peer().facts().adminRequests();
        return announced == null || announced.tlsPort() == 0 ? null : new Server(address.host(), announced.tlsPort());
    }

    /** Returns a copy with a newer response to {@code srvr}. */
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
