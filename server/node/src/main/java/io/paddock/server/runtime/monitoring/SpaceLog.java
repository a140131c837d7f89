package io.paddock.server.runtime.monitoring;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.server.admin.SpaceReport;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.SizeText;
import io.paddock.server.space.SpaceUsage;
import io.paddock.server.tree.Subtree;
import io.paddock.server.txn.SpaceRefusal;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning when the tree nears its size limit, and when this server, as the leader, refuses a request for lack of space. A warning
 * that names the largest subtrees is delayed until they have been computed. docs/operations/troubleshooting.md quotes the lines. Owned by
 * the replica thread.
 */
public final class SpaceLog {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceLog.class);

    private static final double ALL_CLEAR_FRACTION = 0.7;
    private static final int SUBTREES_MAX = 5;
    private static final long REMINDER_NANOS = TimeUnit.HOURS.toNanos(1);

    /** Paths are truncated to this length in the log, because a path can be as long as a request. */
    private static final int PATH_CHARS_MAX = 300;

    /**
     * A Paddock leader announces the ensemble's limit on the tree size shortly after this server begins to serve. If no announcement
     * arrives within this time, the leader enforces no limit.
     */
    private static final long ANNOUNCEMENT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Supplier<SpaceUsage> usage;
    private final Supplier<CompletableFuture<List<Subtree>>> subtrees;
    private final String error;
    private final LogLimiter refusals =
            new LogLimiter(60, " Refused %s more since the last such message.", SpaceRefusal.Limit.values().length);

    /**
     * The time since which this server has been serving without knowing its leader's limit. Each tick resets it if the server is not
     * serving. A tick also resets it if the server knows the limit, because a whole leader change can fall between two ticks.
     */
    private long unannouncedSinceNanos;

    /** The usage in the last warning; null if there was no warning, or if the tree has had enough space since. */
    private SpaceUsage warned;

    private long warnedNanos;

    SpaceLog(
            Supplier<SpaceUsage> usage,
            Supplier<CompletableFuture<List<Subtree>>> subtrees,
            ErrorCode error,
            long nowNanos) {
        this.usage = usage;
        this.subtrees = subtrees;
        this.error = switch (error) {
            case BAD_ARGUMENTS -> "BadArguments";
            case QUOTA_EXCEEDED -> "QuotaExceeded";
            default -> "APIError (QuotaExceeded in Paddock's client)";
        };
        this.unannouncedSinceNanos = nowNanos;
    }

    /**
     * Call before the replica thread starts.
     *
     * @param error the error code of a refused request
     */
    public static SpaceLog watch(ReplicaThread thread, LargestSubtrees subtrees, ErrorCode error) {
        SpaceLog log = new SpaceLog(() -> thread.replica().space(), subtrees::find, error, System.nanoTime());
        thread.afterTick(() -> log.onTick(thread.replica().serves(), System.nanoTime()));
        return log;
    }

    /** Warns if the loaded tree is already above its limit. Does not wait for a leader, so that the operator sees the warning at once. */
    public void onLoaded(SpaceUsage loaded, long heapBytes) {
        if (loaded.treeBytes() > loaded.treeLimitBytes()) {
            LOG.warn("The tree is above its limit at start: it uses " + treeUsage(loaded) + ", with a heap of "
                    + SizeText.of(heapBytes)
                    + ". Reads, deletes, writes that do not grow the tree, new sessions and small"
                    + " ephemeral znodes work. Other writes fail with " + error + ". Delete znodes, raise the heap"
                    + " (ZK_SERVER_HEAP), or set maxTreeBytes (-1 disables the limit).");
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
            warnWithSubtrees("The tree is running out of space: it uses " + treeUsage(now) + ". " + consequence(now)
                    + " " + remedy(now));
        } else if (share < ALL_CLEAR_FRACTION && warned != null) {
            warned = null;
            LOG.info("The tree has enough space again: it uses {}.", treeUsage(now));
        }
    }

    private boolean isWarningDue(SpaceUsage now, long nowNanos) {
        return warned == null
                || nowNanos - warnedNanos >= REMINDER_NANOS
                || (warned.isTreeLimitEnforced() && !now.isTreeLimitEnforced());
    }

    /** Logs one refusal of each kind per minute. */
    void onRefused(SpaceRefusal refusal, long nowNanos) {
        String suffix = refusals.tryLog(refusal.kind(), nowNanos);
        if (suffix == null) {
            return;
        }
        String message = refused(refusal, usage.get()) + suffix;
        switch (refusal.kind()) {
            case TREE, DISK, SESSIONS -> warnWithSubtrees(message);
            case EPHEMERALS_PER_SESSION, CHILDREN_PER_ZNODE -> LOG.warn("{}", message);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A failure is logged with the message.
    private void warnWithSubtrees(String message) {
        subtrees.get()
                .whenComplete((list, failure) -> LOG.warn(message + (failure == null ? largest(list) : ""), failure));
    }

    private String consequence(SpaceUsage usage) {
        if (usage.isTreeLimitEnforced()) {
            return "At the limit, writes that grow the tree fail with " + error + ".";
        }
        String reason = usage.enforced() == null
                ? "The leader runs ZooKeeper, so nothing will be refused"
                : "The leader does not enforce an observer's limit, so nothing will be refused at this limit";
        return reason + ", and this server can run out of memory.";
    }

    private static String remedy(SpaceUsage usage) {
        long own = usage.own().treeBytes();
        if (usage.treeLimitBytes() == own) {
            return "Delete znodes, or raise the heap or maxTreeBytes.";
        }
        return "Another voter has a smaller heap or maxTreeBytes and sets this limit; this server "
                + (own == Capacity.NO_LIMIT ? "has none" : "allows " + SizeText.of(own))
                + ". Delete znodes, or raise that voter's limit.";
    }

    private static String treeUsage(SpaceUsage usage) {
        return usage.treeLimitBytes() == Capacity.NO_LIMIT
                ? SizeText.of(usage.treeBytes())
                : SizeText.usage(usage.treeBytes(), usage.treeLimitBytes());
    }

    private String refused(SpaceRefusal refusal, SpaceUsage usage) {
        String session = "session 0x" + Long.toHexString(refusal.sessionId());
        String write = "Refused a write of " + session + (refusal.path() == null ? "" : " to " + quoted(refusal.path()))
                + " with " + error + ": ";
        return switch (refusal.kind()) {
            case TREE ->
                write + "the tree would exceed its limit. It uses " + SizeText.usage(usage.treeBytes(), refusal.limit())
                        + ", not counting the writes in flight. " + remedy(usage);
            case DISK ->
                write + "the disk of this server, or of too many voters, is almost full. Deletes still work. See the"
                        + " disk warnings of each server, and free space there.";
            case SESSIONS ->
                "Refused the new " + session + ": the tree uses " + treeUsage(usage) + ", and sessions already have"
                        + " their share of " + SizeText.of(refusal.limit()) + ". Close unused sessions. "
                        + remedy(usage);
            case EPHEMERALS_PER_SESSION ->
                write + "the session already owns " + refusal.limit() + " ephemeral znodes. Check the client for a"
                        + " leak, or raise maxEphemeralsPerSession.";
            case CHILDREN_PER_ZNODE ->
                write + "the parent has reached the limit of " + refusal.limit() + " children. Delete some, or raise"
                        + " maxChildrenPerZnode.";
        };
    }

    /** Returns a sentence with a leading space, or an empty string for an empty list. */
    private static String largest(List<Subtree> subtrees) {
        return subtrees.isEmpty()
                ? ""
                : subtrees.stream()
                        .limit(SUBTREES_MAX)
                        .map(SpaceLog::entry)
                        .collect(Collectors.joining(", ", " Largest subtrees: ", "."));
    }

    private static String entry(Subtree subtree) {
        return (subtree.isRemainder() ? "the rest of " : "") + quoted(subtree.path()) + " ("
                + SizeText.of(subtree.bytes()) + " in " + subtree.znodes()
                + (subtree.znodes() == 1 ? " znode)" : " znodes)");
    }

    /**
     * Quotes and escapes a path, because clients choose paths. A path must not be able to close the quotes, start a new log line or reverse
     * the direction of the text.
     */
    private static String quoted(Path path) {
        String text = path.toString();
        StringBuilder quoted = new StringBuilder("\"");
        text.chars().limit(PATH_CHARS_MAX).forEach(c -> {
            switch (Character.getType(c)) {
                case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                    quoted.append(String.format(Locale.ROOT, "\\u%04x", c));
                default -> quoted.append(c == '"' || c == '\\' ? "\\" : "").append((char) c);
            }
        });
        return quoted.append(text.length() > PATH_CHARS_MAX ? "\"..." : "\"").toString();
    }
}
