package io.paddock.server.replica;

import io.paddock.server.election.ElectionEffects;
import io.paddock.server.replica.connection.HoldResult;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.peer.EnsembleEffects;

/**
 * What a {@link Replica} asks of the world, carried out by the runtime or by the simulator: what its role and its election ask
 * for, and what concerns the whole server. What happens comes in by the methods of {@link Replica}; what clients are told leaves
 * by the {@code Applied} stream.
 */
public interface PeerWorld extends EnsembleEffects, ElectionEffects {

    /**
     * Whoever carries it out takes the tree by {@link Replica#captureCommitted}, before this returns: what is committed later comes
     * behind the snapshot once more.
     */
    @Override
    void sendSnapshot(long link, long label);

    /**
     * Opens a new election connection to that server, although there may be one. The old connection stays until the new one is open, which both
     * servers learn by {@code onReachable}.
     */
    default void reconnect(long sid) {}

    /** For the log: this server has begun to suspect that server of having failed, or it has heard that server again. */
    default void suspects(Master master, boolean begins) {}

    /** When a role that serves ends, all clients are to be disconnected, unless the replica {@linkplain Replica#holdsClients holds} them. */
    void transition(EnsembleRole from, EnsembleRole to);

    /** The replica no longer holds its clients. If the result has a reason to close them, their term must end before this returns. */
    default void holdEnded(HoldResult result) {}

    /** A quorum has the history with which this server has entered its serving role, and the tree shows it. Called once for each such role. */
    default void historyShared() {}

    /** In place of {@link #historyShared}: this server is the only voter, so no other voter gets the transactions after that zxid. */
    default void votesAlone(long sharedZxid) {}

    /** This sole voter has or lists a learner, so another server may have a part of its history. Record that before any later transaction. */
    default void hasLearner() {}

    /** It leads or follows as before, in the next epoch. For one line in the log. */
    void goesOn(EnsembleRole role);

    /**
     * The data of this peer are of another ensemble: its members follow that leader, in an earlier epoch than ours. They must not get
     * these data, as they would if this peer won an election, so it must not go on.
     */
    void foreignHistory(long leader, long epoch, long ownEpoch);

    /** Runs while nobody reads the tree. Within a step: what a leader sends of its tree must show what it has committed. */
    void runExclusive(Runnable change);

    /**
     * After that transaction the tree is not what the leader that made it has foretold (hazard H48).
     *
     * @param ofOurs whether that was a leader of ours: then this peer must not serve such a tree. Others can be wrong about
     *     their own
     */
    void diverged(long zxid, long expectedDigest, long digest, boolean ofOurs);
}
