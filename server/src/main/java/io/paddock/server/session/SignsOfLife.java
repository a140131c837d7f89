package io.paddock.server.session;

import io.paddock.server.replica.Submission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Which sessions of a shard were heard since its last report, or could not be through no fault of their clients.
 *
 * <p>Owned by the event loop of its shard.
 */
final class SignsOfLife {

    private final ShardClock clock;
    private final DueConnections due;

    /** Sessions that were heard on connections that have ended since the last report, and when. */
    private final List<Long> departedIds = new ArrayList<>();

    private final List<Long> departedHeardMs = new ArrayList<>();

    private boolean deaf;

    SignsOfLife(ShardClock clock, DueConnections due) {
        this.clock = clock;
        this.due = due;
    }

    /** No connection is read any more: the server ends, and may take long to answer what it has. */
    void onDeaf() {
        deaf = true;
    }

    /** Of a connection with a session. */
    void onGone(Connection connection) {
        if (connection.touched) {
            connection.touched = false;
            departedIds.add(connection.sessionId);
            departedHeardMs.add(connection.heardMs);
        }
    }

    /** Null if there is nothing to report. */
    Submission.Touched report(Collection<Connection> connections) {
        List<Long> ids = new ArrayList<>(departedIds);
        List<Long> heardMs = new ArrayList<>(departedHeardMs);
        departedIds.clear();
        departedHeardMs.clear();
        for (Connection connection : connections) {
            if (connection.link.tookOutput() || deaf || waitsForThisServer(connection)) {
                // Its pings may stand behind requests that are not read until those before are answered and taken.
                connection.heard(clock.nowMs());
            }
            if (connection.touched && connection.sessionId != 0) {
                connection.touched = false;
                ids.add(connection.sessionId);
                heardMs.add(connection.heardMs);
            } else if (connection.phase == Connection.Phase.OPENING && connection.knock.sessionId() != 0) {
                ids.add(connection.knock.sessionId()); // Its client waits for the answer, and can say nothing before.
                heardMs.add(clock.nowMs());
            }
        }
        return ids.isEmpty() ? null : new Submission.Touched(ids, heardMs);
    }

    private boolean waitsForThisServer(Connection connection) {
        return connection.stalled
                && (!connection.blocked || (due.waitsForRoom(connection) && connection.link.isWritable()));
    }
}
