package io.paddock.simulation;

import io.paddock.server.election.ElectionOptions;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * What the parts of a simulation share.
 *
 * @param skipsIdleTicks see {@link IdleTicks}
 */
record SimWorld(
        Agenda agenda,
        Trace trace,
        SimNetwork network,
        Witness witness,
        Workload workload,
        Ensemble ensemble,
        boolean membersChange,
        Variant variant,
        ZabOptions zabOptions,
        int recentMax,
        long recentBytesMax,
        long recentBytesMost,
        boolean skipsIdleTicks) {

    /** The default of {@code minSessionTimeout}. */
    int sessionTimeoutMsMin() {
        return 2 * (int) zabOptions.tickMs();
    }

    ElectionOptions electionOptions() {
        return variant.waitsForAllVoters()
                ? ElectionOptions.DEFAULTS.withNewcomersMs(ElectionOptions.FOR_EVER)
                : ElectionOptions.DEFAULTS;
    }

    /** Whether the others have all that is committed, and their data, so that this one may lose its own. */
    boolean survivesWithout(SimPeer victim) {
        GhostNode committed = witness.committed();
        boolean others = membersInForce().stream()
                .allMatch(members -> members.isQuorum(sid -> sid != victim.sid()
                        && committed.isPrefixOf(workload.peers().get(sid).durable())));
        return others && othersAreIntact(victim) && victim.owesNothing();
    }

    /** Whether the others are an intact quorum. While all servers are down, that server may then lose any transactions. */
    boolean hasIntactQuorumWithout(SimPeer victim) {
        return othersAreIntact(victim)
                && membersInForce().stream().allMatch(members -> members.decidesWithout(victim.sid()));
    }

    private boolean othersAreIntact(SimPeer victim) {
        return workload.peers().values().stream()
                .noneMatch(peer ->
                        peer != victim && (peer.isBlank() || peer.storage().hasUnseenLoss()));
    }

    /**
     * Whether a voter that every quorum needs may lose its disk. If it is a quorum alone, a voter with weight must have its
     * epoch and its log. By default, a quorum without data takes itself for a first installation, so none may arise.
     */
    boolean othersRestoreIndispensable(SimPeer victim) {
        Ensemble members = victim.ensemble();
        Collection<SimPeer> all = workload.peers().values();
        List<SimPeer> others = all.stream()
                .filter(peer -> peer != victim && members.isVoter(peer.sid()))
                .toList();
        boolean oneList = victim.planned() == null
                && all.stream()
                        .allMatch(
                                peer -> !peer.knowsOfChange() && peer.ensemble().sameMembers(members));
        boolean looksNew = !variant.waitsForAllVoters()
                && victim.deciders()
                        .isQuorum(sid ->
                                sid == victim.sid() || workload.peers().get(sid).currentEpochOnDisk() == 0);
        if (!oneList
                || looksNew
                || members.decidesWithout(victim.sid())
                || !victim.owesNothing()
                || others.stream()
                        .anyMatch(peer -> peer.isBlank() || peer.storage().hasUnseenLoss())) {
            return false;
        }
        return !victim.deciders().isQuorum(sid -> sid == victim.sid())
                || others.stream()
                        .anyMatch(peer -> members.weight(peer.sid()) > 0
                                && peer.currentEpochOnDisk() >= victim.acceptedEpochOnDisk()
                                && witness.committed().isPrefixOf(peer.durable())
                                && victim.logged().isPrefixOf(peer.durable()));
    }

    /** Those that decide, and those that somebody knows to be proposed. */
    private List<Ensemble> membersInForce() {
        if (!membersChange) {
            Ensemble planned = workload.peers().get(1L).planned();
            return planned == null ? List.of(ensemble) : List.of(ensemble, planned);
        }
        List<Ensemble> all = new ArrayList<>(List.of(witness.members()));
        workload.peers().values().stream()
                .filter(SimPeer::knowsOfChange)
                .map(SimPeer::proposed)
                .forEach(all::add);
        return all;
    }
}
