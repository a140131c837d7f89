package io.paddock.server.tree.numbers;

import java.util.Arrays;

/**
 * A set of znode numbers in ascending order, with one bit for each number. It has no hash table to rebuild, so it can hold every znode of a
 * large tree. {@link java.util.BitSet} is unsuitable, because clearing its highest bit scans all the longs below that bit.
 *
 * <p>Owned by the replica thread.
 */
public final class NodeBits {

    /** The result of {@link #next} after the last member. */
    public static final int NONE = -1;

    private long[] words = {};

    public void add(int n) {
        int word = n / Long.SIZE;
        if (word >= words.length) {
            words = Arrays.copyOf(words, Math.max(word + 1, 2 * words.length));
        }
        words[word] |= 1L << n;
    }

    /** Removes a member. */
    public void remove(int n) {
        words[n / Long.SIZE] &= ~(1L << n);
    }

    /** Returns the lowest member that is at least {@code from}, or {@link #NONE}. */
    public int next(int from) {
        long mask = -1L << from;
        for (int word = from / Long.SIZE; word < words.length; word++) {
            long members = words[word] & mask;
            if (members != 0) {
                return word * Long.SIZE + Long.numberOfTrailingZeros(members);
            }
            mask = -1L;
        }
        return NONE;
    }
}
