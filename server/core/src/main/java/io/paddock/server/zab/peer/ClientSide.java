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

    /** Before anybody is served. */
    ClientSide NOBODY = new ClientSide() {};

    /** A learner passes on what its clients want, or tells of its sessions: REQUEST, REVALIDATE or PING. */
    default void onRequested(long link, QuorumPacket packet) {}

    /** The leader answers a learner: SYNC or REVALIDATE. An observer master may also give a REQUEST back. */
    default void onAnswered(QuorumPacket packet) {}

    /** Of all sessions, as the next leader would count it; {@link Integer#MAX_VALUE} if there is none. Takes a look at each. */
    default int shortestSessionTimeoutMs() {
        return Integer.MAX_VALUE;
    }

    /** Returns a copy of the sessions whose expiry this leader has proposed and not applied. */
    default SortedSet<Long> expiringSessions() {
        return Collections.emptySortedSet();
    }

    /** Returns the time of the clock by which this leader expires sessions. */
    default long sessionClockMs() {
        return 0;
    }

    /** The leader knows now when each session was last active. It keeps the ages of those sessions for which the function is called. */
    default void inheritAges(LongUnaryOperator lastActiveMs) {}

    /** The leader answers one of its own clients: everything that was proposed before its sync is committed. */
    default void onSynced(WriteRequest.Origin origin) {}
}
