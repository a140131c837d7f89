package io.paddock.server.space;

/**
 * The space usage and limits of one server at one moment.
 *
 * @param treeBytes the tree's estimated heap
 * @param own this server's capacity
 * @param enforced the capacity that the leader enforces; null without a leader, and under a ZooKeeper leader
 * @param logHasSlack see {@link LogLimit#hasSlack}
 */
public record SpaceUsage(long treeBytes, Capacity own, Capacity enforced, boolean logHasSlack) {

    public SpaceUsage(long treeBytes, Capacity own, Capacity enforced) {
        this(treeBytes, own, enforced, false);
    }

    /** Returns the limit to display next to {@link #treeBytes}. */
    public long treeLimitBytes() {
        return Math.min(own.treeBytes(), enforced == null ? Capacity.NO_LIMIT : enforced.treeBytes());
    }

    /** Whether the leader keeps the tree within {@link #treeLimitBytes}. */
    public boolean isTreeLimitEnforced() {
        return enforced != null && enforced.treeBytes() != Capacity.NO_LIMIT && enforced.treeBytes() <= own.treeBytes();
    }

    /**
     * Returns true if the leader refuses requests that grow the tree. The tree counts as full at 99 % of the limit, because the last
     * request that fits rarely fills it exactly.
     */
    public boolean refusesGrowth() {
        return enforced != null && (enforced.disk() != DiskLevel.NORMAL || treeBytes >= enforced.treeBytes() * 0.99);
    }

    /** Returns true if session transactions and failed deletes may use up the disk space that is reserved for deletes. */
    public boolean isLogScarce() {
        return allowsOnlyDeletes() && !logHasSlack;
    }

    public boolean allowsOnlyDeletes() {
        return enforced != null && enforced.disk() == DiskLevel.DELETES_ONLY;
    }
}
