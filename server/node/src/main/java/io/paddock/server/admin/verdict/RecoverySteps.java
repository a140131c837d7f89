package io.paddock.server.admin.verdict;

import io.paddock.server.ensemble.Ensemble;
import java.util.List;

/**
 * Words the next steps of a recovery from quorum loss. {@code paddock recover} and {@code paddock status} both print these sentences, and
 * {@code RecoveryStepsTest} compares them with the runbook.
 */
public final class RecoverySteps {

    static final String RUNBOOK = "docs/runbooks/no-quorum.md";

    private RecoverySteps() {}

    /**
     * Returns the step that follows the start of the survivor. It has a placeholder, because the address at which the caller reaches a
     * server may not work on the other machines.
     *
     * @param source the name of a running server that has the recovered data
     */
    public static String join(String source) {
        return "On every other server that has not joined, run \"zkServer.sh stop\","
                + " \"paddock recover --join --server HOST:PORT --apply\" with the client address of " + source
                + ", and \"zkServer.sh start\". On an empty machine, add \"--myid ID\" to the join."
                + see("Recover from quorum loss");
    }

    /**
     * Returns how the recovery ends.
     *
     * @param usual the voters from before the loss; empty if they are unknown
     * @param condition continues the sentence about those voters; may be empty
     * @param current the present member list, or null if it is unknown
     * @param changesVoters false if the present list has the usual voters
     */
    public static String end(List<Long> usual, String condition, Ensemble current, boolean changesVoters) {
        // A list with a version is dynamic, and changes without a restart.
        boolean hasOutage = changesVoters
                && current != null
                && current.version() == 0
                && !current.voters().stream().allMatch(current::decidesWithout);
        return (usual.isEmpty()
                        ? "Its usual voters are unknown. When all servers have their final member list, run \"paddock recover --end\"."
                        : "It ends when the usual voters " + usual + " all serve as voters" + condition
                                + ". To keep other voters, run \"paddock recover --end\".")
                + (hasOutage
                        ? " The way back needs a rolling restart. Writes stop while one of the voters "
                                + current.voters() + " restarts."
                        : "")
                + (changesVoters ? see("Return to the usual voters") : "");
    }

    private static String see(String heading) {
        return " See \"" + heading + "\" in " + RUNBOOK + ".";
    }
}
