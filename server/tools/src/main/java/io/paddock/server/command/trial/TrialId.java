package io.paddock.server.command.trial;

import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import java.io.IOException;

/**
 * Chooses the server ID of the observer that {@code paddock trial} runs. The ID's lowest byte is the first byte of its session IDs, so that
 * byte must differ from the lowest byte of every member's ID.
 */
final class TrialId {

    /**
     * A higher ID makes the session IDs negative. With {@code emulate353TTLNodes}, ZooKeeper takes a negative owner for a TTL, so the
     * session's ephemeral znodes would outlive it. The limit always applies, because the trial sees the settings of only one member.
     */
    private static final int MAX = 127;

    /**
     * The minimum distance from every member's ID, unless the user passes {@code --id}. It leaves IDs free for members that join during the
     * trial.
     */
    private static final int DISTANCE_MIN = 16;

    private TrialId() {}

    /** Prefers a high ID, because any voter with a higher ID would have to reach the observer's election port. */
    static long choose(Ensemble members) throws IOException {
        for (long id = MAX; id > 0; id--) {
            if (nearMember(members, id, DISTANCE_MIN) == null) {
                return id;
            }
        }
        throw new IOException("No ID from 1 to " + MAX + " is far from the IDs of all members. Choose one with --id.");
    }

    static long check(long id, Ensemble members) {
        if (id < 1 || id > MAX) {
            throw new UsageError("--id needs a number from 1 to " + MAX + ", found " + id + ".");
        }
        Peer same = nearMember(members, id, 1);
        if (same != null) {
            throw new UsageError("With --id " + id + ", the observer would create the same session IDs as server "
                    + same.sid() + ". Choose another ID.");
        }
        return id;
    }

    private static Peer nearMember(Ensemble members, long id, int distance) {
        return members.peers().stream()
                .filter(peer -> Math.abs((peer.sid() & 0xff) - id) < distance)
                .findFirst()
                .orElse(null);
    }
}
