package io.paddock.server.replica;

import io.paddock.server.replica.connection.Attachment;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.replica.connection.HoldResult;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.replica.requests.Attachments;
import io.paddock.server.replica.requests.PendingRequests;
import io.paddock.server.replica.requests.Serving;
import io.paddock.server.replica.sessions.LocalSessions;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.leader.ReportConfirmation;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.Leadership;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps this server's client connections open from the end of one serving role to the start of the next (decision 0016). This period is
 * called a <em>hold</em>. During a hold, clients read the committed tree, and their writes and syncs wait. Closing a connection is always
 * safe, and this class decides when it is necessary, for example at a deadline shortly before the session could expire. The same deadlines
 * apply to a server that keeps its role while it is cut off from the quorum.
 *
 * <p>The deadlines depend on <em>confirmed</em> activity. Each server reports its active sessions to the leader, and the leader confirms
 * the reports while it has a quorum ({@link ReportConfirmation}).
 *
 * <p>Owned by the replica thread.
 */
final class ConnectionHold {

    /** The longest interval between deadline checks. A connection that opens between two checks can have an earlier deadline than all others. */
    private static final long CHECK_INTERVAL_MS_MAX = 100;

    private final boolean enabled;
    private final long confirmationTimeoutMs;
    private final Attachments attachments;
    private final PendingRequests requests;
    private final StepTime time;
    private final Consumer<HoldResult> onEnd;

    /** The leadership under which this server last served the connections; null unless a hold is active. */
    private Leadership former;

    private long formerEpoch;
    /** True if the pending writes were sent directly to the leader, not through an observer master. */
    private boolean sentDirectly;

    private long beganMs;
    /** True if this server was cut off from the quorum at the last tick. */
    private boolean cutOff;

    private int sentWritesAtStart;
    private long nextCheckMs;
    /** The time of the latest {@link EnsembleRole#confirmation} of any role. */
    private long confirmedMs = Long.MIN_VALUE;

    ConnectionHold(
            ZabOptions options,
            Attachments attachments,
            PendingRequests requests,
            StepTime time,
            Consumer<HoldResult> onEnd) {
        this.enabled = options.keepConnections();
        this.confirmationTimeoutMs = options.confirmationTimeoutMs();
        this.attachments = attachments;
        this.requests = requests;
        this.time = time;
        this.onEnd = onEnd;
    }

    boolean isActive() {
        return former != null;
    }

    /** Whether a connecting client should try another server. Its session could expire while it waits here. */
    boolean refusesSessions() {
        return isActive() || cutOff;
    }

    /** Whether connections can be held when this serving role ends. */
    boolean canFollow(EnsembleRole role) {
        return enabled && role.leadership() != null;
    }

    /**
     * Starts or continues a hold. Call only after all commits of the ended role have been applied.
     *
     * @param timeoutsMs the global sessions, with the timeouts that they were created with
     */
    void begin(EnsembleRole ended, Map<Long, Integer> timeoutsMs, LocalSessions locals) {
        // If a hold is already active, the role ended before the hold did (see onServing), and has sent no request.
        if (!isActive()) {
            former = ended.leadership();
            formerEpoch = RoleMachine.epochOf(ended);
            sentDirectly = isConnectedToLeader(ended);
            beganMs = time.memberMs();
            sentWritesAtStart = requests.sentWrites();
        }
        cutOff = false;
        requests.hold();
        confirm(ended, timeoutsMs);
        // If an earlier hold dropped a session's creation, no transaction will ever close that session.
        attachments
                .all()
                .removeIf(each -> each.isRevoked()
                        && !timeoutsMs.containsKey(each.sessionId())
                        && !locals.contains(each.sessionId()));
        prepareForNewLeader(timeoutsMs);
    }

    private void prepareForNewLeader(Map<Long, Integer> timeoutsMs) {
        attachments.cancelResumptions();
        for (Attachment attachment : attachments.all()) {
            // The connection's SessionMarker is not applied yet, and the next leader may not have it. Nothing would
            // then stop the session's older connections from writing.
            if (attachment.awaitsMarker()) {
                attachments.close(attachment, CloseReason.UNKNOWN_OUTCOME);
            }
            // A new leader knows only the timeout with which the session was created. The client has negotiated a
            // longer timeout since, and must reconnect to negotiate it again.
            if (attachment.timeoutMs() > timeoutsMs.getOrDefault(attachment.sessionId(), Integer.MAX_VALUE)) {
                attachments.close(attachment, CloseReason.SESSION_TIMEOUT);
            }
        }
        closeOverdue();
    }

