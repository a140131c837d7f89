package io.paddock.server.admin.console.members;

import io.paddock.server.admin.status.PeerReport;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.admin.verdict.Outcome;
import io.paddock.server.admin.verdict.SurveyedServer;
import java.io.IOException;
import java.net.URI;
import java.util.List;

/**
 * A server that the web console has queried, together with its response. The responses of all servers are the input for the ensemble's
 * health {@link io.paddock.server.admin.verdict.Verdict}.
 *
 * @param route null if the server cannot be queried; the outcome is then null too
 * @param failure null if the connection closed normally
 */
record AskedServer(
        long id, Route route, ServerStatus report, Outcome outcome, IOException failure, List<String> remarks)
        implements SurveyedServer {

    /** Sends a four-letter command to one server, and returns the response. */
    interface Exchange {
        String query(String command) throws IOException;
    }

    /**
     * A way to send four-letter commands to a server.
     *
     * @param address the client port, as {@code host:port}
     */
    record Route(String address, Exchange exchange) {}

    static AskedServer notQueried(long id, List<String> remarks) {
        return new AskedServer(id, null, ServerStatus.NONE, null, null, remarks);
    }

    static AskedServer failed(long id, Route route, IOException failure) {
        return new AskedServer(id, route, ServerStatus.NONE, Outcome.of(failure), failure, List.of());
    }

    /** Sends {@code srvr}. */
    static AskedServer query(long id, Route route) {
        try {
            String srvr = route.exchange().query("srvr");
            ServerStatus report = StatusParser.srvr(srvr);
            return new AskedServer(id, route, report, Outcome.of(report, srvr), null, List.of());
        } catch (IOException e) {
            return failed(id, route, e);
        }
    }

    AskedServer withPeer(PeerReport peer) {
        return new AskedServer(id, route, report.withPeer(peer), outcome, failure, remarks);
    }

    @Override
    public String clientAddress() {
        return route == null ? null : route.address();
    }

    @Override
    public URI url() {
        return null;
    }

    @Override
    public String problem() {
        return outcome.problem(clientAddress(), failure);
    }
}
