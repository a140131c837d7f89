package io.paddock.server.replica.connection;

/** The owner of a session: a client connection to this server, or one of this server's learners. */
public sealed interface SessionOwner permits ClientConnection, SessionOwner.AtLearner {

    /** A client connection to a learner. {@code link} identifies the learner's connection to this server. */
    record AtLearner(long link) implements SessionOwner {}
}
