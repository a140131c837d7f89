package io.paddock.server.replica.requests;

import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.Resumption;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.ages.ActivityTimes;
import io.paddock.server.zab.peer.ClientSide;

/**
 * What a peer does for clients in the role that it has: a leader decides, and a learner asks its leader. Begins with a role and ends with it.
 * {@link PendingRequests} knows who waits for an answer.
 *
 * <p>Owned by the replica thread.
 */
public interface Serving extends ClientSide {

    /** Its peer goes on as it was, in the next epoch: a leader gives away numbers again. */
    default void onNextEpoch() {}

    /** Neither leads nor follows. */
    Serving NOBODY = new Serving() {};

    /** The world knows of the role now. */
    default void begin() {}

    /**
     * @param id that nobody has, as far as this peer knows
     * @param mayGoFirst whether the leader may propose the session before this server's earlier writes
     */
    default void openSession(long id, int timeoutMs, ClientConnection connection, boolean mayGoFirst) {}

    default void resumeSession(Resumption resumption) {}

    /** Whether a reconnect of this session should wait for the quorum's return, although this server is cut off. */
    default boolean letsReconnectWait(long id) {
        return false;
    }

    default void touched(long id, long heardMs) {}

    /** Reports activity from before this role began. */
    default void touchedEarlier(ActivityTimes times) {
        times.forEach(this::touched);
    }

    /** Whether the leader writes {@code SessionMarker}s and checks fencing tokens. */
    default boolean usesMarkers() {
        return false;
    }

    /** Whether the leader understands the writes of ClickHouse Keeper's extensions, and {@code raiseVersions}. ZooKeeper does not. */
    default boolean acceptsExtensions() {
        return true;
    }

    /** Whether the leader compares the czxid that a {@code setAcl} may carry. ZooKeeper and Paddock 2.0 do not. */
    default boolean checksCzxid() {
        return true;
    }

    /** False while writes should wait at this server. The role calls {@link PendingRequests#sendWaiting} when that may have changed. */
    default boolean takesWrites() {
        return true;
    }

    default void write(WriteRequest request, ClientConnection connection, long token) {}

    /** Answered when the session may read everything that anybody was told by now. */
    default void sync(WriteRequest request) {}

    /** For a learner: a sync that waits for the writes of all sessions. */
    default void syncAll(WriteRequest.Origin origin) {}

    default void onSessionClosed(long id) {}

    /** The step ends with a tree at that zxid. */
    default void onApplied(long zxid) {}

    default void onTick() {}

    /** Call after a tick. Returns for how many ms {@link #onTick} and {@link #afterCommits} would have no effect if no event arrives. */
    default long idleMs() {
        return 0;
    }

    /** This server ends. Learners are not heard any more: their clients, who never pause, would keep the end of a leader away. */
    default void onStopping() {}

    /** Clients that came back to their sessions and wait for the word of the leader. */
    default int pendingRevalidations() {
        return 0;
    }

    default int heldRequests() {
        return 0;
    }

    default int waitingSyncs() {
        return 0;
    }

    /** The role has taken an event that may have committed something: what waited for that may go on. */
    default void afterCommits() {}
}
