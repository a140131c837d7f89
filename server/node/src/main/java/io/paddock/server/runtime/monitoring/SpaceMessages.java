package io.paddock.server.runtime.monitoring;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.SizeText;
import io.paddock.server.space.SpaceUsage;
import io.paddock.server.tree.Subtree;
import io.paddock.server.txn.SpaceRefusal;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The text of the lines that {@link SpaceLog} writes. docs/operations/troubleshooting.md quotes them. */
final class SpaceMessages {

    private static final int SUBTREES_MAX = 5;

    /** A path can be as long as a request. */
    private static final int PATH_CHARS_MAX = 300;

    private final String error;

    /** @param error what a refused request fails with */
    SpaceMessages(ErrorCode error) {
        this.error = switch (error) {
            case BAD_ARGUMENTS -> "BadArguments";
            case QUOTA_EXCEEDED -> "QuotaExceeded";
            default -> "APIError (QuotaExceeded in Paddock's client)";
        };
    }

    String aboveLimitAtStart(SpaceUsage usage, long heapBytes) {
        return "The tree is above its limit at start: it uses " + treeUsage(usage) + ", with a heap of "
                + SizeText.of(heapBytes) + ". Reads, deletes, writes that do not grow the tree, new sessions and small"
                + " ephemeral znodes work. Other writes fail with " + error + ". Delete znodes, raise the heap"
                + " (ZK_SERVER_HEAP), or set maxTreeBytes (-1 disables the limit).";
    }

    String nearLimit(SpaceUsage usage) {
        return "The tree is running out of space: it uses " + treeUsage(usage) + ". " + consequence(usage) + " "
                + remedy(usage);
    }

    private String consequence(SpaceUsage usage) {
        if (usage.isTreeLimitEnforced()) {
            return "At the limit, writes that grow the tree fail with " + error + ".";
        }
        String reason = usage.enforced() == null
                ? "The leader runs ZooKeeper or an earlier Paddock release, so nothing will be refused"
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

    static String cleared(SpaceUsage usage) {
        return "The tree has enough space again: it uses " + treeUsage(usage) + ".";
    }

    private static String treeUsage(SpaceUsage usage) {
        return usage.treeLimitBytes() == Capacity.NO_LIMIT
                ? SizeText.of(usage.treeBytes())
                : SizeText.usage(usage.treeBytes(), usage.treeLimitBytes());
    }

    String refused(SpaceRefusal refusal, SpaceUsage usage) {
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

    /** Returns a sentence with a leading space, or nothing for an empty list. */
    static String largest(List<Subtree> subtrees) {
        return subtrees.isEmpty()
                ? ""
                : subtrees.stream()
                        .limit(SUBTREES_MAX)
                        .map(SpaceMessages::entry)
                        .collect(Collectors.joining(", ", " Largest subtrees: ", "."));
    }

    private static String entry(Subtree subtree) {
        return (subtree.isRemainder() ? "the rest of " : "") + quoted(subtree.path()) + " ("
                + SizeText.of(subtree.bytes()) + " in " + subtree.znodes()
                + (subtree.znodes() == 1 ? " znode)" : " znodes)");
    }

    /** Clients choose paths. A path must not end the quotation, start a line or reverse the direction of the text. */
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
