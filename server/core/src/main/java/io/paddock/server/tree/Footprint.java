package io.paddock.server.tree;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.space.HeapRegions;
import java.util.Arrays;
import java.util.List;

/**
 * Estimates the heap usage of the parts of a tree, with compressed object references. The estimate depends only on the content, so all
 * servers compute the same value. It errs on the high side, because the space limit relies on it.
 */
public final class Footprint {

    /** The size of the additional record for a znode that has, or once had, children. */
    public static final int PARENT_BYTES = 32;

    /** The size of a session's entries in the tree, the leader's expiry table, the table of session ages, and a snapshot's copy. */
    public static final int SESSION_BYTES = 256;

    /**
     * The size of the stat of a modified znode. It is counted from the znode's creation, so that a write of equal length never grows the
     * tree.
     */
    private static final int STAT_BYTES = 42;

    /**
     * The fixed cost of a znode: the header and padding of its byte array, the reference to that array, its entries in the tree's other
     * per-znode arrays, and its slot in the path index.
     */
    private static final int INDEX_BYTES = 60;

    /** The size of the owner field in the znode's array, and of the znode's entry in the owner's set. */
    private static final int OWNER_BYTES = 32;

    /** The size of an ACL's entry in the ACL table, and in the map that is built while a snapshot is written or read. */
    private static final int ACL_ENTRY_BYTES = 140;

    /** The size of a quota's limits and usage, its entry in the quota table, and its path object. */
    private static final int QUOTA_BYTES = 200;

    /**
     * The longest text that a server writes into a quota's stats znode. It is counted from the znode's creation, because no request is
     * charged for that write.
     */
    private static final int QUOTA_STATS_BYTES = 48;

    private Footprint() {}

    public static long ofZnode(Path path, int dataBytes, boolean owned) {
        return ofZnode(path.utf8(), path.lastSlash() + 1, path.length(), dataBytes, owned);
    }

    /** Estimates a znode whose name is the given range of the array. */
    static long ofZnode(byte[] name, int from, int to, int dataBytes, boolean owned) {
        boolean isStats = isNamed(Quotas.STATS, name, from, to);
        return ofZnode(to - from, isStats ? Math.max(dataBytes, QUOTA_STATS_BYTES) : dataBytes, owned);
    }

    /** Returns true if the znode has the name of a quota's stats znode, in which servers publish the quota's usage. */
    public static boolean isQuotaStats(Path path) {
        return isNamed(Quotas.STATS, path.utf8(), path.lastSlash() + 1, path.length());
    }

    /** Returns the additional heap usage of a quota if the path is that of its limits znode, or else 0. */
    public static long ofQuota(Path path) {
        boolean isLimits = isNamed(Quotas.LIMITS, path.utf8(), path.lastSlash() + 1, path.length())
                && path.startsWith("/zookeeper/quota/");
        return isLimits ? ofQuota(path.length()) : 0;
    }

    /** Returns the heap usage of a quota. Unlike a znode, a quota stores its whole path. */
    static long ofQuota(int limitsPathBytes) {
        return QUOTA_BYTES + HeapRegions.bytesOfArray(limitsPathBytes);
    }

    private static boolean isNamed(byte[] expected, byte[] name, int from, int to) {
        return to - from == expected.length && Arrays.equals(name, from, to, expected, 0, expected.length);
    }

    /** Returns the heap usage of a znode. {@code owned} is true for an ephemeral, a container or a TTL znode. */
    public static long ofZnode(int nameBytes, int dataBytes, boolean owned) {
        return INDEX_BYTES
                + HeapRegions.bytesOfArray((long) STAT_BYTES + nameBytes + dataBytes)
                + (owned ? OWNER_BYTES : 0);
    }

    /**
     * Returns the heap usage of an ACL. Equal ACLs count once in a tree. The open ACL counts as 0 for two reasons. First, servers differ in
     * whether their ACL table has an entry for it. Second, an operator may have to set it to delete a subtree when the tree is full.
     */
    public static long ofAcl(List<Acl> acl) {
        return acl.equals(Acl.OPEN) ? 0 : ACL_ENTRY_BYTES + AclSizes.heap(acl);
    }
}
