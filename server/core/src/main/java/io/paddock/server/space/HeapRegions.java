package io.paddock.server.space;

/** Estimates what G1 allocates for a large array. Tree and queues both hold values of up to 1 MB, which can take twice their length. */
public final class HeapRegions {

    /** G1's smallest region. Larger regions waste no more. */
    private static final int REGION_BYTES = 1 << 20;

    /** Shorter arrays waste at most 3 % of a region. */
    private static final int LONG_ARRAY_BYTES = 32 << 10;

    private static final int ARRAY_HEADER_BYTES = 16;

    private HeapRegions() {}

    /** A region holds only whole arrays, and an array above half a region gets regions of its own. A short array counts with its length. */
    public static long bytesOfArray(long length) {
        if (length <= LONG_ARRAY_BYTES) {
            return length;
        }
        long bytes = length + ARRAY_HEADER_BYTES;
        return bytes <= REGION_BYTES ? REGION_BYTES / (REGION_BYTES / bytes) : 2 * Long.highestOneBit(bytes - 1);
    }
}
