package io.paddock.server.session.pipeline;

/** The mode in which a server serves its clients. It determines how writes and syncs are handled. */
public enum ServingMode {
    /** The server has every committed write, so a sync is a read. */
    STANDALONE,
    /** The server is part of a quorum. A sync goes to the leader. */
    ENSEMBLE,
    /** Like {@link #ENSEMBLE}, but the server refuses its clients' writes. Sessions and syncs still go to the leader. */
    NO_WRITES,
    /** The server has no quorum. It accepts only read-only clients, and refuses writes and syncs. */
    READ_ONLY
}
