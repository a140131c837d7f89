package io.paddock.server.replica;

/**
 * Detects that this server has the data of another ensemble. The evidence is that a majority follows a leader whose epoch is older than
 * this server's epoch. The majority must keep doing so for longer than a leader can last without a quorum.
 *
 * <p>That cannot happen within one ensemble. A server gets the history of an epoch only after a quorum has promised that epoch. A server
 * that has made this promise never follows a leader of an earlier epoch again (specification, quorum protocol 8.2). At least one server of
 * the observed majority has made that promise. So within one ensemble, the situation cannot last: either another leader is elected, or this
 * server becomes able to follow.
 *
 * <p>Owned by the replica thread.
 */
final class ForeignHistory {

    private static final long NEVER = Long.MIN_VALUE;

    private final long limitMs;
    private long sinceMs = NEVER;
    private long lastMs;
    private long lastRound;

    /** @param limitMs longer than a leader can last without a quorum, plus the time for an election, discovery and synchronization */
    ForeignHistory(long limitMs) {
        this.limitMs = limitMs;
    }

    /**
     * Called when an election has found an existing leader or has elected a new one.
     *
     * @param round the round in which the leader was elected. A new round restarts the measurement, because a server that is elected
     *     repeatedly may never have had a quorum of followers.
     */
    void onFound(long round, long leaderEpoch, long ownEpoch, long nowMs) {
        if (leaderEpoch >= ownEpoch) {
            sinceMs = NEVER;
        } else if (sinceMs == NEVER || round != lastRound || nowMs - lastMs > limitMs / 2) {
            sinceMs = nowMs; // This is the first observation, or the leader may have changed since the last one.
        }
        lastMs = nowMs;
        lastRound = round;
    }

    boolean isCertain(long nowMs) {
        return sinceMs != NEVER && nowMs - sinceMs > limitMs;
    }
}
