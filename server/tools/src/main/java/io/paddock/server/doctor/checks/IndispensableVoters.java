package io.paddock.server.doctor.checks;

import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.ensemble.Ensemble;
import java.util.stream.Collectors;

/** Finds the voters without which there is no quorum. It uses the ensemble's own quorum rule, so it accounts for weights and groups. */
public final class IndispensableVoters {

    private IndispensableVoters() {}

    /** Adds a warning and returns true if there is such a voter. */
    public static boolean report(Ensemble ensemble, Report report) {
        String voters = ensemble.voters().stream()
                .filter(sid -> !ensemble.decidesWithout(sid))
                .sorted()
                .map(sid -> "server " + sid)
                .collect(Collectors.joining(" or "));
        if (voters.isEmpty()) {
            return false;
        }
        int count = ensemble.voters().size();
        report.warning(
                Check.VOTERS,
                "ensemble",
                "The ensemble has " + count + (count == 1 ? " voter" : " voters") + ", and loses its quorum if "
                        + voters + " fails.",
                ensemble.groups().isEmpty()
                        ? "Run 3 or 5 voters. See docs/operations/membership.md."
                        : "Change the group and weight lines so that every quorum can do without any one voter, or remove them.");
        return true;
    }
}
