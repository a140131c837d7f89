package io.paddock.server.tree;

import io.paddock.common.Path;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.numbers.ParentTotals;
import java.util.Arrays;

/**
 * The znodes and how they hang together. A znode has a packed form, its parent, its place among its siblings, and its
 * digest; one that ever had a child also has a family: first child, number of children, cversion, pzxid.
 * Siblings form a list in czxid order whose first member points back to the last.
 *
 * <p>Knows no rule: it neither raises versions nor keeps sums. Owned by the replica thread; a {@link #frozen} one is
 * immutable, and has no digests.
 */
final class Znodes {

    static final int ROOT = 0;
    static final int NONE = -1;

    // Columns of a znode.
    private static final int PARENT = 0;
    private static final int NEXT = 1;
    private static final int PREVIOUS = 2;
    private static final int FAMILY = 3;
    private static final int DIGEST = 4;

    // Columns of a family.
    private static final int FIRST = 0;
    private static final int COUNT = 1;
    private static final int CVERSION = 2;
    private static final int PZXID_HIGH = 3;
    private static final int PZXID_LOW = 4;

    private final Slabs nodes;
    private final Slabs families;

    /** By family. No image needs them, so they are in no slab, and a frozen instance has none. */
    private final ParentTotals totals = new ParentTotals();

    /** See {@link Footprint}. A frozen instance has none. */
    private long heapBytes;

    /** The highest czxid that was ever added. */
    private long newestCzxid;

    Znodes(Generations generations) {
        this(new Slabs(generations, true), new Slabs(generations, false));
    }

    private Znodes(Slabs nodes, Slabs families) {
        this.nodes = nodes;
        this.families = families;
    }

    Znodes frozen() {
        return new Znodes(nodes.frozen(), families.frozen());
    }

    /** Of all packed forms. Not of a frozen one. */
    long packedBytes() {
        return nodes.blobBytes();
    }

    long heapBytes() {
        return heapBytes;
    }

    static long footprint(byte[] packed) {
        int name = Znode.nameFrom(packed);
        return Footprint.ofZnode(
                packed, name, name + Znode.nameLength(packed), Znode.dataLength(packed), Znode.owner(packed) != 0);
    }

    /** See {@link Slabs#allowForgetting}. */
    void allowForgetting() {
        nodes.allowForgetting();
    }

    /** Lets go of its packed form. */
    void forget(int n) {
        nodes.forget(n);
    }

    void discard() {
        nodes.discard();
        families.discard();
    }

    // Reading.

    byte[] packed(int n) {
        return nodes.blob(n);
    }

    /** Not of a frozen one. */
    int digest(int n) {
        return nodes.get(n, DIGEST);
    }

    int parent(int n) {
        return nodes.get(n, PARENT);
    }

    int firstChild(int n) {
        int family = nodes.get(n, FAMILY);
        return family == NONE ? NONE : families.get(family, FIRST);
    }

    int lastChild(int n) {
        int first = firstChild(n);
        return first == NONE ? NONE : nodes.get(first, PREVIOUS);
    }

    int nextSibling(int n) {
        return nodes.get(n, NEXT);
    }

    /** All znode numbers are below this. */
    int numberLimit() {
        return nodes.numberLimit();
    }

    long czxid(int n) {
        return Znode.czxid(packed(n));
    }

    int childCount(int n) {
        int family = nodes.get(n, FAMILY);
        return family == NONE ? 0 : families.get(family, COUNT);
    }

    int descendants(int n) {
        int family = nodes.get(n, FAMILY);
        return family == NONE ? 0 : totals.descendants(family);
    }

    /** Returns the data bytes of this znode and of all znodes below it. */
    long subtreeDataBytes(int n) {
        int family = nodes.get(n, FAMILY);
        return Znode.dataLength(packed(n)) + (family == NONE ? 0 : totals.descendantDataBytes(family));
    }

    long childNameBytes(int n) {
        int family = nodes.get(n, FAMILY);
        return family == NONE ? 0 : totals.childNameBytes(family);
    }

    int cversion(int n) {
        int family = nodes.get(n, FAMILY);
        return family == NONE ? 0 : families.get(family, CVERSION);
    }

    long pzxid(int n) {
        int family = nodes.get(n, FAMILY);
        return family == NONE
                ? Znode.czxid(packed(n))
                : (long) families.get(family, PZXID_HIGH) << 32 | families.get(family, PZXID_LOW) & 0xFFFFFFFFL;
    }

    StatPersisted persisted(int n) {
        byte[] packed = packed(n);
        return new StatPersisted(
                Znode.czxid(packed),
                Znode.mzxid(packed),
                Znode.ctime(packed),
                Znode.mtime(packed),
                Znode.version(packed),
                cversion(n),
                Znode.aversion(packed),
                Znode.owner(packed),
                pzxid(n));
    }

