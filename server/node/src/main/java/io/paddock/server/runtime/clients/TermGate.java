package io.paddock.server.runtime.clients;

import io.paddock.server.replica.stream.Applied;
import io.paddock.server.runtime.threads.TreeGate;
import io.paddock.server.session.pipeline.ReadGate;
import java.util.function.BooleanSupplier;

/**
 * The gate as the clients of one term pass it. When the term has ended they see nothing any more, even before their loop
 * hears of the end: the tree may show what is not agreed upon by then (hazard H26). May be used by any thread.
 */
final class TermGate implements ReadGate {

    private final TreeGate gate;
    private final BooleanSupplier lasts;

    /** The last link of a term that ends in order; else null. */
    private volatile Applied last;

    /** @param lasts whether the term has not ended; false before the tree is changed for another reason than its commits */
    TermGate(TreeGate gate, BooleanSupplier lasts) {
        this.gate = gate;
        this.lasts = lasts;
    }

    @Override
    public void enter() {
        gate.enter();
    }

    @Override
    public void leave() {
        gate.leave();
    }

    @Override
    public boolean isOpen() {
        return lasts.getAsBoolean();
    }

    @Override
    public boolean leadsBeyond(Applied cursor) {
        Applied end = last;
        return end == null ? isOpen() : cursor != end;
    }

    /** The stream up to here is told however late a loop comes to it, and nothing behind. To be called before the stream grows again. */
    void endWith(Applied link) {
        last = link;
    }
}
