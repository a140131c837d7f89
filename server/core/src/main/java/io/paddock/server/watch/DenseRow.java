package io.paddock.server.watch;

import java.util.Arrays;

/**
 * The bitmap form of one row of {@link Links}. A row maps numbers to watch kinds: either the watchers of one path, or the paths of one
 * watcher. Each entry of a row is called a <em>link</em>.
 *
 * <p>This form has one bitmap for each watch kind that has occurred. It is used when the row contains a large share of all numbers from 0
 * to its highest number, as when many clients watch the same znodes.
 *
 * <p>Owned by its {@link WatchTable}.
 */
final class DenseRow {

    private static final int KINDS = Integer.bitCount(WatchKind.ALL_BITS);

    /** A row becomes dense if its bitmap needs at most this many bits per link. With two watch kinds it is then smaller than a hash table. */
    private static final int INITIAL_BITS_PER_LINK_MAX = 16;

    /** A row stays dense up to this many bits per link. So an iteration never scans more longs than there are links. */
    private static final int BITS_PER_LINK_MAX = Long.SIZE;

    /** The minimum number of links for a row to become dense. With fewer links, the overhead of the arrays outweighs the savings. */
    private static final int INITIAL_LINKS_MIN = 64;

    private static final int LINKS_MIN = 32;

    /** One bitmap per watch kind, indexed by the position of the kind's bit. An element is null until a link of that kind is added. */
    private final long[][] bitmaps = new long[KINDS][];

    /** The length of each bitmap, in longs. */
    private int longCount;

    private int size;

    private int bitmapCount;

    DenseRow(int highestNumber) {
        longCount = highestNumber / Long.SIZE + 1;
    }

    /** Returns true if a row with this many links should be converted to a dense row. */
    static boolean isWorthIt(int links, int highestNumber) {
        return links >= INITIAL_LINKS_MIN && highestNumber / INITIAL_BITS_PER_LINK_MAX < links;
    }

    /** Returns true if this number can be added without making the bitmaps too sparse. */
    boolean hasRoomFor(int number) {
        return number / Long.SIZE < longCount || number / BITS_PER_LINK_MAX < size / 2;
    }

    /** Returns true if the row has become too sparse for bitmaps, and should be converted back. */
    boolean isThin() {
        return size < LINKS_MIN || (long) longCount * Long.SIZE > (long) size * BITS_PER_LINK_MAX;
    }

    int size() {
        return size;
    }

    long heapBytes() {
        return 56 + bitmapCount * (16 + 8L * longCount);
    }

    int get(int number) {
        int longIndex = number / Long.SIZE;
        int kinds = 0;
        for (int kind = 0; kind < KINDS && longIndex < longCount; kind++) {
            if (bitmaps[kind] != null) {
                kinds |= (int) (bitmaps[kind][longIndex] >>> number & 1) << kind;
            }
        }
        return kinds;
    }

    /** Sets the kinds of a link; 0 removes the link. See {@link Links#put}. */
    void put(int number, int kinds) {
        int before = get(number);
        int longIndex = number / Long.SIZE;
        if (kinds != 0 && longIndex >= longCount) {
            longCount = longIndex + longIndex / 8 + 1;
            Arrays.setAll(bitmaps, kind -> bitmaps[kind] == null ? null : Arrays.copyOf(bitmaps[kind], longCount));
        }
        for (int changed = before ^ kinds; changed != 0; changed &= changed - 1) {
            int kind = Integer.numberOfTrailingZeros(changed);
            if (bitmaps[kind] == null) {
                bitmaps[kind] = new long[longCount];
                bitmapCount++;
            }
            bitmaps[kind][longIndex] ^= 1L << number;
        }
        size += Integer.signum(kinds) - Integer.signum(before);
    }

    /** Fills the array with the lowest numbers that have one of these kinds. Returns how many numbers were stored. */
    int fill(int[] numbers, int kinds) {
        int count = 0;
        for (int longIndex = 0; longIndex < longCount && count < numbers.length; longIndex++) {
            for (long left = bits(longIndex, kinds); left != 0 && count < numbers.length; left &= left - 1) {
                numbers[count++] = longIndex * Long.SIZE + Long.numberOfTrailingZeros(left);
            }
        }
        return count;
    }

    /** Visits the links in ascending order of their numbers. */
    void forEach(Links.Visitor visitor) {
        for (int longIndex = 0; longIndex < longCount; longIndex++) {
            for (long left = bits(longIndex, WatchKind.ALL_BITS); left != 0; left &= left - 1) {
                int number = longIndex * Long.SIZE + Long.numberOfTrailingZeros(left);
                visitor.link(number, get(number));
            }
        }
    }

    private long bits(int longIndex, int kinds) {
        long bits = 0;
        for (int kind = 0; kind < KINDS; kind++) {
            if (bitmaps[kind] != null && (kinds >>> kind & 1) != 0) {
                bits |= bitmaps[kind][longIndex];
            }
        }
        return bits;
    }
}
