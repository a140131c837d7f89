package io.paddock.server.replica.connection;

/** Why a client connection was closed instead of kept open. Each name is the key of a metric. */
public enum CloseReason {
    SESSION_MOVED("the session continues on another connection"),
    UNSUPPORTED("a leader is ZooKeeper, or paddock.keepConnections is false"),
    NO_QUORUM("this server did not join a quorum in time"),
    SESSION_TIMEOUT("the session could expire soon"),
    SNAPSHOT("synchronization needs a snapshot"),
    FAILED_LEADERSHIP("this server was elected, but lost its quorum before it was established"),
    UNKNOWN_OUTCOME("the leader may still commit a write of the connection"),
    LEADER_SERVES_NO_CLIENTS("this server now leads, and leaderServes is no");

    private final String explanation;

    CloseReason(String explanation) {
        this.explanation = explanation;
    }

    public String explanation() {
        return explanation;
    }
}
