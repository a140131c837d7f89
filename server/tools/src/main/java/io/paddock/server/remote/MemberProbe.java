package io.paddock.server.remote;

import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.status.PeerReport;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.admin.verdict.Outcome;
import io.paddock.server.admin.verdict.Parallel;
import io.paddock.server.ensemble.Ensemble;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Queries individual servers for their state, their ID and the membership. Thread-safe.
 *
 * @param firstTimeout the timeout for a server's first response; once it has responded, the probe's full timeout applies
 */
record MemberProbe(Probe probe, ClientSettings settings, Duration firstTimeout) {

    /** @param ensemble null if the server has not revealed the membership */
    record Reply(Member member, Ensemble ensemble) {}

    /** Short, so that a failed server does not hold up every command. */
    private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(4);

    /** The time limit for a DNS lookup. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    MemberProbe(Probe probe, ClientSettings settings) {
        this(probe, settings, FIRST_TIMEOUT);
    }

    /** Returns a probe that uses the full timeout for the first response too. */
    MemberProbe withFullTimeout() {
        return new MemberProbe(probe, settings, probe.timeout());
    }

    List<Reply> ask(List<Server> addresses) throws InterruptedException {
        List<Status> statuses = Parallel.map(
                addresses, firstTimeout.multipliedBy(2), probe.withTimeout(firstTimeout)::statusOf, Status::failed);
        return Parallel.map(
                statuses,
                probe.timeout().multipliedBy(3),
                this::queryDetails,
                (status, failure) -> failed(status.server(), null, failure));
    }

    List<Reply> askByUrl(List<URI> urls) throws InterruptedException {
        return Parallel.map(
                urls, firstTimeout.multipliedBy(3), this::ask, (url, failure) -> failed(null, url, failure));
    }

    /**
     * Queries servers that allow only {@code srvr}, through a session that reads {@code /zookeeper/config}. Only the lowest byte of each
     * server's ID is known from the session.
     */
    List<Reply> askBySession(List<Member> members) throws InterruptedException {
        return Parallel.map(
                members,
                sessionWait().multipliedBy(2),
                this::askBySession,
                (member, failure) -> new Reply(member.withId(Member.UNKNOWN_ID), null));
    }

    /** A session needs more time than a command, because the process first loads the client. So a short timeout does not apply to it. */
    private Duration sessionWait() {
        return Collections.max(List.of(probe.timeout(), ClientSettings.CONNECTION_WAIT));
    }

    private Reply queryDetails(Status status) throws IOException {
        Server address = status.server();
        String peer = status.report().isPaddock() ? probe.ask(address, "peer") : "";
        PeerReport report = StatusParser.peer(peer);
        if (status.isServing() && status.mode() != Mode.STANDALONE && report.id() == Member.UNKNOWN_ID) {
            report = StatusParser.peer(peer + probe.askIfAllowed(address, "conf"));
        }
        return new Reply(new Member(report.id(), address, status.withPeer(report), null), report.members());
    }

    /** Queries an AdminServer. Prefers the details from its client port, but that port may be unreachable or require TLS. */
    private Reply ask(URI url) throws IOException, InterruptedException {
        AdminClient admin = new AdminClient(url, settings);
        Map<String, Object> config = admin.query("configuration");
        if (config.get("error") instanceof String error) {
            if (!StatusParser.srvr(error).isRunning()) {
                throw new IOException(url + " responded with an error: " + error);
            }
            return new Reply(new Member(Member.UNKNOWN_ID, null, Status.of(null, error), url), null);
        }
        ServerStatus stats = StatusParser.serverStats(admin.query("server_stats"));
        if (!stats.isRunning()) {
            throw new IOException(url + " did not respond to server_stats like an AdminServer.");
        }
        // A standalone server reports the ID 0, which a member can have too.
        boolean isStandalone = stats.mode() == Mode.STANDALONE;
        long id = config.get("server_id") instanceof Long number && !(isStandalone && number == 0)
                ? number
                : Member.UNKNOWN_ID;
        if (config.get("client_port") instanceof Long port && port > 0 && port <= 65_535) {
            Reply reply = ask(List.of(new Server(url.getHost().replaceAll("^\\[|]$", ""), port.intValue())))
                    .get(0);
            Member member = reply.member();
            if (member.isRunning() && (member.id() == id || member.id() == Member.UNKNOWN_ID)) {
                return new Reply(member.withId(id).withUrl(url), reply.ensemble());
            }
        }
        return new Reply(new Member(id, null, new Status(null, stats, Outcome.RESPONDED, null), url), null);
    }

    private Reply askBySession(Member member) throws IOException, InterruptedException {
        try (Client client = settings.builder(member.address().toString(), ignored -> {})
                .connectionWait(sessionWait())
                .open()) {
            Ensemble ensemble = null;
            try {
                ensemble = StatusParser.membership(
                        client.blocking().await(client.getConfig()).text());
            } catch (ClientException unreadable) {
                // The session may still have an ID.
            }
            // The first byte of a session ID comes from the server that created the session.
            long id = client.session().map(session -> session.id() >>> 56).orElse(Member.UNKNOWN_ID);
            return new Reply(member.withId(id), ensemble);
        }
    }

    private static Reply failed(Server address, URI url, IOException failure) {
        return new Reply(new Member(Member.UNKNOWN_ID, address, Status.failed(address, failure), url), null);
    }

    /** An address stays unresolved if its lookup fails or takes too long. */
    static List<InetSocketAddress> resolve(List<Server> addresses) throws InterruptedException {
        return Parallel.map(
                addresses,
                LIMIT,
                address -> new InetSocketAddress(address.host(), address.port()),
                (address, failure) -> InetSocketAddress.createUnresolved(address.host(), address.port()));
    }
}
