package io.paddock.server.tree;

import io.paddock.common.Acl;
import java.util.List;

/**
 * Estimates the heap that the parts of a tree take, with compressed object references. The estimate depends only on the content, so all servers
 * compute the same. It errs on the high side, because the space limit relies on it.
 */
public final class Footprint {

    /** The record of a znode that has, or once had, children. */
    public static final int PARENT_BYTES = 32;

    /** A session in the tree, in the leader's expiry table and in a snapshot's copy. */
    public static final int SESSION_BYTES = 256;

    /** The array header, and the stat of a znode that was changed. It counts from the start, so that a write of equal length never grows the tree. */
    private static final int STAT_BYTES = 58;

    /** The array's padding, the reference to the array, the znode's columns and its slot in the index. */
    private static final int INDEX_BYTES = 44;

    /** The owner in the array, and the znode's place in the owner's set. */
    private static final int OWNER_BYTES = 32;

    /** An ACL's entry in the table, and in the map that is built while a snapshot is written or read. */
    private static final int ACL_ENTRY_BYTES = 140;

    /** G1's smallest region. Larger regions waste no more. */
    private static final int REGION_BYTES = 1 << 20;

    /** Shorter arrays waste at most 3 % of a region. */
    private static final int LONG_ARRAY_BYTES = 32 << 10;

    private Footprint() {}

    /** A znode is owned if it is an ephemeral, a container or a TTL node. */
    public static long ofZnode(int nameBytes, int dataBytes, boolean owned) {
        return INDEX_BYTES + ofArray((long) STAT_BYTES + nameBytes + dataBytes) + (owned ? OWNER_BYTES : 0);
    }

    /** Equal ACLs count once in a tree. */
    public static long ofAcl(List<Acl> acl) {
        return ACL_ENTRY_BYTES + AclSizes.heap(acl);
    }

    /** A region holds only whole arrays, and an array above half a region gets regions of its own. So a value of 513 KiB takes 1 MiB. */
    static long ofArray(long bytes) {
        if (bytes <= LONG_ARRAY_BYTES) {
            return bytes;
        }
        return bytes <= REGION_BYTES ? REGION_BYTES / (REGION_BYTES / bytes) : 2 * Long.highestOneBit(bytes - 1);
    }
}