    /** What follows the data in a snapshot: the id of the ACL, and {@link #persisted}. */
    void writePersisted(int n, WireOutput out) {
        byte[] packed = packed(n);
        out.int64(Znode.aclId(packed));
        out.int64(Znode.czxid(packed)).int64(Znode.mzxid(packed));
        out.int64(Znode.ctime(packed)).int64(Znode.mtime(packed));
        out.int32(Znode.version(packed)).int32(cversion(n)).int32(Znode.aversion(packed));
        out.int64(Znode.owner(packed)).int64(pzxid(n));
    }

    /** True if the path is that of this znode. Compares from the end, since there paths differ. */
    boolean hasPath(int n, byte[] path, int length) {
        int end = length;
        for (int at = n; at != ROOT; at = parent(at)) {
            byte[] packed = packed(at);
            int nameFrom = Znode.nameFrom(packed);
            int nameLength = Znode.nameLength(packed);
            int from = end - nameLength;
            if (from < 1
                    || path[from - 1] != '/'
                    || !Arrays.equals(path, from, end, packed, nameFrom, nameFrom + nameLength)) {
                return false;
            }
            end = from - 1;
        }
        return end == 0;
    }

    /** Whether its path begins with these bytes, which may end within a name. Not of the root. */
    boolean pathBegins(int n, byte[] prefix) {
        int end = pathLength(n);
        if (end < prefix.length) {
            return false;
        }
        for (int at = n; at != ROOT; at = parent(at)) {
            byte[] packed = packed(at);
            int from = end - Znode.nameLength(packed);
            if (from <= prefix.length) {
                int to = Math.min(end, prefix.length);
                int nameFrom = Znode.nameFrom(packed);
                if (prefix[from - 1] != '/'
                        || !Arrays.equals(prefix, from, to, packed, nameFrom, nameFrom + to - from)) {
                    return false;
                }
            }
            end = from - 1;
        }
        return true;
    }

    /** True if both have the same parent and the same name: if both have the same path. */
    boolean areTwins(int n, int m) {
        byte[] one = packed(n);
        byte[] other = packed(m);
        int from = Znode.nameFrom(one);
        int otherFrom = Znode.nameFrom(other);
        return parent(n) == parent(m)
                && Arrays.equals(
                        one, from, from + Znode.nameLength(one), other, otherFrom, otherFrom + Znode.nameLength(other));
    }

    Path path(int n) {
        if (n == ROOT) {
            return Path.ROOT;
        }
        byte[] path = new byte[pathLength(n)];
        writePath(n, path.length, path);
        return Path.ofUtf8(path);
    }

    /** In bytes; 0 for the root. */
    int pathLength(int n) {
        int length = 0;
        for (int at = n; at != ROOT; at = parent(at)) {
            length += 1 + Znode.nameLength(packed(at));
        }
        return length;
    }

    /** Writes the path of that length to the front of the buffer. */
    void writePath(int n, int length, byte[] buffer) {
        int end = length;
        for (int at = n; at != ROOT; at = parent(at)) {
            byte[] packed = packed(at);
            int nameLength = Znode.nameLength(packed);
            end -= nameLength;
            System.arraycopy(packed, Znode.nameFrom(packed), buffer, end, nameLength);
            buffer[--end] = '/';
        }
    }

    /**
     * The znode that follows in pre-order within the subtree of {@code top}, or {@link #NONE} behind the last one.
     *
     * @param skipChildren true to pass over the children of {@code n}
     */
    int nextInSubtree(int n, int top, boolean skipChildren) {
        int child = skipChildren ? NONE : firstChild(n);
        if (child != NONE) {
            return child;
        }
        int at = n;
        while (at != top) {
            int sibling = nextSibling(at);
            if (sibling != NONE) {
                return sibling;
            }
            at = parent(at);
        }
        return NONE;
    }

    // Changing.

    /** Adds a znode; the root, which comes first, is its own parent. */
    int add(int parent, byte[] packed, int digest) {
        long czxid = Znode.czxid(packed);
        // An older znode comes only from a snapshot, or from a replay over a fuzzy one.
        int next = czxid < newestCzxid ? new ChildCursor(this).seek(parent, czxid + 1, NONE) : NONE;
        int n = append(parent, packed, digest);
        countInAncestors(n, 1);
        if (next != NONE) {
            moveBefore(n, next);
        }
        return n;
    }

    /** Adds a znode as the last child, whatever its czxid. The caller restores the order with {@link #moveToEnd}, and calls {@link #countChildren}. */
    int append(int parent, byte[] packed, int digest) {
        newestCzxid = Math.max(newestCzxid, Znode.czxid(packed));
        int n = nodes.allocate();
        int previous = n == ROOT ? n : link(parent, n);
        int[] row = nodes.writableInts(n);
        int at = Slabs.firstColumn(n);
        row[at + PARENT] = parent;
        row[at + NEXT] = NONE;
        row[at + PREVIOUS] = previous;
        row[at + FAMILY] = NONE;
        row[at + DIGEST] = digest;
        nodes.blob(n, packed);
        heapBytes += footprint(packed);
        return n;
    }

    void moveToEnd(int n) {
        unlink(n);
        nodes.set(n, PREVIOUS, link(parent(n), n));
        nodes.set(n, NEXT, NONE);
    }

