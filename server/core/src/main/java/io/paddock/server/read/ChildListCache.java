package io.paddock.server.read;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeView;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Caches the encoded child names of large znodes that clients list repeatedly, as all watchers do after each change. Copying the names
 * takes a tenth of the time of a walk over the children, and commits wait for that walk. A list is cached on the second request for it, so
 * a queue that changes between any two requests causes no extra work.
 *
 * <p>The cache also holds the groups of {@link ChildPages}, within the same limit. A group is the children that one multi has created,
 * sorted by name.
 *
 * <p>Belongs to one tree. Used by one thread at a time, under the tree lock.
 */
final class ChildListCache {

    static final int CHILDREN_MIN = 64;
    static final int LISTS_MAX = 1_024;

    /**
     * The minimum size of a list that is captured: frozen as a {@code ChildrenCapture}, and encoded after the tree lock is released.
     * Shorter lists take only a few milliseconds to encode.
     */
    static final int CAPTURED_BYTES_MIN = 4 << 20;

    private static final long ALL = Long.MIN_VALUE;

    /**
     * A fingerprint that differs for every version of a znode's child list, even if the znode's number is reused. Adding a child changes
     * {@code lastCzxid}, because the new child is last in the list and has the highest czxid. If no child was added, any change lowers
     * {@code count}.
     */
    private record Children(int count, long lastCzxid, int cversion) {}

    /** @param czxid the czxid of a group, or {@link #ALL} for the list of all children */
    private record Key(int parent, long czxid) {}

    /** @param names null until the second request for the list */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Listing(Children children, byte[] names, ChildPages.Group group) {
        int bytes() {
            if (group != null) {
                return Integer.BYTES * group.byName().length;
            }
            return names == null ? 0 : names.length;
        }
    }

    private final TreeView tree;
    private final long bytesMax;

    /** In access order: the most recently used list is last. */
    private final Map<Key, Listing> byNode = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;

    /** @param bytesMax the limit on the total size of the cached lists; 0 disables the cache */
    ChildListCache(TreeView tree, long bytesMax) {
        this.tree = tree;
        this.bytesMax = bytesMax;
    }

    /** Returns true if the znode's child list is too long to cache, and too long to encode under the tree lock. */
    boolean isCaptured(int node) {
        return tree.childrenBytes(node) > Math.max(CAPTURED_BYTES_MIN, bytesMax);
    }

    /** Like {@link #write(int, WireOutput)}, but passes a {@linkplain #isCaptured very long} list to {@code references}, unless that is null. */
    void write(int node, WireOutput out, ResponseReferences references) {
        if (references != null && isCaptured(node)) {
            references.add(out.size(), tree.captureChildren(node));
        } else {
            write(node, out);
        }
    }

    /** Writes the same bytes as {@link Tree#writeChildren}, from the cache if possible. */
    void write(int node, WireOutput out) {
        int count = tree.childCount(node);
        if (count < CHILDREN_MIN || bytesMax == 0) {
            tree.writeChildren(node, out);
            return;
        }
        Children children = new Children(count, tree.czxid(tree.lastChild(node)), tree.cversion(node));
        Key key = new Key(node, ALL);
        Listing cached = byNode.get(key);
        boolean isUnchanged = cached != null && children.equals(cached.children);
        if (isUnchanged && cached.names != null) {
            out.raw(cached.names, 0, cached.names.length);
            return;
        }
        int from = out.size();
        tree.writeChildren(node, out);
        boolean shouldCache = isUnchanged && out.size() - from <= bytesMax;
        put(key, new Listing(children, shouldCache ? Arrays.copyOfRange(out.array(), from, out.size()) : null, null));
    }

    /** Returns null if the group is not cached. */
    ChildPages.Group group(int parent, long czxid) {
        Listing cached = byNode.get(new Key(parent, czxid));
        return cached == null ? null : cached.group;
    }

    void putGroup(int parent, long czxid, ChildPages.Group group) {
        Listing listing = new Listing(null, null, group);
        if (listing.bytes() <= bytesMax) {
            put(new Key(parent, czxid), listing);
        }
    }

    private void put(Key key, Listing listing) {
        Listing former = byNode.put(key, listing);
        bytes += listing.bytes() - (former == null ? 0 : former.bytes());
        for (Iterator<Listing> oldest = byNode.values().iterator(); bytes > bytesMax || byNode.size() > LISTS_MAX; ) {
            bytes -= oldest.next().bytes();
            oldest.remove();
        }
    }

    /** Returns the total size of the cached lists. */
    long bytes() {
        return bytes;
    }
}
