package io.paddock.simulation;

import io.paddock.server.election.ElectionOptions;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.ArrayList;
import java.util.List;

/** What the parts of a simulation share. */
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
        long recentBytesMost) {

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
        boolean alone = workload.peers().values().stream().noneMatch(peer -> peer != victim && peer.isBlank());
        return others && alone && victim.owesNothing();
    }

    /**
     * Whether a voter that every quorum needs may lose its disk. A voter that can be elected must have all that is committed, and all
     * voters must know its epochs.
     */
    boolean othersRestoreIndispensable(SimPeer victim) {
        List<SimPeer> others = ensemble.voters().stream()
                .map(workload.peers()::get)
                .filter(peer -> peer != victim)
                .toList();
        return !membersChange
                && victim.planned() == null
                && variant.favourite() == 0
                && !ensemble.decidesWithout(victim.sid())
                && victim.owesNothing()
                && workload.peers().values().stream()
                        .allMatch(peer -> !peer.isBlank() && peer.currentEpochOnDisk() == victim.acceptedEpochOnDisk())
                && others.stream().allMatch(peer -> ensemble.weight(peer.sid()) > 0)
                && others.stream().anyMatch(peer -> witness.committed().isPrefixOf(peer.durable()));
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
