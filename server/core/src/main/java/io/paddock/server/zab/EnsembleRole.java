package io.paddock.server.zab;

import io.paddock.server.space.Capacity;
import io.paddock.server.zab.leader.Followership;
import io.paddock.server.zab.leader.ReportConfirmation;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.HistoryEnd;
import io.paddock.server.zab.wire.Leadership;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.Set;

/**
 * The role of a peer in an ensemble. Each event is answered with the role that follows, which mostly is the same. {@code
 * History} has been told of what the disk answers before the role is.
 *
 * <p>A packet that breaks the protocol is a {@code ProtocolViolation} or a {@link
 * io.paddock.common.wire.MalformedRecord}; whoever steps the role then calls {@link #onUnlinked} as if the link had broken.
 */
public sealed interface EnsembleRole
        permits Looking, Discovering, Synchronizing, Restoring, InSync, Establishing, Leading {

    /** Instead of the sid of the peer that was dialled: the other end has dialled. */
    long INBOUND = -1;

    /** @param dialled the peer at the other end; {@link #INBOUND} if it is not known yet */
    default EnsembleRole onLinked(long link, long dialled, long nowMs, EnsembleEffects effects) {
        effects.unlink(link, "this server is not the leader");
        return this;
    }

    default EnsembleRole onDialFailed(long nowMs, EnsembleEffects effects) {
        return this;
    }

    default EnsembleRole onUnlinked(long link, String why, long nowMs, EnsembleEffects effects) {
        return this;
    }

    default EnsembleRole onPacket(long link, QuorumPacket packet, long nowMs, EnsembleEffects effects) {
        return this;
    }

    /** All that had arrived on that link when {@link EnsembleEffects#catchUp} was asked has been told. */
    default EnsembleRole onCaughtUp(long link, long nowMs, EnsembleEffects effects) {
        return this;
    }

    /**
     * A voter was heard that looks for a leader.
     *
     * @param vote what it has for whom it votes: at least what it has itself
     * @param absent voters that had no part in the election of this peer, or cannot be reached now
     */
    default void onLookingHeard(long sid, HistoryEnd vote, Set<Long> absent, long nowMs) {}

    /** For whom the voter of {@link #onLookingHeard} votes. */
    default void onVoteHeard(long sid, long candidate, Set<Long> unreachable, long nowMs) {}

    /** More of the log is on disk. */
    default EnsembleRole onLogSynced(long nowMs, EnsembleEffects effects) {
        return this;
    }

    default EnsembleRole onEpochsPersisted(long nowMs, EnsembleEffects effects) {
        return this;
    }

    default EnsembleRole onTruncated(long nowMs, EnsembleEffects effects) {
        return this;
    }

    default EnsembleRole onTruncateRefused(long nowMs, EnsembleEffects effects) {
        return this;
    }

    /** A snapshot, or a long packet, is on its way over this link, and a part of it has got through. */
    default EnsembleRole onPartMoved(long link, long nowMs) {
        return this;
    }

    /** An fsync has finished that no other event reports, or more of a snapshot has been written. */
    default EnsembleRole onDiskMoved(long nowMs) {
        return this;
    }

    default EnsembleRole onTick(long nowMs, EnsembleEffects effects) {
        return this;
    }

    /** Call after a tick. Returns for how many ms {@link #onTick} would have no effect if no event arrives and the disk is idle. */
    default long idleMs(long nowMs) {
        return 0;
    }

    /** The learners that this peer serves. */
    default Followership followership() {
        return Followership.NONE;
    }

    /** Null unless this peer leads, follows or synchronizes, and its leader writes session markers. */
    default Leadership leadership() {
        return null;
    }

    /** Whether the leader that this peer is becoming or joining is known to have finished discovery. */
    default boolean hasQuorumOfPromises() {
        return false;
    }

    /** Which of the session activity that this role took is confirmed. */
    default ReportConfirmation confirmation() {
        return ReportConfirmation.NONE;
    }

    /** Whether the {@link #confirmation} starts grace periods. An observer master passes on no grant, because its leader cannot tell when the observer last reported. */
    default boolean grantsGrace() {
        return false;
    }

    /** Whether this learner hears its leader, but has had no confirmation for the leader timeout. The link may work in one direction only. */
    default boolean areReportsOverdue() {
        return false;
    }

    /** For how long this serving role has had no contact with its leader or its quorum; 0 until the leader timeout has passed. */
    default long cutOffMs() {
        return 0;
    }

    /** Whether another leader could be serving the ensemble without this serving role's knowledge. */
    default boolean isCutOff() {
        return cutOffMs() > 0;
    }

    /** What the leader enforces. Null without a leader, and under a leader that does not announce it. */
    default Capacity capacity() {
        return null;
    }

    /** Whether clients may be served. */
    default boolean serves() {
        return false;
    }
}
