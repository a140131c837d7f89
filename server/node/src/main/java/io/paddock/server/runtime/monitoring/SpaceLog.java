package io.paddock.server.runtime.monitoring;

import io.paddock.common.ErrorCode;
import io.paddock.server.admin.SpaceReport;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.space.SpaceUsage;
import io.paddock.server.tree.Subtree;
import io.paddock.server.txn.SpaceRefusal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs that the tree nears its limit, and that this leader refuses requests for lack of space. A line that names the largest subtrees is written when
 * they are known. Owned by the replica thread.
 */
public final class SpaceLog {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceLog.class);

    private static final double CLEAR_SHARE = 0.7;
    private static final long REMINDER_NANOS = TimeUnit.HOURS.toNanos(1);

    /** A leader announces its limit a moment after this server begins to serve. A leader that has not done so by now has none. */
    private static final long ANNOUNCEMENT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Supplier<SpaceUsage> usage;
    private final Supplier<CompletableFuture<List<Subtree>>> subtrees;
    private final SpaceMessages messages;
    private final LogLimiter refusals =
            new LogLimiter(60, " Refused %s more since the last such message.", SpaceRefusal.Limit.values().length);

    /** The last tick at which this server did not serve, or knew its leader's limit. A whole leader change can fall between two ticks. */
    private long unannouncedSinceNanos;

    /** The usage in the last warning; null if there was none, or if it has cleared. */
    private SpaceUsage warned;

    private long warnedNanos;

    SpaceLog(
            Supplier<SpaceUsage> usage,
            Supplier<CompletableFuture<List<Subtree>>> subtrees,
            ErrorCode error,
            long nowNanos) {
        this.usage = usage;
        this.subtrees = subtrees;
        this.messages = new SpaceMessages(error);
        this.unannouncedSinceNanos = nowNanos;
    }

    /**
     * Call before the replica thread starts.
     *
     * @param error what a refused request fails with
     */
    public static SpaceLog watch(ReplicaThread thread, LargestSubtrees subtrees, ErrorCode error) {
        SpaceLog log = new SpaceLog(() -> thread.replica().space(), subtrees::find, error, System.nanoTime());
        thread.afterTick(() -> log.onTick(thread.replica().serves(), System.nanoTime()));
        return log;
    }

    /** Does not wait for a leader: the operator who starts a server should see this line at once. */
    public void onLoaded(SpaceUsage loaded, long heapBytes) {
        if (loaded.treeBytes() > loaded.treeLimitBytes()) {
            LOG.warn("{}", messages.aboveLimitAtStart(loaded, heapBytes));
        }
    }

    void onTick(boolean serves, long nowNanos) {
        SpaceUsage now = usage.get();
        if (!serves || now.enforced() != null) {
            unannouncedSinceNanos = nowNanos;
        }
        if (!serves || (now.enforced() == null && nowNanos - unannouncedSinceNanos < ANNOUNCEMENT_NANOS)) {
            return;
        }
        double share = (double) now.treeBytes() / now.treeLimitBytes();
        if (share >= SpaceReport.WARN_SHARE && isWarningDue(now, nowNanos)) {
            warned = now;
            warnedNanos = nowNanos;
            warnWithSubtrees(messages.nearLimit(now));
        } else if (share < CLEAR_SHARE && warned != null) {
            warned = null;
            LOG.info("{}", SpaceMessages.cleared(now));
        }
    }

    private boolean isWarningDue(SpaceUsage now, long nowNanos) {
        return warned == null
                || nowNanos - warnedNanos >= REMINDER_NANOS
                || (warned.isTreeLimitEnforced() && !now.isTreeLimitEnforced());
    }

    /** Logs one refusal of each kind per minute. */
    void onRefused(SpaceRefusal refusal, long nowNanos) {
        String ending = refusals.tryLog(refusal.kind(), nowNanos);
        if (ending == null) {
            return;
        }
        String message = messages.refused(refusal, usage.get()) + ending;
        switch (refusal.kind()) {
            case TREE, DISK, SESSIONS -> warnWithSubtrees(message);
            case EPHEMERALS_PER_SESSION, CHILDREN_PER_ZNODE -> LOG.warn("{}", message);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failure is logged with the message.
    private void warnWithSubtrees(String message) {
        subtrees.get()
                .whenComplete((list, failure) ->
                        LOG.warn(message + (failure == null ? SpaceMessages.largest(list) : ""), failure));
    }
}
