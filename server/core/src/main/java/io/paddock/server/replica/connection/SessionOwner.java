package io.paddock.server.replica.connection;

/** By whom a session is held: a connection to this server, or one of its learners. */
public sealed interface SessionOwner permits ClientConnection, SessionOwner.AtLearner {

    /** A connection to another server, which follows this one over that link. */
    record AtLearner(long link) implements SessionOwner {}
}
