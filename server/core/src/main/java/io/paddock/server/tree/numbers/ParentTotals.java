package io.paddock.server.tree.numbers;

import java.util.Arrays;

/**
 * Running totals for each parent znode, so that no request has to walk a subtree to compute them. The totals are stored in chunks, so
 * growing the table copies no totals. A parent without children has totals of 0, so its number can be reused without a reset.
 *
 * <p>Owned by the replica thread. Other threads may read while they hold the tree lock.
 */
public final class ParentTotals {

    private static final int SHIFT = 8;
    private static final int CHUNK = 1 << SHIFT;
    private static final int MASK = CHUNK - 1;

    private int[][] descendants = {};

    /** Two values for each parent: the data bytes of its descendants, then the name bytes of its children. */
    private long[][] bytes = {};

    /** Allocates the storage for this parent's totals, if necessary. */
    public void reserve(int parent) {
        int chunk = parent >>> SHIFT;
        if (chunk >= descendants.length) {
            descendants = Arrays.copyOf(descendants, 2 * chunk + 1);
            bytes = Arrays.copyOf(bytes, descendants.length);
        }
        if (descendants[chunk] == null) {
            descendants[chunk] = new int[CHUNK];
            bytes[chunk] = new long[2 * CHUNK];
        }
    }

    public int descendants(int parent) {
        return descendants[parent >>> SHIFT][parent & MASK];
    }

    public long descendantDataBytes(int parent) {
        return bytes[parent >>> SHIFT][2 * (parent & MASK)];
    }

    public long childNameBytes(int parent) {
        return bytes[parent >>> SHIFT][2 * (parent & MASK) + 1];
    }

    /** Both amounts may be negative. */
    public void addDescendants(int parent, int count, long dataBytes) {
        descendants[parent >>> SHIFT][parent & MASK] += count;
        bytes[parent >>> SHIFT][2 * (parent & MASK)] += dataBytes;
    }

    /** The amount may be negative. */
    public void addChildNameBytes(int parent, long nameBytes) {
        bytes[parent >>> SHIFT][2 * (parent & MASK) + 1] += nameBytes;
    }
}
