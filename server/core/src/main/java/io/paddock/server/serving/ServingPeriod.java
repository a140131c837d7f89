package io.paddock.server.serving;

import io.paddock.server.replica.Submission;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.session.Term;
import io.paddock.server.session.pipeline.ReadGate;
import io.paddock.server.tree.Tree;

/**
 * A span of time in which a server serves clients without interruption. All connections close when the period ends.
 *
 * <p>The replica thread publishes applied transactions as a linked list of {@link Applied} batches, called the <em>stream</em>. Each event
 * loop follows the stream with its own cursor.
 *
 * <p>An event loop may notice the end of the period late, when the tree already shows uncommitted transactions (hazard H26). So the loops
 * acquire the tree lock through this object, and check {@link #isOpen} before they read.
 *
 * <p>Changed by the replica thread, read by the event loops.
 */
public final class ServingPeriod implements ReadGate {

    private final long number;
    private final boolean readOnly;
    private final Tree tree;
    private final ReadGate treeLock;
    private final StreamCursors cursors;
    private final Applied first;

    private volatile boolean open = true;

    /** The last batch that clients may see; null unless the period ends gracefully. */
    private volatile Applied last;

    ServingPeriod(long number, boolean readOnly, Tree tree, ReadGate treeLock, Applied first, int loops) {
        this.number = number;
        this.readOnly = readOnly;
        this.tree = tree;
        this.treeLock = treeLock;
        this.first = first;
        this.cursors = new StreamCursors(first, loops);
    }

    /** Returns the sequence number of this period. Each client request carries it; see {@link ServingPeriods#accepts}. */
    public long number() {
        return number;
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    /** Returns the handles that one event loop needs to serve clients during this period. Call once for each event loop, on any thread. */
    public Term forNextLoop(Submission.Port submissions) {
        return new Term(tree, this, submissions, first, cursors.ofNextLoop());
    }

    @Override
    public void enter() {
        treeLock.enter();
    }

    @Override
    public void leave() {
        treeLock.leave();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean leadsBeyond(Applied cursor) {
        Applied end = last;
        return end == null ? open : !cursor.equals(end);
    }

    /** Makes this batch the last one that clients see, however far their event loop lags. Call before another batch is appended to the stream. */
    void endWith(Applied batch) {
        last = batch;
    }

    void close() {
        open = false;
    }

    void unlinkPassedBatches() {
        cursors.unlinkPassed();
    }
}
