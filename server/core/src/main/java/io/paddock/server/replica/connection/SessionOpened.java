package io.paddock.server.replica.connection;

/**
 * The end of a connect request.
 *
 * @param connection that asked
 * @param timeoutMs 0 if the session is refused; negative if this server cannot judge it
 */
public record SessionOpened(ClientConnection connection, long sessionId, int timeoutMs) {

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
