package io.paddock.server.runtime.clients;

import io.paddock.server.replica.stream.Applied;
import io.paddock.server.runtime.threads.TreeGate;
import io.paddock.server.session.pipeline.ReadGate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Gives the simulation the package-private production classes that the shards of one term share. */
public final class SimTerm {

    private final TermGate gate;
    private final StreamCursors cursors;

    public SimTerm(BooleanSupplier lasts, Applied tail, int loops) {
        gate = new TermGate(new TreeGate(), lasts);
        cursors = new StreamCursors(tail, loops);
    }

    public ReadGate gate() {
        return gate;
    }

    public Consumer<Applied> cursorOfNextLoop() {
        return cursors.ofNextLoop();
    }

    public void endWith(Applied link) {
        gate.endWith(link);
    }

    public void unlinkPassed() {
        cursors.unlinkPassed();
    }
}
