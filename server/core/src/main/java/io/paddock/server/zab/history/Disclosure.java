package io.paddock.server.zab.history;

/**
 * How a voter uses a log that has lost its end (hazard H42). The voter either withholds that log or discloses it. A disclosure ends when
 * the voter has the whole history of a later epoch.
 */
public enum Disclosure {
    /** The log is complete, or it is withheld. */
    NONE,
    /**
     * The other voters have a quorum with complete logs. This server may lead them, but its promise counts in no quorum, not even in its
     * own.
     */
    AS_CANDIDATE,
    /** The other voters have no quorum with complete logs. This server votes and promises, and needs the promises of all voters to lead. */
    AS_VOTER
}
