package io.paddock.server.replica.recovery;

import java.util.List;
import java.util.TreeMap;

/**
 * The members that were lately heard on the other side of a recovery, for the log and for an alert. No decision depends on it.
 *
 * <p>Owned by the replica thread.
 */
public final class OtherHistories {

    /** How often a recovered leader calls the members that do not follow it. A second ensemble would otherwise stay silent. */
    static final long CALL_INTERVAL_MS = 5_000;

    static final long VALID_MS = 4 * CALL_INTERVAL_MS;

    /**
     * One such member.
     *
     * @param recoveredEpoch of its data or its member list; 0 for data that was never recovered
     * @param serves whether it has a quorum
     * @param hasLaterWrites whether the older of the two histories has served since the other's recovery was made
     */
    public record Server(long sid, long recoveredEpoch, boolean serves, boolean hasLaterWrites) {

        public Server(long sid, long recoveredEpoch, boolean serves) {
            this(sid, recoveredEpoch, serves, false);
        }
    }

    private record Heard(Server server, long atMs) {}

    private final TreeMap<Long, Heard> bySid = new TreeMap<>();

    /** The server is null if the sender is on this side. */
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
