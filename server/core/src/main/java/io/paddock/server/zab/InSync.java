package io.paddock.server.zab;

import io.paddock.server.space.Capacity;
import io.paddock.server.zab.leader.ReportConfirmation;
import io.paddock.server.zab.learner.ActiveSessions;
import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.peer.ClientSide;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.LinkWindow;
import io.paddock.server.zab.wire.ActivationPacket;
import io.paddock.server.zab.wire.Leadership;
import io.paddock.server.zab.wire.QuorumPacket;

/** A learner that has all that its leader had established: it follows, with a vote or without, and serves clients. */
public sealed interface InSync extends EnsembleRole permits Following, Observing {

    FollowedLeader leader();

    /** The epoch of the leader. */
    default long epoch() {
        return leader().epoch();
    }

    /** Who is told what the leader answers. */
    default void tell(ClientSide clients) {
        leader().tell(clients);
    }

    /** What the leader is told of sessions. */
    default ActiveSessions heard() {
        return leader().heard();
    }

    /** How many transactions that the leader had proposed when it was heard last are not committed here. */
    default long behind() {
        return leader().behind();
    }

    default long leaderSid() {
        return master().leader();
    }

    /** Who is at the other end of its link. */
    default Master master() {
        return leader().master();
    }

    /** Where requests of clients go. */
    default long link() {
        return leader().link();
    }

    /** Whether the leader is of ours, so that its digests are computed as ours are. */
    default boolean leaderIsOurs() {
        return leader().isOurs();
    }

    /** Limits the writes in flight to the leader. */
    default LinkWindow window() {
        return leader().window();
    }

    /** An observer master passes on its leader's flags, but no probes. */
    default boolean leaderTakesProbes() {
        return master().leads() && leader().info().probes();
    }

    /** The same flag announces both, and an observer master passes on neither. */
    default boolean leaderTakesEarlierActivity() {
        return leaderTakesProbes();
    }

    default boolean leaderAcceptsExtensions() {
        return leader().info().extensions();
    }

    default boolean leaderChecksCzxid() {
        return leader().info().checksCzxid();
    }

    @Override
    default EnsembleRole onUnlinked(long lost, String why, long nowMs, EnsembleEffects effects) {
        return lost != link() ? this : new Looking(master() + " disconnected: " + why, false);
    }

    @Override
    default EnsembleRole onEpochsPersisted(long nowMs, EnsembleEffects effects) {
        leader().onEpochsPersisted(effects);
        return this;
    }

    @Override
    default EnsembleRole onPartMoved(long from, long nowMs) {
        if (from == link()) {
            leader().silence().onHeard(nowMs);
        }
        return this;
    }

    @Override
    default EnsembleRole onTick(long nowMs, EnsembleEffects effects) {
        return orThis(leader().onTick(nowMs, effects));
    }

    @Override
    default long idleMs(long nowMs) {
        return leader().silence().idleMs();
    }

    @Override
    default EnsembleRole onCaughtUp(long asked, long nowMs, EnsembleEffects effects) {
        if (asked == link()) {
            leader().silence().onCaughtUp();
        }
        return this;
    }

    /** For how long the master has sent nothing; 0 until that is a reason for suspicion. */
    default long silentMs() {
        return leader().silence().suspiciousMs();
    }

    @Override
    default boolean isCutOff() {
        return leader().isCutOff();
    }

    @Override
    default long cutOffMs() {
        return leader().silence().cutOffMs();
    }

    /**
     * The members that were proposed last are in force.
     *
     * @param commit says who leads them
     */
    default EnsembleRole activated(QuorumPacket commit, EnsembleEffects effects) {
        return orThis(leader().onActivated(ActivationPacket.leader(commit), this instanceof Following, effects));
    }

    private EnsembleRole orThis(Looking left) {
        return left == null ? this : left;
    }

    @Override
    default Leadership leadership() {
        return leader().info().leadership();
    }

    @Override
    default boolean areReportsOverdue() {
        return leader().areReportsOverdue();
    }

    @Override
    default Capacity capacity() {
        return leader().capacity();
    }

    @Override
    default ReportConfirmation confirmation() {
        return leader().confirmation();
    }

    @Override
    default boolean grantsGrace() {
        return leader().grantsGrace();
    }

    @Override
    default boolean serves() {
        return true;
    }
}
