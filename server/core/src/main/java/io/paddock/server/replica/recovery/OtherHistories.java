package io.paddock.server.replica.recovery;

import java.util.List;
import java.util.TreeMap;

/**
 * Tracks the members whose history differs from this server's history. That happens if {@code paddock recover} has started a new history,
 * and only some of the servers have it. An entry comes from an election notification, and expires after {@link #VALID_MS}. The entries are
 * used only for logging and for an alert; no decision depends on them.
 *
 * <p>Owned by the replica thread.
 */
public final class OtherHistories {

    /** How often a recovered leader notifies the members that do not follow it. A second ensemble would otherwise go unnoticed. */
    static final long NOTIFY_INTERVAL_MS = 5_000;

    static final long VALID_MS = 4 * NOTIFY_INTERVAL_MS;

    /**
     * A member with another history.
     *
     * @param recoveredEpoch the recovery epoch of the member's data or member list; 0 for data that was never recovered
     * @param serves whether the member has a quorum
     * @param hasLaterWrites true if the older history has continued to serve clients after the recovery created the newer history
     */
    public record Server(long sid, long recoveredEpoch, boolean serves, boolean hasLaterWrites) {

        public Server(long sid, long recoveredEpoch, boolean serves) {
            this(sid, recoveredEpoch, serves, false);
        }
    }

    private record Report(Server server, long atMs) {}

    private final TreeMap<Long, Report> bySid = new TreeMap<>();

    /** Records a notification. {@code server} is null if the sender has the same history as this server. */
    void onNotification(long from, Server server, long nowMs) {
        if (server == null) {
            bySid.remove(from);
        } else {
            bySid.put(from, new Report(server, nowMs));
        }
    }

    List<Server> servers(long nowMs) {
        if (bySid.isEmpty()) {
            return List.of();
        }
        bySid.values().removeIf(report -> nowMs - report.atMs() > VALID_MS);
        return bySid.values().stream().map(Report::server).toList();
    }
}
