package io.paddock.server.tree;

import io.paddock.common.wire.WireOutput;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Finds a position among the children of a znode, which are linked in czxid order, and iterates from there. Znodes are identified by their
 * numbers in the {@link Tree}.
 *
 * <p>The list has no index, which would cost memory for every znode. Instead, each step of a search also samples one znode of the whole
 * tree, and jumps to it if it is a sibling nearer to the target. In a tree of N znodes, about N/s children remain between the position and
 * the target after s samples. So a search takes about sqrt(N) steps, and never more than a plain walk.
 *
 * <p>Used by one thread at a time, under the tree lock.
 */
public final class ChildCursor {

    /** 2^32 divided by the golden ratio. Its multiples spread evenly over any range. */
    private static final int SAMPLE_STRIDE = 0x9E3779B9;

    private final Znodes znodes;
    private long steps;

    ChildCursor(Znodes znodes) {
        this.znodes = znodes;
    }

    /**
     * Returns the first child whose czxid is at least {@code minCzxid}, or {@link Tree#NONE}.
     *
     * @param hint the number of a current or former znode, or {@link Tree#NONE}; the search starts there if it is a child that precedes the
     *     target
     */
    public int seek(int parent, long minCzxid, int hint) {
        int last = znodes.lastChild(parent);
        if (last == Tree.NONE || znodes.czxid(last) < minCzxid) {
            return Tree.NONE;
        }
        int at = nearer(znodes.firstChild(parent), hint, minCzxid);
        long limit = znodes.numberLimit();
        for (int fraction = SAMPLE_STRIDE; znodes.czxid(at) < minCzxid; fraction += SAMPLE_STRIDE) {
            int sample = (int) ((Integer.toUnsignedLong(fraction) * limit) >>> Integer.SIZE);
            at = nearer(next(at), sample, minCzxid);
        }
        return at;
    }

    private int nearer(int child, int candidate, long minCzxid) {
        if (candidate <= Znodes.ROOT
                || znodes.parent(candidate) != znodes.parent(child)
                || znodes.packed(candidate) == null) {
            return child;
        }
        long czxid = znodes.czxid(candidate);
        return czxid > znodes.czxid(child) && czxid < minCzxid ? candidate : child;
    }

    /** Returns the oldest child, or {@link Tree#NONE}. */
    public int first(int parent) {
        return znodes.firstChild(parent);
    }

    /** Returns the next sibling, or {@link Tree#NONE}. */
    public int next(int child) {
        steps++;
        return znodes.nextSibling(child);
    }

    /** Returns the number of znodes visited since the last call. */
    public long takeSteps() {
        long taken = steps;
        steps = 0;
        return taken;
    }

    public int nameBytes(int n) {
        return Znode.nameLength(znodes.packed(n));
    }

    /** The length of the name as a {@link String}. */
    public int nameChars(int n) {
        byte[] packed = znodes.packed(n);
        return new String(packed, Znode.nameFrom(packed), Znode.nameLength(packed), StandardCharsets.UTF_8).length();
    }

    public void writeName(int n, WireOutput out) {
        byte[] packed = znodes.packed(n);
        out.buffer(packed, Znode.nameFrom(packed), Znode.nameLength(packed));
    }

    /**
     * Compares the names of two znodes as {@link String#compareTo} does. Valid names have no surrogates, so comparing their UTF-8 bytes
     * gives the same order.
     */
    public int compareNames(int n, int m) {
        steps++;
        byte[] first = znodes.packed(n);
        byte[] other = znodes.packed(m);
        int from = Znode.nameFrom(first);
        int otherFrom = Znode.nameFrom(other);
        int length = Znode.nameLength(first);
        int otherLength = Znode.nameLength(other);
        int at = Arrays.mismatch(first, from, from + length, other, otherFrom, otherFrom + otherLength);
        if (at < 0 || at == length || at == otherLength) {
            return length - otherLength;
        }
        return Byte.compareUnsigned(first[from + at], other[otherFrom + at]);
    }
}
