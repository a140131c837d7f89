package io.paddock.cluster.procedures;

import java.io.IOException;
import java.util.List;

/**
 * A named script of operator actions.
 *
 * @param variants the ensembles on which the procedure runs
 */
record Procedure(String name, Script script, List<Variant> variants) {

    /** Leaves running the servers whose data counts. */
    @FunctionalInterface
    interface Script {
        void run(Operator operator) throws IOException;
    }

    Procedure(String name, Script script, Variant... variants) {
        this(name, script, List.of(variants));
    }
}
