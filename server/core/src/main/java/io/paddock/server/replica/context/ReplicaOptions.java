package io.paddock.server.replica.context;

/**
 * What the configuration says about sessions and sweeps.
 *
 * @param serverId the high byte of the ids of sessions opened here; 1 for a standalone server
 * @param sweepIntervalMs between two looks for empty containers and expired TTL nodes
 * @param sweepsPerMinuteMax deletions in a minute; negative: any number
 * @param containerUnusedMsMax containers that never had a child go after this time; 0 = never
 * @param sweepTtlNodes TTL nodes whose time has passed go; if not, those in the data stay (storage, hazard H4)
 * @param newSessions the same on all servers
 * @param writesTracked clients may track their writes where that is safe; the server remembers results in any case
 * @param protectsSessions new sessions begin with a secret, which their IDs record
 */
public record ReplicaOptions(
        long serverId,
        int tickMs,
        long sweepIntervalMs,
        int sweepsPerMinuteMax,
        long containerUnusedMsMax,
        boolean sweepTtlNodes,
        SessionScope newSessions,
        boolean writesTracked,
        boolean protectsSessions) {

    /** With sessions that all servers know. */
    public ReplicaOptions(
            long serverId,
            int tickMs,
            long sweepIntervalMs,
            int sweepsPerMinuteMax,
            long containerUnusedMsMax,
            boolean sweepTtlNodes) {
        this(
                serverId,
                tickMs,
                sweepIntervalMs,
                sweepsPerMinuteMax,
                containerUnusedMsMax,
                sweepTtlNodes,
                SessionScope.GLOBAL,
                true,
                false);
    }
}
