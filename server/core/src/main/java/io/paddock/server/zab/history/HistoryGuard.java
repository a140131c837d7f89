package io.paddock.server.zab.history;

import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.function.LongPredicate;

/**
 * The checks that disaster recovery adds to elections and leader changes. {@code paddock recover} starts a new history from one server's
 * data, so two histories of one ensemble may exist afterwards.
 *
 * <p>The default methods do nothing. An ensemble that was never recovered behaves the same way, so every call can be ignored when studying
 * ordinary leader changes. Each {@code objectionTo} method returns a reason to log, or null if there is no objection.
 *
 * <p>Used by the replica thread.
 */
public interface HistoryGuard {

    HistoryGuard NONE = new HistoryGuard() {};

    // Which history continues (hazards H52 and H55).

    /** Whether another history has replaced the one on this server's disk. */
    default boolean isSuperseded() {
        return false;
    }

    /** Identifies this server's history in LEADERINFO. */
    default int fingerprint() {
        return 0;
    }

    /** Returns why this server must stop serving, and continue as a server without data. */
    default String objectionToOwnData() {
        return null;
    }

    /** Returns why this server must ignore an election whose winner has the given epoch. */
    default String objectionToWinner(long epoch) {
        return null;
    }

    /** Returns why this server must not lead, although it was elected. */
    default String objectionToLeading(long nowMs) {
        return null;
    }

    /** Returns why this server must not synchronize with any leader or observer master. */
    default String objectionToJoining() {
        return null;
    }

    /** Returns why this server must not synchronize with the leader or observer master that has sent this LEADERINFO. */
    default String objectionToMaster(String master, QuorumPacket leaderInfo) {
        return null;
    }

    /** Returns why this server must reject the given learner. */
    default String objectionToLearner(LearnerInfo learner, long acceptedEpoch) {
        return null;
    }

    // Which voters a new leader needs besides its quorum (hazard H54).

    /** Whether these servers may establish a leader, provided that they are a quorum. */
    default boolean mayEstablish(LongPredicate servers) {
        return true;
    }

    /** Called when this server is about to begin an epoch as the leader. */
    default void onLeading(EnsembleEffects effects) {}

    /** Returns the data of NEWLEADER, which starts with the given member list. */
    default byte[] announcement(byte[] members) {
        return members;
    }

    /** Handles the data of NEWLEADER, which may be null. */
    default void onAnnounced(byte[] data, EnsembleEffects effects) {}

    /** Called when this server has an established leader, and when the members change under that leader. */
    default void onServing(EnsembleEffects effects) {}
}
