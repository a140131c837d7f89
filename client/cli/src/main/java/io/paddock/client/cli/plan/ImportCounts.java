package io.paddock.client.cli.plan;

import io.paddock.client.cli.output.Fields;
import io.paddock.client.cli.output.Message;
import java.util.ArrayList;
import java.util.List;

/** What came of the lines of an import: each znode counts once. Owned by the thread that imports. */
final class ImportCounts {

    static final int TOLD_MAX = 20;

    long created;
    long replaced;
    long same;
    long ephemerals;
    long failures;
    long numberWarnings;
    boolean lacksNumbers;
    long raisedVersions;

    /** Data versions that stay too low because the server cannot raise any. The user has no remedy, so they do not fail an import. */
    long unraisableVersions;

    /** The part of the budget that is spent, or reserved for steps in flight. */
    long counterSteps;

    /** True if a TTL znode was created as a persistent one. */
    boolean lostTtls;

    // The causes of the failures.
    boolean replaceable;
    boolean denied;
    boolean lacksParent;

    /** Changes that were on their way when the import ended too early, and are not known to have happened. */
    long unanswered;

    private int told;

    /** True if one more failure may have a line; a thousand lines help nobody. */
    boolean mayTell() {
        return ++told <= TOLD_MAX;
    }

    /** Returns a line for each kind of write that the summary does not count. */
    List<String> numberNotes(boolean dry, long budget) {
        List<String> notes = new ArrayList<>();
        if (raisedVersions > 0) {
            notes.add((dry ? "Would raise" : "Raised") + " the data version of " + raisedVersions
                    + (raisedVersions == 1 ? " znode." : " znodes."));
        }
        if (counterSteps > 0) {
            notes.add((dry ? "Would use " : "Used ") + counterSteps + " of " + budget
                    + " steps to advance sequence counters. Each step creates and deletes a child.");
        }
        return notes;
    }

    Message summary(boolean dry) {
        String text = (dry ? "Would create " : "Created ") + created + ", " + (dry ? "would replace " : "replaced ")
                + replaced
                + ", " + same + (same == 1 ? " is" : " are") + " the same"
                + (ephemerals > 0
                        ? ", " + ephemerals + " ephemeral " + (ephemerals == 1 ? "one is" : "ones are") + " left out"
                        : "")
                + (failures > 0 ? ", " + failures + " refused" : "")
                + (unanswered > 0 ? ", " + unanswered + " without an answer" : "")
                + "\n";
        return new Message(
                text,
                Fields.of("dryRun", dry)
                        .and("created", created)
                        .and("replaced", replaced)
                        .and("same", same)
                        .and("ephemerals", ephemerals)
                        .and("refused", failures)
                        .and("unanswered", unanswered)
                        .and("numbersMayRepeat", numberWarnings > 0));
    }
}
