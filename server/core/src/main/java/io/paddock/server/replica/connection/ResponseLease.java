package io.paddock.server.replica.connection;

/**
 * Identifies a client connection, and holds the deadline for sending anything on it (guarantee G6). After each frame that a client
 * receives, it assumes for two thirds of its timeout that its session is alive. It may never notice that its connection was closed. So a
 * server that may be cut off from the quorum sends nothing once a third of the timeout has passed since the last client activity that the
 * leader has confirmed. A leader can grant a longer grace period to short sessions.
 *
 * <p>The replica thread writes the deadline, and the connection's event loop reads it. The event loop compares it with its own clock, so a
 * lease also expires while the replica thread is paused. All times are on the clock of {@code StepTime.nowMs}.
 */
public final class ResponseLease implements ClientConnection {

    /** The state that all connections of the server share. It is replaced when the server stops serving and closes all connections. */
    public static final class OfServer {
        /**
         * Until this time, the server counts as connected to a quorum and may respond on every connection. This is needed because an idle
         * client's last confirmed activity can be older than a third of its timeout even on a healthy server.
         */
        private volatile long connectedUntilMs = Long.MAX_VALUE;

        public void connectedUntil(long ms) {
            connectedUntilMs = ms;
        }
    }

    private volatile long untilMs = Long.MAX_VALUE;
    /** Null until the connection has a global session, and after {@link #freeze}. */
    private volatile OfServer server;

    public boolean allowsOutput(long nowMs) {
        OfServer shared = server; // Read this field first, because freeze() raises untilMs before it clears the field.
        return nowMs < untilMs || (shared != null && nowMs < shared.connectedUntilMs);
    }

    /** True while the server may be cut off, so that only the confirmation of this client's own activity extends the lease. */
    public boolean needsConfirmation(long nowMs) {
        OfServer shared = server;
        return shared != null && nowMs >= shared.connectedUntilMs;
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

    /**
     * Stops extending the lease, because the connection is about to close. The leader's later confirmations do not apply to this session,
     * so they must not allow the connection to send its queued output.
     */
    void freeze() {
        if (server != null) {
            extendTo(server.connectedUntilMs);
            server = null;
        }
    }
}
