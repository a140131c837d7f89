package io.paddock.server.watch;

/**
 * A set of hashes that can return false positives, but no false negatives.
 *
 * <p>One thread owns and changes the set. Another thread may query it. After reading a volatile write of the owner,
 * that thread sees every hash that was added before the write and has not been removed.
 */
public final class CountingFilter {

    /** A place that has counted so far stays taken: nobody knows any more how many have it. */
    private static final byte FULL = Byte.MAX_VALUE;

    private final byte[] counts;

    /** It has two to the power of that many places, of a byte each. */
    public CountingFilter(int placeBits) {
        counts = new byte[1 << placeBits];
    }

    /** As often as it is going to be removed. Only the low bits count. */
    public void add(int hash) {
        change(hash, 1);
    }

    public void remove(int hash) {
        change(hash, -1);
    }

    public boolean mayHave(int hash) {
        return counts[hash & (counts.length - 1)] != 0;
    }

    private void change(int hash, int by) {
        int place = hash & (counts.length - 1);
        if (counts[place] != FULL) {
            counts[place] = (byte) (counts[place] + by);
        }
    }
}
