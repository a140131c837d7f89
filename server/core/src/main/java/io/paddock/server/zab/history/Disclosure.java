package io.paddock.server.zab.history;

/**
 * How a voter uses its log after it has lost the end of that log (hazard H42). The voter either <em>withholds</em> the log and acts as a
 * server without data, or <em>discloses</em> the log and takes part in elections with it. A disclosure lasts until the voter has the whole
 * history of a later epoch.
 */
public enum Disclosure {
    /** The log is complete, or it is withheld. */
    NONE,
    /**
     * The other voters have a quorum with complete logs. This server may lead them, but it does not count toward any quorum in discovery,
     * not even when it is the leader.
     */
    AS_CANDIDATE,
    /** The other voters have no quorum with complete logs. This server votes and promises, and needs the promises of all voters to lead. */
    AS_VOTER
}
