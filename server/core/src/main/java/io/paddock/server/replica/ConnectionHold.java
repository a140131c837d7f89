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
 * Keeps this server's client connections open from the end of one serving role to the start of the next (decision 0016). During a
 * <em>hold</em>, clients read the committed tree, and their writes and syncs wait. Closing a connection is always safe, and this class
 * decides when it is necessary. The same deadlines apply to a server that keeps its role while it is cut off from the quorum.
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

    /** The leadership under which the connections were last served; null unless they are held. */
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
        if (!isActive()) { // Otherwise the role ended before its barrier completed, and has sent no request.
            former = ended.leadership();
            formerEpoch = RoleMachine.epochOf(ended);
            sentDirectly = isLinkedToLeader(ended);
            beganMs = time.memberMs();
            sentWritesAtStart = requests.sentWrites();
        }
        cutOff = false;
        requests.hold();
        confirm(ended);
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
            // The next leader may lack the marker, and then nothing fences the older connections.
            if (attachment.awaitsMarker()) {
                attachments.close(attachment, CloseReason.UNKNOWN_OUTCOME);
            }
            // A new leader knows only the logged timeout. The client must reconnect to get the longer one again.
            if (attachment.timeoutMs() > timeoutsMs.getOrDefault(attachment.sessionId(), Integer.MAX_VALUE)) {
                attachments.close(attachment, CloseReason.SESSION_TIMEOUT);
            }
        }
        closeOverdue();
    }

    /**
     * Extends each {@code ResponseLease} according to the activity that the role has confirmed. Call only after all commits have been
     * applied, because a confirmation does not list a session whose expiry was already committed.
     */
    void confirm(EnsembleRole role) {
        ReportConfirmation confirmation = role.confirmation();
        if (confirmation.beforeMs() > confirmedMs) {
            confirmedMs = confirmation.beforeMs();
            confirmation.expiring().forEach(attachments::onExpiring);
            attachments.confirmBefore(confirmedMs);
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
        }
        boolean hasLeader = role.serves() || role.hasQuorumOfPromises();
        if (isActive() && !hasLeader && releasesClients.getAsBoolean()) {
            abandon(CloseReason.NO_QUORUM);
        } else if (mayBeCutOff(role) && time.nowMs() >= nextCheckMs) {
            closeOverdue();
        }
    }

    /** While the leader keeps confirming activity reports, a session can expire only if its own client is inactive. */
    private boolean mayBeCutOff(EnsembleRole role) {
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
            // This leader may still commit the sent writes. If it has already been replaced, it never responds to the
            // barrier.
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
        // A leader closes a server's old connection when the new one opens, but only if both connections go directly to
        // the leader.
        if (!sentDirectly || !isLinkedToLeader(role)) {
            requests.giveUpSentWrites();
        }
        resume(serving);
    }

    private static boolean isLinkedToLeader(EnsembleRole role) {
        return role instanceof InSync learner && learner.master().sid() == learner.leaderSid();
    }

    private void resume(Serving serving) {
        former = null;
        int answered = sentWritesAtStart - requests.sentWrites();
        int forwarded = requests.resume(serving);
        onEnd.accept(new HoldResult(null, time.memberMs() - beganMs, answered, forwarded));
    }

    /** Ends an active hold, and with it the term (the period of serving clients). After this call, no client can read the tree. */
    void abandon(CloseReason reason) {
        if (isActive()) {
            former = null;
            forgetClients();
            onEnd.accept(new HoldResult(reason, time.memberMs() - beganMs, 0, 0));
        }
    }

    /** Called when the term has ended. Discards all pending requests and connections. */
    void forgetClients() {
        cutOff = false;
        requests.clear();
        attachments.clear();
    }
}
