package io.paddock.server.session.connection;

/** Why a server did not resume the session of a client that reconnected. The session journal stores these names. */
public enum ConnectRefusal {
    SESSION_ENDED("the session had ended"),
    NO_LEADER("the server had no leader"),
    SERVER_BEHIND("the client had seen a newer zxid than the server"),
    DRAINED("the server was drained"),
    THROTTLED("the connection throttle was exhausted"),
    UNKNOWN_SECRET("the password was forged, or came from a session secret that the server lacked"),
    OTHER("the server did not accept it");

    private final String explanation;

    ConnectRefusal(String explanation) {
        this.explanation = explanation;
    }

    public String explanation() {
        return explanation;
    }
}
