package io.paddock.server.watch;

import java.util.Arrays;

/**
 * A row of {@link Links}, stored as one bitmap for each watch kind that has occurred. It is used when a row contains a large share of all
 * numbers from 0 to its highest number, as when many clients watch the same znodes. Owned by its {@link WatchTable}.
 */
final class DenseRow {

    private static final int KINDS = Integer.bitCount(WatchKind.ALL_BITS);

    /** A row becomes dense if its bitmap needs at most this many bits per link. With two watch kinds it is then smaller than a hash table. */
    private static final int INITIAL_BITS_PER_LINK_MAX = 16;

    /** A row stays dense up to this many bits per link. So an iteration never scans more words than there are links. */
    private static final int BITS_PER_LINK_MAX = Long.SIZE;

    /** The minimum number of links for a row to become dense. With fewer links, the overhead of the arrays outweighs the savings. */
    private static final int INITIAL_LINKS_MIN = 64;

    private static final int LINKS_MIN = 32;

    /** One bitmap per watch kind, indexed by the position of the kind's bit. An element is null until a link of that kind is added. */
    private final long[][] planes = new long[KINDS][];

    /** The length of each bitmap, in longs. */
    private int words;

    private int size;

    private int planeCount;

    DenseRow(int highestNumber) {
        words = highestNumber / Long.SIZE + 1;
    }

    static boolean isWorthIt(int links, int highestNumber) {
        return links >= INITIAL_LINKS_MIN && highestNumber / INITIAL_BITS_PER_LINK_MAX < links;
    }

    boolean hasRoomFor(int number) {
        return number / Long.SIZE < words || number / BITS_PER_LINK_MAX < size / 2;
    }

    boolean isThin() {
        return size < LINKS_MIN || (long) words * Long.SIZE > (long) size * BITS_PER_LINK_MAX;
    }

    int size() {
        return size;
    }

    long heapBytes() {
        return 56 + planeCount * (16 + 8L * words);
    }

    int get(int number) {
        int word = number / Long.SIZE;
        int kinds = 0;
        for (int kind = 0; kind < KINDS && word < words; kind++) {
            if (planes[kind] != null) {
                kinds |= (int) (planes[kind][word] >>> number & 1) << kind;
            }
        }
        return kinds;
    }

    /** Sets the kinds of a link; 0 removes the link. See {@link Links#put}. */
    void put(int number, int kinds) {
        int before = get(number);
        int word = number / Long.SIZE;
        if (kinds != 0 && word >= words) {
            words = word + word / 8 + 1;
            Arrays.setAll(planes, kind -> planes[kind] == null ? null : Arrays.copyOf(planes[kind], words));
        }
        for (int changed = before ^ kinds; changed != 0; changed &= changed - 1) {
            int kind = Integer.numberOfTrailingZeros(changed);
            if (planes[kind] == null) {
                planes[kind] = new long[words];
                planeCount++;
            }
            planes[kind][word] ^= 1L << number;
        }
        size += Integer.signum(kinds) - Integer.signum(before);
    }

    /** Fills the array with the lowest numbers that have one of these kinds. Returns how many numbers were stored. */
    int fill(int[] numbers, int kinds) {
        int count = 0;
        for (int word = 0; word < words && count < numbers.length; word++) {
            for (long left = bits(word, kinds); left != 0 && count < numbers.length; left &= left - 1) {
                numbers[count++] = word * Long.SIZE + Long.numberOfTrailingZeros(left);
            }
        }
        return count;
    }

    /** Visits the links in ascending order of their numbers. */
    void forEach(Links.Visitor visitor) {
        for (int word = 0; word < words; word++) {
            for (long left = bits(word, WatchKind.ALL_BITS); left != 0; left &= left - 1) {
                int number = word * Long.SIZE + Long.numberOfTrailingZeros(left);
                visitor.link(number, get(number));
            }
        }
    }

    private long bits(int word, int kinds) {
        long bits = 0;
        for (int kind = 0; kind < KINDS; kind++) {
            if (planes[kind] != null && (kinds >>> kind & 1) != 0) {
                bits |= planes[kind][word];
            }
        }
        return bits;
    }
}
