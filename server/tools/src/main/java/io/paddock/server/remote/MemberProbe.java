package io.paddock.server.remote;

import io.paddock.client.Client;
import io.paddock.client.ClientException;
import io.paddock.client.ConnectString.Server;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.status.PeerReport;
import io.paddock.server.admin.status.ServerStatus;
import io.paddock.server.admin.status.StatusParser;
import io.paddock.server.ensemble.Ensemble;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Asks single servers for their state, their ID and the membership. Thread-safe. */
record MemberProbe(Probe probe, ClientSettings settings) {

    /** @param ensemble null if the server has not revealed the membership */
    record Reply(Member member, Ensemble ensemble) {}

    /** Enough for the two or three commands that one server gets. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    List<Reply> ask(List<Server> addresses) throws InterruptedException {
        return Parallel.map(addresses, LIMIT, this::ask, (address, failure) -> failed(address, null, failure));
    }

    List<Reply> askByUrl(List<URI> urls) throws InterruptedException {
        return Parallel.map(urls, LIMIT, this::ask, (url, failure) -> failed(null, url, failure));
    }

    /** For servers that allow only {@code srvr}. A session may read {@code /zookeeper/config}. The ID in its reply is only the lowest byte. */
    List<Reply> askBySession(List<Member> members) throws InterruptedException {
        return Parallel.map(
                members,
                LIMIT,
                this::askBySession,
                (member, failure) -> new Reply(member.withId(Member.UNKNOWN_ID), null));
    }

    private Reply ask(Server address) {
        Status status = probe.statusOf(address);
        String peer = status.report().isPaddock() ? probe.askIfAllowed(address, "peer") : "";
        PeerReport report = StatusParser.peer(peer);
        if (status.isServing() && status.mode() != Mode.STANDALONE && report.id() == Member.UNKNOWN_ID) {
            report = StatusParser.peer(peer + probe.askIfAllowed(address, "conf"));
        }
        return new Reply(new Member(report.id(), address, status.withPeer(report), null), report.members());
    }

    /** Prefers the client port, which tells more. It may be out of reach, or use TLS. */
    private Reply ask(URI url) throws IOException {
        AdminClient admin = new AdminClient(url, settings);
        Map<String, Object> config = admin.query("configuration");
        if (config.get("error") instanceof String error) {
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
            Reply reply = ask(new Server(url.getHost().replaceAll("^\\[|]$", ""), port.intValue()));
            Member member = reply.member();
            if (member.isRunning() && (member.id() == id || member.id() == Member.UNKNOWN_ID)) {
                return new Reply(member.withId(id).withUrl(url), reply.ensemble());
            }
        }
        return new Reply(new Member(id, null, new Status(null, stats, true, null), url), null);
    }

    private Reply askBySession(Member member) throws IOException, InterruptedException {
        try (Client client =
                settings.builder(member.address().toString(), ignored -> {}).open()) {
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
