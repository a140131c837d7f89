package io.paddock.server.zab.history;

/**
 * How a voter uses a log that has lost its end (hazard H42). A disclosure ends when the voter has the whole history of a later epoch.
 */
public enum Disclosure {
    /** The log is complete, or it is withheld. */
    NONE,
    /** The other voters have an intact quorum. This server may lead them, but it counts in no quorum of promises, not even in its own. */
    AS_CANDIDATE,
    /** The other voters have no intact quorum. This server votes and promises, and needs the promises of all voters to lead. */
    AS_VOTER
}
