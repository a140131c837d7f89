package io.paddock.server.watch;

/**
 * A set of hashes that can return false positives, but no false negatives.
 *
 * <p>One thread owns and changes the set. Another thread may query it. This class has no synchronization, so the owner must publish its
 * changes with a volatile write. After reading the volatile variable, the other thread sees every hash that was added before the write and
 * has not been removed.
 */
public final class CountingFilter {

    /** A counter that reaches this value is saturated. It is never decremented again, because its true count is unknown. */
    private static final byte SATURATED = Byte.MAX_VALUE;

    private final byte[] counts;

    /** Creates a filter with 2^{@code indexBits} counters of one byte each. */
    public CountingFilter(int indexBits) {
        counts = new byte[1 << indexBits];
    }

    /** Adds one occurrence of the hash; each occurrence needs its own {@link #remove}. Only the low bits of the hash are used. */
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
        int index = hash & (counts.length - 1);
        if (counts[index] != SATURATED) {
            counts[index] = (byte) (counts[index] + by);
        }
    }
}
