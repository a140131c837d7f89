package io.paddock.server.replica.recovery;

import java.util.List;
import java.util.TreeMap;

/**
 * The members that have recently reported a history that a recovery has separated from this server's. Used only for logging and for an
 * alert; no decision depends on it.
 *
 * <p>Owned by the replica thread.
 */
public final class OtherHistories {

    /** How often a recovered leader notifies the members that do not follow it. A second ensemble would otherwise go unnoticed. */
    static final long CALL_INTERVAL_MS = 5_000;

    static final long VALID_MS = 4 * CALL_INTERVAL_MS;

    /**
     * A member with another history.
     *
     * @param recoveredEpoch the recovery epoch of the member's data or member list; 0 for data that was never recovered
     * @param serves whether the member has a quorum
     * @param hasLaterWrites whether the older of the two histories has served since the recovery of the newer history
     */
    public record Server(long sid, long recoveredEpoch, boolean serves, boolean hasLaterWrites) {

        public Server(long sid, long recoveredEpoch, boolean serves) {
            this(sid, recoveredEpoch, serves, false);
        }
    }

    private record Heard(Server server, long atMs) {}

    private final TreeMap<Long, Heard> bySid = new TreeMap<>();

    /** Records a notification. {@code server} is null if the sender has the same history as this server. */
    void onHeard(long from, Server server, long nowMs) {
        if (server == null) {
            bySid.remove(from);
        } else {
            bySid.put(from, new Heard(server, nowMs));
        }
    }

    List<Server> servers(long nowMs) {
        if (bySid.isEmpty()) {
            return List.of();
        }
        bySid.values().removeIf(heard -> nowMs - heard.atMs() > VALID_MS);
        return bySid.values().stream().map(Heard::server).toList();
    }
}
