package io.paddock.server.space;

/**
 * The space of one server at one moment.
 *
 * @param treeBytes the tree's estimated heap
 * @param own this server's capacity
 * @param enforced what the leader enforces; null without a leader, and under a leader that has no space limit (ZooKeeper or an older release)
 * @param logHasSlack see {@link LogLimit#hasSlack}
 */
public record SpaceUsage(long treeBytes, Capacity own, Capacity enforced, boolean logHasSlack) {

    public SpaceUsage(long treeBytes, Capacity own, Capacity enforced) {
        this(treeBytes, own, enforced, false);
    }

    /** The limit to show beside {@link #treeBytes}. */
    public long treeLimitBytes() {
        return Math.min(own.treeBytes(), enforced == null ? Capacity.NO_LIMIT : enforced.treeBytes());
    }

    /** Whether the leader keeps the tree within {@link #treeLimitBytes}. */
    public boolean isTreeLimitEnforced() {
        return enforced != null && enforced.treeBytes() != Capacity.NO_LIMIT && enforced.treeBytes() <= own.treeBytes();
    }

    /** The tree counts as full from 99 % on, because the last request that fits leaves a gap. */
    public boolean refusesGrowth() {
        return enforced != null && (enforced.disk() != DiskLevel.NORMAL || treeBytes >= enforced.treeBytes() * 0.99);
    }

    /** Whether sessions and failed deletes may be taking the space of the deletes. */
    public boolean isLogScarce() {
        return allowsOnlyDeletes() && !logHasSlack;
    }

    public boolean allowsOnlyDeletes() {
        return enforced != null && enforced.disk() == DiskLevel.DELETES_ONLY;
    }
}
