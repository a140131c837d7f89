package io.paddock.server.zab;

import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.peer.EnsembleEffects;

/**
 * A role that is joining a leader. {@code FailoverPolicy} uses this interface to abandon the attempt early. The role itself times out only
 * after {@code initLimit}.
 */
public sealed interface Joining permits Discovering, Synchronizing {
    /** The value of {@link #waitingSinceMs} while the role is not waiting for the leader. It may be waiting for its own disk. */
    long NOT_WAITING = Long.MAX_VALUE;

    Master master();

    /** Returns the time at which the role began to wait for the leader's next packet, or {@link #NOT_WAITING}. */
    long waitingSinceMs();

    /** True if even a healthy leader might send no packets at this point. */
    boolean leaderMayBeSilent();

    /** Closes the connection to the leader, if there is one. */
    void disconnect(String reason, EnsembleEffects effects);
}