    /**
     * Extends the time for which each connection may send responses ({@code ResponseLease}), according to the activity that the leader has
     * confirmed. Call only after all commits have been applied. A confirmation lists the sessions that are about to expire, but omits a
     * session whose expiry is already committed.
     */
    void confirm(EnsembleRole role, Map<Long, Integer> timeoutsMs) {
        ReportConfirmation confirmation = role.confirmation();
        if (confirmation.beforeMs() > confirmedMs) {
            confirmedMs = confirmation.beforeMs();
            confirmation.expiring().forEach(attachments::onExpiring);
            boolean granted = role.grantsGrace() && !time.isManual();
            // A new leader waits only for the grace period of the timeout with which the session was created.
            attachments.confirmBefore(
                    confirmedMs, each -> granted && each.timeoutMs() <= timeoutsMs.getOrDefault(each.sessionId(), 0));
        }
        if (isActive()) {
            attachments.connectedUntil(Long.MIN_VALUE);
        } else if (role.serves() && canFollow(role)) {
            long leftMs = Math.max(confirmedMs + confirmationTimeoutMs, time.memberMs()) - time.memberMs();
            attachments.connectedUntil(leftMs > 0 ? time.nowMs() + leftMs : Long.MIN_VALUE);
        }
    }

    void onTick(EnsembleRole role, BooleanSupplier releasesClients, Supplier<Map<Long, Integer>> timeoutsMs) {
        boolean wasCutOff = cutOff;
        cutOff = role.isCutOff() && role.leadership() != null;
        if (cutOff && !wasCutOff) {
            prepareForNewLeader(timeoutsMs.get());
        } else if (cutOff) {
            attachments.cancelOverdueResumptions();
        }
        boolean hasLeader = role.serves() || role.hasQuorumOfPromises();
        if (isActive() && !hasLeader && releasesClients.getAsBoolean()) {
            abandon(CloseReason.NO_QUORUM);
        } else if (mayBeCutOff(role) && time.nowMs() >= nextCheckMs) {
            closeOverdue();
        }
    }

    /** While the leader keeps confirming activity reports, a session can expire only if its own client is inactive. */
    boolean mayBeCutOff(EnsembleRole role) {
        return isActive() || cutOff || role.areReportsOverdue();
    }

    private void closeOverdue() {
        nextCheckMs = time.nowMs() + CHECK_INTERVAL_MS_MAX;
        for (Attachment attachment : attachments.all()) {
            if (attachment.holdDeadlineMs() <= time.nowMs()) {
                attachments.close(attachment, CloseReason.SESSION_TIMEOUT);
            } else {
                nextCheckMs = Math.min(nextCheckMs, attachment.holdDeadlineMs());
            }
        }
    }

    /** Call before this server applies any transaction from the next leadership. {@code next} may be null. */
    void onJoining(Leadership next) {
        if (isActive() && (next == null || !(isFormer(next) || next.continuesFrom(formerEpoch)))) {
            abandon(CloseReason.UNSUPPORTED);
        }
    }

    private boolean isFormer(Leadership leadership) {
        return leadership.firstEpoch() == former.firstEpoch();
    }

    /** Called when a serving role has begun and its initial history has been applied. */
    void onServing(EnsembleRole role, Serving serving) {
        if (!isActive()) {
            requests.resume(serving);
            return;
        }
        attachments.reportAgain(serving);
        if (isFormer(role.leadership()) && requests.sentWrites() > 0) {
            // The leader is the same as before, so it may still commit the writes that were sent to it. Send a barrier,
            // which is a sync that waits for those writes. If the leader has been replaced meanwhile, it never
            // responds.
            requests.sendBarrier(serving);
        } else {
            resume(serving);
        }
    }

    /**
     * Called when the leader has responded to the barrier, and this server has applied every write that the leader received before the
     * barrier.
     */
    void onBarrierPassed(EnsembleRole role, Serving serving) {
        // A leader closes this server's old connection when the new one opens, so no old write can arrive after the
        // barrier. That does not hold if either connection goes through an observer master.
        if (!sentDirectly || !isConnectedToLeader(role)) {
            requests.giveUpSentWrites();
        }
        resume(serving);
    }

    private static boolean isConnectedToLeader(EnsembleRole role) {
        return role instanceof InSync learner && learner.master().sid() == learner.leaderSid();
    }

    private void resume(Serving serving) {
        former = null;
        int completed = sentWritesAtStart - requests.sentWrites();
        int forwarded = requests.resume(serving);
        onEnd.accept(new HoldResult(null, time.memberMs() - beganMs, completed, forwarded));
    }

    /** Aborts an active hold, so that all client connections are closed. After this call, no client can read the tree. */
    void abandon(CloseReason reason) {
        if (isActive()) {
            former = null;
            forgetClients();
            onEnd.accept(new HoldResult(reason, time.memberMs() - beganMs, 0, 0));
        }
    }

    /** Called when this server has stopped serving its clients. Discards all pending requests and connections. */
    void forgetClients() {
        cutOff = false;
        requests.clear();
        attachments.clear();
    }
}
