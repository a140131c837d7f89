package io.paddock.server.session.connection;

/**
 * Receives events about the connections of sessions, never about single requests. Called by the shard's event loop;
 * must not block.
 */
public interface SessionListener {

    SessionListener NONE = new SessionListener() {};

    /** The connection has opened a new session, or resumed an existing one. */
    default void onConnected(Connection connection, boolean resumed) {}

    /** A client could not resume the session. It knows the password, unless the reason says that the server could not check it. */
    default void onRefused(Connection connection, long sessionId, ConnectRefusal reason) {}

    /** The connection's identities have changed. */
    default void onAuthenticated(Connection connection) {}

    /** A packet has arrived after more than half of the session timeout without one. */
    default void onSilenceEnded(Connection connection, long silentMs) {}

    /** See {@link Connection#disconnectCause}. */
    default void onDisconnected(Connection connection) {}

    /** The event loop has run its periodic report of active sessions. */
    default void onHeartbeatsReported() {}
}
