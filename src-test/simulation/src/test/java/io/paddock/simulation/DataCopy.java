package io.paddock.simulation;

import java.util.Collection;

/**
 * The manual's procedure for newest data on a voter with weight 0, after a server that is a quorum alone has lost its disk. That voter must not
 * lead, and nobody knows any more whether its last transactions were acknowledged. So the servers must wait until an operator copies its files.
 */
final class DataCopy {

    private DataCopy() {}

    /** Applies the procedure and returns true, if the servers are in exactly that state. */
    static boolean applyIfNeeded(Collection<SimPeer> servers) {
        for (SimPeer empty : servers) {
            if (!empty.needsAllVoters() || !empty.ensemble().isQuorum(sid -> sid == empty.sid())) {
                continue;
            }
            for (SimPeer source : servers) {
                if (empty.ensemble().isVoterWithoutWeight(source.sid()) && isAheadOfAllCandidates(source, servers)) {
                    servers.forEach(server -> server.kill("an operator copies the data of " + source));
                    empty.storage().copyFrom(source.storage());
                    empty.replacedOffline(source.durable());
                    servers.forEach(SimPeer::boot);
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isAheadOfAllCandidates(SimPeer source, Collection<SimPeer> servers) {
        return servers.stream()
                .filter(candidate -> source.ensemble().weight(candidate.sid()) > 0)
                .allMatch(candidate -> candidate.currentEpochOnDisk() <= source.currentEpochOnDisk()
                        && !source.durable().isPrefixOf(candidate.durable()));
    }
}
