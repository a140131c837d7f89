package io.paddock.server.replica.connection;

/**
 * Identifies a client connection, and says until when the server may send anything on it (G6). A client trusts its session for two thirds of its timeout
 * after each frame, and may never learn that its connection was closed. So a server that may be cut off sends nothing once a third of the timeout has
 * passed since the client's last confirmed activity.
 *
 * <p>The replica thread writes, and the connection's event loop reads. The loop compares with its own clock, so a lease also ends while the replica is
 * paused. Times are those of {@code StepTime.nowMs}.
 */
public final class ResponseLease implements ClientConnection {

    /** Shared by the connections of one term. */
    public static final class OfServer {
        /** Until then the server counts as connected to a quorum. An idle client's activity is older than a third of its timeout even then. */
        private volatile long connectedUntilMs = Long.MAX_VALUE;

        public void connectedUntil(long ms) {
            connectedUntilMs = ms;
        }
    }

    private volatile long untilMs = Long.MAX_VALUE;
    /** Null before the replica knows the connection, and after {@link #freeze}. */
    private volatile OfServer server;

    public boolean allowsOutput(long nowMs) {
        OfServer shared = server; // Read first: freeze raises the connection's limit before it clears this field.
        return nowMs < untilMs || (shared != null && nowMs < shared.connectedUntilMs);
    }

    void begin(OfServer shared, long firstUntilMs) {
        server = shared;
        untilMs = firstUntilMs;
    }

    void extendTo(long ms) {
        if (server != null && ms > untilMs) {
            untilMs = ms;
        }
    }

    /** The connection is about to close. Later confirmations say nothing about its session, and must not release its withheld output. */
    void freeze() {
        if (server != null) {
            extendTo(server.connectedUntilMs);
            server = null;
        }
    }
}
