package io.paddock.server.replica.connection;

/**
 * The end of a connect request.
 *
 * @param connection that asked
 * @param timeoutMs 0 if the session is refused; negative if this server cannot judge it
 * @param awaitsMarker the connection may write, but must not read until a second {@code SessionOpened} says that its marker is applied
 */
public record SessionOpened(ClientConnection connection, long sessionId, int timeoutMs, boolean awaitsMarker) {

    public SessionOpened(ClientConnection connection, long sessionId, int timeoutMs) {
        this(connection, sessionId, timeoutMs, false);
    }

    /** The client is to look for a server that knows whether its session lives. */
    public static SessionOpened elsewhere(ClientConnection connection, long sessionId) {
        return new SessionOpened(connection, sessionId, -1);
    }

    public boolean refused() {
        return timeoutMs == 0;
    }

    public boolean isElsewhere() {
        return timeoutMs < 0;
    }
}
