package io.paddock.server.session.connection;

/** The reason why a session's connection was closed. The session journal stores these names. */
public enum DisconnectCause {
    SESSION_CLOSED("the client asked to close the session"),
    SESSION_ENDED("the session had ended"),
    SESSION_MOVED("the session moved to another connection"),
    CLIENT_DISCONNECTED("the client, or a device on its route, closed or reset the connection"),
    AUTHENTICATION_FAILED("authentication failed or was missing"),
    INVALID_REQUEST("the server refused an invalid or oversized request"),
    SLOW_CLIENT("the client did not read its responses or watch events fast enough"),
    SILENT_CLIENT("the client was silent, and a new connection needed its place"),
    MEMORY_LIMIT("the server reached a memory limit for clients"),
    OVERLOAD("the server dropped a request that had waited too long"),
    LEADER_CHANGE("the server could not keep the connection through a leader change"),
    NOT_SERVING("the server stopped serving clients"),
    MAINTENANCE("the server moved its clients away for a stop, a drain or a shed"),
    OPERATOR_DISCONNECTED("an operator closed the connection"),
    OPERATOR_CLOSED_SESSION("an operator closed the session"),
    OTHER("the server closed the connection");

    private final String explanation;

    DisconnectCause(String explanation) {
        this.explanation = explanation;
    }

    public String explanation() {
        return explanation;
    }
}
