package io.paddock.server.ensemble;

import java.util.List;

/**
 * The rules for a new member list. Both startup and reconfig apply them, so that the ensemble never commits a list that a server would
 * reject at startup.
 *
 * @param votersMin the minimum number of voters in an ensemble; 1 or more
 * @param severalAddresses whether a server may have more than one address for connections from other servers
 */
public record MemberRules(int votersMin, boolean severalAddresses) {

    public void checkLine(Peer peer) throws InvalidMembers {
        if (peer.addresses().stream().anyMatch(address -> address.quorumPort() == address.electionPort())) {
            throw new InvalidMembers(
                    "Client and election port must be different! Please update the configuration file on server."
                            + peer.sid(),
                    "two ports, such as 2888:3888");
        } else if (peer.addresses().size() > 1 && !severalAddresses) {
            throw new InvalidMembers(
                    "Multiple address feature is disabled, but multiple addresses were specified for sid " + peer.sid(),
                    "multiAddress.enabled=true on all servers");
        }
    }

    /** Checks that a voter is in exactly one group, and an observer in at most one. Call only for a list with groups or weights. */
    public static void checkGroups(Peer peer, List<Group> groups) throws InvalidMembers {
        long memberships = groups.stream()
                .filter(group -> group.sids().contains(peer.sid()))
                .count();
        if (memberships > 1) {
            throw new InvalidMembers("Server " + peer.sid() + "is in multiple groups", "each server in one group");
        } else if (memberships == 0 && peer.voter()) {
            throw new InvalidMembers("Server " + peer.sid() + "is not in a group", "each participant in one group");
        }
    }
}
