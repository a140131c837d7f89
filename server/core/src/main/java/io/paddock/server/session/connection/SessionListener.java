package io.paddock.server.session.connection;

/**
 * Receives events about the connections of sessions, never about single requests. Called by the connection's event loop, so the methods
 * must not block.
 */
public interface SessionListener {

    SessionListener NONE = new SessionListener() {};

    /** Called when the connection has opened a new session, or resumed an existing one. */
    default void onConnected(Connection connection, boolean resumed) {}

    /**
     * Called when a client could not resume the session. The client presented the correct password, unless the reason is that the server
     * could not check it.
     */
    default void onRefused(Connection connection, long sessionId, ConnectRefusal reason) {}

    /** Called when the connection's identities have changed. */
    default void onAuthenticated(Connection connection) {}

    /** Called when a packet arrives after more than half of the session timeout without one. */
    default void onSilenceEnded(Connection connection, long silentMs) {}

    /** Called when the connection has closed. {@link Connection#disconnectCause} returns the reason. */
    default void onDisconnected(Connection connection) {}

    /** Called when the event loop has run its periodic report of active sessions. */
    default void onHeartbeatsReported() {}
}
