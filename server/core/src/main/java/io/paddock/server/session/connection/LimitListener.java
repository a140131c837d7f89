package io.paddock.server.session.connection;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.flow.Hold;
import io.paddock.server.replica.connection.CloseReason;
import java.util.Collection;

/** Told when a limit matters, to count it and to tell the operator. Called by the event loop of the shard alone. */
public interface LimitListener {

    /** A limit on the number of connections has closed one. */
    default void connectionRefused() {}

    /** The connection throttle refuses a connect request. */
    default void connectRefused(Connection connection) {}

    /** The client connects too often while the disks allow only deletes. */
    default void connectRefusedForDisk(Connection connection) {}

    /** The client's password seems to be derived from a session secret that this server lacks. */
    default void connectRefusedForSecret(Connection connection, long sessionId) {}

    /** @param deficit tokens missing in the bucket of the connection throttle */
    default void connectAdmitted(int deficit) {}

    /** The replica has closed connections whose sessions stay. */
    default void notKept(CloseReason reason, int connections) {}

    default void largeRequestRefused() {}

    /** Connections and watches have risen above 80 % of their memory. */
    default void clientStateHigh() {}

    /** @param bytes of the connection's watches and identities */
    default void watchRefusedForMemory(Connection connection, long bytes) {}

    default void watchRefusedForCount(Connection connection, long watchesMax) {}

    default void connectionRefusedForMemory(Connection connection) {}

    /** @param bytes of the connection's watches and identities */
    default void closedForMemory(Connection connection, long bytes) {}

    /** The transport has closed and logged a socket without a session, or one with an incomplete request. */
    default void socketClosedForMemory() {}

    /** The transport has closed and logged a silent connection, to admit another from the same address. */
    default void deadConnectionClosed() {}

    /** A write has failed without a transaction, because the ensemble's disks allow only deletes. */
    default void writeRefusedForDisk() {}

    default void held(Hold reason) {}

    /** A write has overtaken a request of its connection. */
    default void readDeferred() {}

    /** A request has come to the head of the throttle's queue and cannot enter. */
    default void requestWaits() {}

    default void requestEntered(long waitedMs) {}

    /** Nobody waits for this request any more. */
    default void requestStale(boolean dropped) {}

    /** A request has waited too long and is answered ThrottledOp. */
    default void requestThrottled() {}

    /** The answer to a write has come for a connection that is gone. */
    default void replyStale() {}

    /**
     * A reply was sent that is longer than what clients accept by default.
     *
     * @param path what was asked for; null if the request names none
     * @param bytes of the reply, without the length of its frame
     */
    default void replyOverFrameLimit(OpCode type, Path path, int bytes) {}

    /**
     * A multiRead or a list of children is larger than this server can hold, and fails.
     *
     * @param bytes an estimate of the whole response
     */
    default void replyRefused(int bytes) {}

    /** Too many responses have grown while their reads were deferred. The connection closes, or the reads fail. */
    default void overtakenReadRefused() {}

    /** These connections end, because their events come faster than their loop can send them. The collection is only lent. */
    default void watchersCutOff(Collection<Connection> watchers) {}

    /** Data was written that a client with the same limit may be unable to read back. */
    default void dataNearFrameLimit(Path path, int bytes) {}
}
