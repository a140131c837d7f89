package io.paddock.server.read;

import io.paddock.common.protocol.GetChildrenPage;
import io.paddock.common.protocol.ServerReply.ChildrenPageReply;
import io.paddock.common.wire.BigEndian;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.ChildCursor;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes pages of children, ordered by czxid and then by name. The tree keeps the czxid order. The children that one multi has created,
 * called a group here, are sorted by name when a page reaches them.
 *
 * <p>The client sends a cursor with each request: the czxid of a group, and an offset within that group. So the server needs no state
 * between requests. The {@link #hints} and the cached groups only save time.
 *
 * <p>Used by one thread at a time, under the tree lock.
 */
final class ChildPages {

    /** A prime, so that cursors at regular distances use all slots. */
    private static final int HINTS = 251;

    private final TreeView tree;
    private final ChildCursor cursor;
    private final ChildListCache cache;
    private final int namesBytesMax;

    /**
     * Starting points for finding the next page, indexed by the hash of its cursor. Each hint is the number of the child just before the
     * cursor's group. {@link ChildCursor#seek} validates a hint before using it.
     */
    private final int[] hints = new int[HINTS];

    ChildPages(TreeView tree, ChildListCache cache, int frameBytesMax) {
        this.tree = tree;
        this.cursor = tree.newChildCursor();
        this.cache = cache;
        this.namesBytesMax = frameBytesMax - NodeReads.PART_BYTES;
    }

    /** Returns true if the encoded page that ends at this index is the last one. */
    static boolean isLast(byte[] body, int end) {
        return BigEndian.int32(body, end - Integer.BYTES) == ChildrenPageReply.END;
    }

    /** Estimates the encoded size of a page's names from their average length. */
    long expectedBytes(int parent, GetChildrenPage request) {
        long all = tree.childrenBytes(parent);
        long average = all / Math.max(1, tree.childCount(parent)) + 1;
        return Math.max(0, Math.min(Math.min(all, namesBytesMax), average * request.maxReturned()));
    }

    long takeSteps() {
        return cursor.takeSteps();
    }

    void write(int parent, GetChildrenPage request, WireOutput out) {
        int start = out.size();
        out.int32(0);
        int count = 0;
        int previous = hints[slot(parent, request.minCzxid())];
        int first = cursor.seek(parent, request.minCzxid(), previous);
        long czxid = ChildrenPageReply.END;
        int offset = ChildrenPageReply.END;
        while (first != Tree.NONE) {
            czxid = tree.czxid(first);
            offset = czxid == request.minCzxid() ? request.czxidOffset() : 0;
            if (count == request.maxReturned()) {
                break;
            }
            Group group = group(parent, first, czxid);
            int[] children = group.byName;
            while (offset < children.length
                    && count < request.maxReturned()
                    && (count == 0 || out.size() - start + cursor.nameBytes(children[offset]) <= namesBytesMax)) {
                cursor.writeName(children[offset++], out);
                count++;
            }
            if (offset < children.length) {
                if (children.length >= ChildListCache.CHILDREN_MIN) {
                    cache.putGroup(parent, czxid, group);
                }
                break;
            }
            previous = group.last;
            first = cursor.next(previous);
        }
        out.setInt32(start, count);
        tree.writeStat(parent, out);
        if (first == Tree.NONE) {
            out.int64(ChildrenPageReply.END).int32(ChildrenPageReply.END);
        } else {
            out.int64(czxid).int32(offset);
            hints[slot(parent, czxid)] = previous;
        }
    }

    private Group group(int parent, int first, long czxid) {
        int second = cursor.next(first);
        if (second == Tree.NONE || tree.czxid(second) != czxid) {
            return new Group(new int[] {first}, first, 0);
        }
        long pzxid = tree.pzxid(parent);
        Group cached = cache.group(parent, czxid);
        if (cached != null && cached.pzxid == pzxid) {
            return cached;
        }
        List<Integer> children = new ArrayList<>();
        for (int n = first; n != Tree.NONE && tree.czxid(n) == czxid; n = cursor.next(n)) {
            children.add(n);
        }
        int last = children.get(children.size() - 1);
        if (cached != null) { // A group can only lose children.
            int[] remaining = Arrays.stream(cached.byName)
                    .filter(n -> tree.isStill(n, czxid))
                    .toArray();
            return new Group(remaining, last, pzxid);
        }
        children.sort(cursor::compareNames);
        return new Group(children.stream().mapToInt(Integer::intValue).toArray(), last, pzxid);
    }

    private static int slot(int parent, long czxid) {
        return Math.floorMod(Long.hashCode(czxid) * 31 + parent, HINTS);
    }

    /**
     * The children of one parent that have the same czxid.
     *
     * @param last the group's last child in the tree's order
     * @param pzxid the parent's pzxid when the group was read
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Group(int[] byName, int last, long pzxid) {}
}
