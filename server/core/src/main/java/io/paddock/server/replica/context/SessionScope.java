package io.paddock.server.replica.context;

/** Which servers know a new session (server semantics, section 6.7). */
public enum SessionScope {
    /** All servers. */
    GLOBAL,
    /** The server that it was opened at. It can own no ephemerals. */
    LOCAL,
    /** The server that it was opened at, until it wants an ephemeral: then all. */
    LOCAL_UNTIL_EPHEMERAL
}
