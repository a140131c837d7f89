package io.paddock.server.tree;

import io.paddock.common.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * Finds the subtrees that use the most heap, in a single traversal. A subtree gets an entry once it holds 1/20 of the tree, and then no
 * longer counts toward its ancestors. So the list names {@code /app/jobs/queue} with its million children, and {@code /app} only if the
 * rest of it is large too. The list has at most 20 entries.
 *
 * <p>Owned by the thread that traverses the {@link TreeCapture}.
 */
final class SubtreeSizes implements TreeCapture.Step {

    private static final int ENTRIES_MAX = 20;

    /** Deeper znodes count toward their ancestor at this depth, which bounds the memory. */
    private static final int DEPTH_MAX = 64;

    private final Znodes znodes;
    private final AclTable.Frozen acls;
    private final long entryBytesMin;
    private final BitSet countedAcls = new BitSet();
    private final List<Subtree> entries = new ArrayList<>();

    // Indexed by depth, for the current znode and its ancestors.
    private final long[] bytes = new long[DEPTH_MAX + 1];
    private final int[] counts = new int[DEPTH_MAX + 1];
    private final int[] entriesBefore = new int[DEPTH_MAX + 1];

    private int depth = -1;

    SubtreeSizes(Znodes znodes, AclTable.Frozen acls, long treeBytes) {
        this.znodes = znodes;
        this.acls = acls;
        this.entryBytesMin = treeBytes / ENTRIES_MAX + 1;
    }

    @Override
    public void at(int n, byte[] path, int length) {
        if (++depth <= DEPTH_MAX) {
            bytes[depth] = 0;
            counts[depth] = 0;
            entriesBefore[depth] = entries.size();
        }
        int level = Math.min(depth, DEPTH_MAX);
        bytes[level] += footprint(n);
        counts[level]++;
    }

    /** Returns the heap usage of one znode. A shared ACL counts toward the first znode that has it. */
    private long footprint(int n) {
        byte[] packed = znodes.packed(n);
        long sum = Znodes.footprint(packed) + (znodes.firstChild(n) == Znodes.NONE ? 0 : Footprint.PARENT_BYTES);
        int acl = Znode.aclId(packed);
        if (acl > 0 && !countedAcls.get(acl)) {
            countedAcls.set(acl);
            sum += Footprint.ofAcl(acls.list(acl));
        }
        return sum;
    }

    @Override
    public void afterDescendants(byte[] path, int length) {
        int level = depth--;
        if (level > DEPTH_MAX) {
            return;
        }
        if (bytes[level] >= entryBytesMin) {
            Path top = level == 0 ? Path.ROOT : Path.ofUtf8(Arrays.copyOf(path, length));
            entries.add(new Subtree(top, bytes[level], counts[level], entries.size() > entriesBefore[level]));
        } else if (level > 0) {
            bytes[level - 1] += bytes[level];
            counts[level - 1] += counts[level];
        }
    }

    List<Subtree> largestFirst() {
        return entries.stream()
                .sorted(Comparator.comparingLong(Subtree::bytes).reversed())
                .toList();
    }
}
