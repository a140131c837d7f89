package io.paddock.server.replica;

/** By whom a session is held: a connection to this server, or one of its learners. */
public sealed interface SessionOwner permits ClientConnection, SessionOwner.AtLearner {

    /**
     * What is remembered of it, and equals only that of an equal owner. A session may outlast its connection for long, and must not keep it and its
     * buffers in the heap.
     */
    default Object token() {
        return this;
    }

    /** A connection to another server, which follows this one over that link. */
    record AtLearner(long link) implements SessionOwner {}
}
