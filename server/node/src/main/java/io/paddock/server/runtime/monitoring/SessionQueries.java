package io.paddock.server.runtime.monitoring;

import io.paddock.common.AuthId;
import io.paddock.server.admin.ActivityView;
import io.paddock.server.admin.ActivityView.Measure;
import io.paddock.server.admin.Mode;
import io.paddock.server.admin.ServerView.SessionResources;
import io.paddock.server.admin.sessions.SessionSource;
import io.paddock.server.clientport.ClientPort;
import io.paddock.server.journal.ClientLoad;
import io.paddock.server.journal.Ephemerals;
import io.paddock.server.journal.Excerpt;
import io.paddock.server.replica.Replica;
import io.paddock.server.runtime.journal.SessionJournal;
import io.paddock.server.runtime.member.ServerParts;
import io.paddock.server.session.SessionShard;
import io.paddock.server.session.connection.ConnectionStats;
import io.paddock.server.tree.Tree;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects session information for operators from the session journal, the replica and the event loops. Thread-safe. */
record SessionQueries(ServerParts server, ServerState state) implements SessionSource {

    /** The fields that an event loop copies from a connection. The calling thread does the rest of the work. */
    private record Row(
            long session,
            InetSocketAddress address,
            List<AuthId> identities,
            int timeoutMs,
            long connectedMs,
            long received,
            long sent,
            long outstanding,
            long latencyMsAvg,
            long latencyMsMax,
            long watches,
            boolean isConsole) {}

    @Override
    public Excerpt excerpt(Set<Long> sessions) {
        long receivedMs = server.machine().clock().wallMs();
        Mode mode = state.mode();
        // Query the live state before the journal, so that a session that closes in between appears in the journal
        // excerpt as closed.
        Map<Long, Ephemerals> open = state.replica(replica -> open(replica, sessions));
        state.shards(shard -> sessions.stream()
                        .filter(id -> shard.connectionOf(id) != null)
                        .toList())
                .forEach(connected -> connected.forEach(id -> open.putIfAbsent(id, Ephemerals.NONE)));
        Excerpt found = server.journal().search(sessions);
        return found.with(new Excerpt.Live(
                serverId(),
                server.config().sessions().tickMs(),
                receivedMs,
                server.machine().clock().wallMs(),
                server.journal().isEnabled(),
                mode != Mode.NOT_SERVING && mode != Mode.READ_ONLY,
                open));
    }

    /** Returns the ephemerals of each given session that is open and global. Local sessions are not in the tree. */
    private static Map<Long, Ephemerals> open(Replica replica, Set<Long> sessions) {
        Tree tree = replica.tree();
        int pathsMax = sessions.size() == 1 ? SessionJournal.PATHS_MAX : 0;
        Map<Long, Ephemerals> open = new HashMap<>();
        for (long id : sessions) {
            if (tree.sessions().containsKey(id)) {
                open.put(
                        id,
                        SessionJournal.ephemerals(
                                tree.ephemeralCountOf(id), List.copyOf(tree.ephemeralsOf(id, pathsMax))));
            }
        }
        return open;
    }

    @Override
    public ClientLoad.Listing clients(ClientLoad.Query query) {
        List<Row> all = state.shards(SessionQueries::rows).stream()
                .flatMap(List::stream)
                .toList();
        ActivityView activity = state.activity();
        Map<Long, Double> requests = perSecond(activity, Measure.REQUESTS);
        Map<Long, Double> bytes = perSecond(activity, Measure.BYTES);
        List<Row> busiest = all.stream()
                .filter(row -> query.sessions().isEmpty() || query.sessions().contains(row.session))
                .sorted(query.ranking()
                        .order(Row::watches, row -> requests.getOrDefault(row.session, 0.0), Row::received))
                .limit(query.limit())
                .toList();
        Map<Long, SessionResources> holdings =
                state.holdings(busiest.stream().map(Row::session).toList(), 0);
        List<ClientLoad> loads = busiest.stream()
                .map(row -> new ClientLoad(
                        row.session,
                        server.journal().names().client(row.address, row.identities, row.timeoutMs),
                        row.connectedMs,
                        requests.getOrDefault(row.session, 0.0),
                        bytes.getOrDefault(row.session, 0.0),
                        row.received,
                        row.sent,
                        row.outstanding,
                        row.latencyMsAvg,
                        row.latencyMsMax,
                        row.watches,
                        holdings.get(row.session).ephemeralCount(),
                        row.isConsole))
                .toList();
        return new ClientLoad.Listing(serverId(), all.size(), query.ranking(), loads);
    }

    private static List<Row> rows(SessionShard shard) {
        return shard.connections().stream()
                .filter(connection -> connection.sessionId() != 0)
                .map(connection -> {
                    ConnectionStats stats = connection.stats();
                    return new Row(
                            connection.sessionId(),
                            ClientPort.remoteOf(connection),
                            connection.identities(),
                            connection.timeoutMs(),
                            stats.establishedWallMs(),
                            stats.receivedCount(),
                            stats.sentCount(),
                            connection.requests().size(),
                            stats.latencyMsAverage(),
                            stats.latencyMsMax(),
                            shard.watches().pathCountOf(connection),
                            connection.link().isConsole());
                })
                .toList();
    }

    private static Map<Long, Double> perSecond(ActivityView activity, Measure measure) {
        return activity.samples().stream()
                .filter(sample -> sample.measure() == measure)
                .collect(Collectors.groupingBy(
                        sample -> sample.asked().session(), Collectors.summingDouble(ActivityView.Sample::perSecond)));
    }

    private long serverId() {
        return server.config().ensemble() == null ? 0 : server.config().serverId();
    }
}
