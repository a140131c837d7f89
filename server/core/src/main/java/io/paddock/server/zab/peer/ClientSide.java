package io.paddock.server.zab.peer;

import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.Collections;
import java.util.SortedSet;
import java.util.function.LongUnaryOperator;

/**
 * The interface through which a leading or following role passes client requests and their results to the server. An
 * instance lives as long as the role.
 */
public interface ClientSide {

    /** An instance that does nothing, used until the role serves clients. */
    ClientSide NOBODY = new ClientSide() {};

    /** Called when a learner forwards a client request or reports its active sessions: REQUEST, REVALIDATE, PROBE or PING. */
    default void onRequested(long connectionId, QuorumPacket packet) {}

    /** Called on the leader when a learner reports that a session was active {@code ageMs} before it sent the report. */
    default void onEarlierActivity(long connectionId, long sessionId, long ageMs) {}

    /** Called on a learner with the leader's response: SYNC, REVALIDATE or PROBE. An observer master may also return a refused REQUEST. */
    default void onAnswered(QuorumPacket packet) {}

    /**
     * Returns the shortest session timeout that the next leader would apply, or {@link Integer#MAX_VALUE} if there is no session. Scans all
     * sessions.
     */
    default int shortestSessionTimeoutMs() {
        return Integer.MAX_VALUE;
    }

    /** Returns a copy of the sessions whose expiry this leader has proposed and not applied. */
    default SortedSet<Long> expiringSessions() {
        return Collections.emptySortedSet();
    }

    /** Returns the current time of this leader's clock for session expiry. */
    default long sessionClockMs() {
        return 0;
    }

    /**
     * Called once the leader knows when each session was last active. The implementation calls {@code lastActiveMs} for each open session,
     * and the leader forgets the times of all other sessions.
     */
    default void inheritAges(LongUnaryOperator lastActiveMs) {}

    /** Called on the leader when the sync of one of its own clients completes: everything that was proposed before the sync is committed. */
    default void onSynced(WriteRequest.Origin origin) {}
}
