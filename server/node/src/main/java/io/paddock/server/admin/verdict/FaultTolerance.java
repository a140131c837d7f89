package io.paddock.server.admin.verdict;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Group;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Counts how many server failures an ensemble survives in the worst case. The ensemble's own quorum rule decides what a quorum is. */
final class FaultTolerance {

    private FaultTolerance() {}

    /** Returns the number of tolerated failures, or -1 if the active servers are not a quorum. */
    static int of(Ensemble ensemble, Set<Long> active) {
        if (ensemble.groups().isEmpty()) {
            return fewestFailures(ensemble, active).size() - 1;
        }
        // The worst case takes out whole groups, starting with those that need the fewest failures.
        List<List<Long>> byGroup = ensemble.groups().stream()
                .map(group -> fewestFailures(only(group, ensemble), active))
                .sorted(Comparator.comparingInt(List::size))
                .toList();
        return failUntilLost(ensemble, active, byGroup).size() - 1;
    }

    /**
     * Returns the fewest voters whose failure breaks the quorum. The ensemble must have no groups, or only one. The voters with the highest
     * weight are failed first.
     */
    private static List<Long> fewestFailures(Ensemble ensemble, Set<Long> active) {
        List<List<Long>> heaviestFirst = ensemble.voters().stream()
                .filter(active::contains)
                .sorted(Comparator.comparingLong(ensemble::weight).reversed())
                .map(List::of)
                .toList();
        return failUntilLost(ensemble, active, heaviestFirst);
    }

    private static List<Long> failUntilLost(Ensemble ensemble, Set<Long> active, List<List<Long>> steps) {
        Set<Long> failed = new HashSet<>();
        for (List<Long> step : steps) {
            if (ensemble.isQuorum(id -> active.contains(id) && !failed.contains(id))) {
                failed.addAll(step);
            }
        }
        return List.copyOf(failed);
    }

    private static Ensemble only(Group group, Ensemble ensemble) {
        return Ensemble.grouped(
                0,
                ensemble.peers().stream()
                        .filter(peer -> group.sids().contains(peer.sid()))
                        .toList(),
                List.of(group),
                ensemble.weights());
    }
}
