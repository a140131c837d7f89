package io.paddock.server.replica.context;

/** Which servers know a new session (server semantics, section 6.7). */
public enum SessionScope {
    /** All servers. */
    GLOBAL,
    /** Only the server that opened the session. The session cannot own ephemeral znodes. */
    LOCAL,
    /** Only the server that opened the session, until the client creates an ephemeral znode. The session then becomes global. */
    LOCAL_UNTIL_EPHEMERAL
}
