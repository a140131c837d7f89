package io.paddock.server.admin;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.metrics.LearnerView;
import io.paddock.server.zab.history.HistoryReport;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

/**
 * The operator queries and commands that concern a server's role in an ensemble. Thread-safe. The default methods implement a standalone
 * server.
 */
public interface MemberView {

    MemberView STANDALONE = new MemberView() {};

    /** Returns the current members, which need not include this server. Never blocks. */
    default Ensemble members() {
        return null;
    }

    /** Returns the state of the ensemble, or null if this server has no leader or is too busy to respond. */
    default EnsembleView ensemble() {
        return null;
    }

    /** Returns this server's last logged zxid, epochs and recovery state, or null if the server is too busy to respond. */
    default HistoryReport history() {
        return null;
    }

    /** Returns the duration of the last election, or 0 if there was none. */
    default long electionMs() {
        return 0;
    }

    /** Returns the sizes of a leader's proposals in bytes, as {@code last/min/max}. Each is -1 if there was no proposal. */
    default String proposalSizes() {
        return "-1/-1/-1";
    }

    default void resetProposalSizes() {}

    /** Returns how far, in ms, this observer may be behind the leader. Returns null if this server is not an observer. Never blocks. */
    default Long observerLagMs() {
        return null;
    }

    /** Returns the addresses of the connected followers and observers, by server id. Never blocks. */
    default Map<Long, InetSocketAddress> learners() {
        return Map.of();
    }

    /** Returns the connections of followers and observers, ordered by server id. Empty if this server is too busy. */
    default List<LearnerView> learnerConnections() {
        return List.of();
    }

    /** Resets the packet counts of the observers' connections. */
    default void resetObserverConnections() {}

    /** Closes the connection of a learner, which may reconnect. */
    default void endLearner(long sid) {}

    /** Moves this observer to the given observer master. Returns false if this server cannot observe through that master, or is too busy. */
    default boolean tryObserveThrough(long master) {
        return false;
    }
}
