package io.paddock.server.serving;

import io.paddock.server.replica.Replica;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.replica.connection.HoldResult;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.session.pipeline.ReadGate;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;

/**
 * Starts and ends each {@link ServingPeriod}, the span of time in which a server serves clients without interruption. Between two periods,
 * the server refuses connections. A <em>step</em> is one iteration of the replica thread: it processes pending events, and then applies
 * what was committed.
 *
 * <ul>
 *   <li>A period starts after the step in which the server joins a quorum. It lasts through a leader change if the replica holds its
 *       clients, that is, keeps their connections open.
 *   <li>If the replica cannot hold them, a planned leader change <em>finishes</em> the period: clients first receive everything that was
 *       applied.
 *   <li>Any other loss of the quorum <em>aborts</em> the period: clients receive nothing more.
 *   <li>A read-only period starts after some time without a quorum, and is aborted before the tree changes.
 * </ul>
 *
 * <p>A standalone server only needs {@link #start} and {@link #abort}. Owned by the replica thread.
 */
public final class ServingPeriods {

    /** The client port. Each event loop executes the calls asynchronously, in the order in which they were made. */
    public interface Host {

        /** Gives each event loop a new {@code SessionShard} to manage its connections during this period, and accepts connections. */
        void serve(ServingPeriod period);

        /**
         * Closes all connections and refuses new ones. If {@code finish} is true, the event loops first deliver the events and responses of
         * all applied batches.
         */
        void stopServing(boolean finish);

        /** Wakes the event loops that this batch concerns, or all of them if it is null. */
        void wake(Applied batch);

        /** Makes new connections wait briefly instead of refusing them, because a refused client backs off for much longer. */
        void pauseAccepting();

        void resumeAccepting();

        /** Reports to the metrics and the log that a leader change is about to close all connections. */
        void onClosingAll(CloseReason reason);
    }

    private final ServingOptions options;
    private final ReadGate treeLock;
    private final int loops;
    private final Host host;

    private long lastPeriodNumber;
    private long noQuorumSinceMs;

    /** The replica of the current period. */
    private Replica served;

    /** Null between two periods. Read by any thread. */
    private volatile ServingPeriod current;

    /** A finished period whose clients may still read the tree; otherwise null. */
    private ServingPeriod finishing;

    public ServingPeriods(ServingOptions options, ReadGate treeLock, int loops, Host host, long nowMs) {
        this.options = options;
        this.treeLock = treeLock;
        this.loops = loops;
        this.host = host;
        this.noQuorumSinceMs = nowMs;
    }

    /** Call whenever the replica's role changes, within the step. */
    public void onTransition(Replica replica, EnsembleRole from, EnsembleRole to, long nowMs) {
        if (isReadOnly() && !leavesTreeUnchanged(to)) {
            replica.onReadOnly(false);
            abort();
        }
        if (!(to instanceof Looking || to instanceof Discovering)) {
            closeFinishing();
        }
        if (from.serves() && !to.serves()) {
            noQuorumSinceMs = nowMs;
            onQuorumLost(replica, to instanceof Looking looking && looking.appointed() != Looking.NOBODY);
        } else if (to.serves() && !servesClients(to)) {
            replica.closeHeldClients(CloseReason.LEADER_SERVES_NO_CLIENTS);
        }
    }

    private void onQuorumLost(Replica replica, boolean planned) {
        if (planned) {
            host.pauseAccepting();
        }
        if (replica.holdsClients()) {
            return;
        }
        if (!replica.isStopping()) {
            host.onClosingAll(CloseReason.UNSUPPORTED);
        }
        if (planned) {
            finish();
        } else {
            abort();
        }
    }

    /**
     * Called within a step when the replica stops holding its clients, either because it has a leader again or because their connections
     * must close.
     */
    public void onHoldEnded(HoldResult result) {
        if (result.closeReason() == null) {
            host.resumeAccepting();
        } else {
            host.onClosingAll(result.closeReason());
            abort();
        }
    }

    /** Call after each step. A period starts only here, when the tree shows the new leader's history. */
    public void afterStep(Replica replica, long nowMs) {
        if (current != null) {
            return;
        }
        if (servesClients(replica.role())) {
            start(replica);
        } else if (isReadOnlyDue(nowMs) && leavesTreeUnchanged(replica.role()) && replica.onReadOnly(true)) {
            start(replica, true);
        }
    }

    private boolean servesClients(EnsembleRole role) {
        return role.serves() && (options.leaderServes() || !(role instanceof Leading));
    }

    private boolean isReadOnlyDue(long nowMs) {
        return options.readOnlyMode() && nowMs - noQuorumSinceMs > options.readOnlyDelayMs();
    }

    private static boolean leavesTreeUnchanged(EnsembleRole role) {
        return role instanceof Looking || role instanceof Discovering || role instanceof Establishing;
    }

    /** Starts a period that accepts writes. */
    public void start(Replica replica) {
        start(replica, false);
    }

    private void start(Replica replica, boolean readOnly) {
        closeFinishing();
        served = replica;
        ServingPeriod period =
                new ServingPeriod(++lastPeriodNumber, readOnly, replica.tree(), treeLock, replica.tail(), loops);
        host.serve(period);
        current = period;
    }

    /** Ends the current period, if there is one. When this returns, its clients get no further response. */
    public void abort() {
        if (current != null) {
            current.close();
            current = null;
            host.stopServing(false);
        }
    }

    private void finish() {
        if (current != null) {
            current.endWith(served.tail());
            finishing = current;
            current = null;
            host.stopServing(true);
        }
    }

    private void closeFinishing() {
        if (finishing != null) {
            finishing.close();
            finishing = null;
        }
    }

    /**
     * Called after the replica has published an {@link Applied} batch to the event loops. At most one batch may be published between two
     * calls.
     */
    public void onApplied() {
        ServingPeriod period = current;
        if (period == null) {
            host.wake(null);
        } else {
            host.wake(served.tail());
            period.unlinkPassedBatches();
        }
    }

    /**
     * Returns true if the replica accepts requests from this period. Once one request of a connection is dropped, all later ones must be
     * dropped too.
     */
    public boolean accepts(long period) {
        return period == lastPeriodNumber && (current != null || finishing != null);
    }

    /** Returns true during a read-only period. Any thread may call this. */
    public boolean isReadOnly() {
        ServingPeriod period = current;
        return period != null && period.isReadOnly();
    }

    /** Returns true if the current period accepts writes, even if those writes must wait for a new leader. Any thread may call this. */
    public boolean isWritable() {
        ServingPeriod period = current;
        return period != null && !period.isReadOnly();
    }
}