    private void moveBefore(int n, int next) {
        unlink(n);
        int family = nodes.get(parent(n), FAMILY);
        int previous = nodes.get(next, PREVIOUS);
        if (next == families.get(family, FIRST)) {
            families.set(family, FIRST, n);
        } else {
            nodes.set(previous, NEXT, n);
        }
        nodes.set(n, PREVIOUS, previous);
        nodes.set(n, NEXT, next);
        nodes.set(next, PREVIOUS, n);
        families.set(family, COUNT, families.get(family, COUNT) + 1);
    }

    private void countInAncestors(int n, int change) {
        if (n != ROOT) {
            byte[] packed = packed(n);
            countChildren(
                    parent(n),
                    change,
                    (long) change * Znode.nameLength(packed),
                    (long) change * Znode.dataLength(packed));
        }
    }

    /** Adds a change of the parent's children to the totals of the parent and its ancestors. */
    void countChildren(int parent, int count, long nameBytes, long dataBytes) {
        totals.addChildNameBytes(nodes.get(parent, FAMILY), nameBytes);
        for (int at = parent; ; at = parent(at)) {
            totals.addDescendants(nodes.get(at, FAMILY), count, dataBytes);
            if (at == ROOT) {
                return;
            }
        }
    }

    /** Removes a znode without children, not the root. */
    void remove(int n) {
        countInAncestors(n, -1);
        unlink(n);
        int family = nodes.get(n, FAMILY);
        if (family != NONE) {
            families.free(family);
            heapBytes -= Footprint.PARENT_BYTES;
        }
        heapBytes -= footprint(packed(n));
        nodes.free(n);
    }

    /** Whether its packed form may be changed where it is. */
    boolean mayOverwrite(int n) {
        return nodes.ownsBlob(n);
    }

    void replace(int n, byte[] packed) {
        int growth = Znode.dataLength(packed) - Znode.dataLength(packed(n));
        if (growth != 0 && n != ROOT) {
            countChildren(parent(n), 0, 0, growth);
        }
        heapBytes += footprint(packed) - footprint(packed(n));
        nodes.blob(n, packed);
    }

    /** No image needs it, so a setData copies no columns for one. */
    void digest(int n, int digest) {
        nodes.setInPlace(n, DIGEST, digest);
    }

    /** Answers the bits of a digest that flip by this. */
    int family(int n, int cversion, long pzxid) {
        int family = family(n);
        int[] row = families.writableInts(family);
        int at = Slabs.firstColumn(family);
        long formerPzxid = (long) row[at + PZXID_HIGH] << 32 | Integer.toUnsignedLong(row[at + PZXID_LOW]);
        int flipped = NodeDigest.ofFamilyChange(row[at + CVERSION] ^ cversion, formerPzxid ^ pzxid);
        row[at + CVERSION] = cversion;
        row[at + PZXID_HIGH] = (int) (pzxid >>> 32);
        row[at + PZXID_LOW] = (int) pzxid;
        return flipped;
    }

    private int family(int n) {
        int family = nodes.get(n, FAMILY);
        return family != NONE ? family : newFamily(n);
    }

    private int newFamily(int n) {
        long czxid = Znode.czxid(packed(n));
        int family = families.allocate();
        heapBytes += Footprint.PARENT_BYTES;
        totals.reserve(family);
        int[] row = families.writableInts(family);
        int at = Slabs.firstColumn(family);
        row[at + FIRST] = NONE;
        row[at + COUNT] = 0;
        row[at + CVERSION] = 0;
        row[at + PZXID_HIGH] = (int) (czxid >>> 32);
        row[at + PZXID_LOW] = (int) czxid;
        nodes.set(n, FAMILY, family);
        return family;
    }

    /** Puts it behind the last child, and answers that one; the znode itself if it is the first. */
    private int link(int parent, int n) {
        int family = family(parent);
        int[] row = families.writableInts(family);
        int at = Slabs.firstColumn(family);
        int first = row[at + FIRST];
        row[at + COUNT]++;
        if (first == NONE) {
            row[at + FIRST] = n;
            return n;
        }
        int last = nodes.get(first, PREVIOUS);
        nodes.set(last, NEXT, n);
        nodes.set(first, PREVIOUS, n);
        return last;
    }

    private void unlink(int n) {
        int family = nodes.get(parent(n), FAMILY);
        int first = families.get(family, FIRST);
        int next = nodes.get(n, NEXT);
        int previous = nodes.get(n, PREVIOUS);
        if (n == first) {
            families.set(family, FIRST, next);
        } else {
            nodes.set(previous, NEXT, next);
        }
        if (next != NONE) {
            nodes.set(next, PREVIOUS, previous);
        } else if (n != first) {
            nodes.set(first, PREVIOUS, previous);
        }
        families.set(family, COUNT, families.get(family, COUNT) - 1);
    }

    static void writeData(byte[] packed, WireOutput out) {
        if (Znode.hasData(packed)) {
            out.buffer(packed, Znode.dataFrom(packed), Znode.dataLength(packed));
        } else {
            out.int32(-1);
        }
    }
}
