package io.paddock.server.space;

/**
 * Estimates the heap that G1 allocates for a large array. The tree and the queues hold values of up to 1 MB, which can occupy twice their
 * length.
 */
public final class HeapRegions {

    /** The size of G1's smallest region. Larger regions do not waste more space. */
    private static final int REGION_BYTES = 1 << 20;

    /** Shorter arrays waste at most 3 % of a region. */
    private static final int LONG_ARRAY_BYTES = 32 << 10;

    private static final int ARRAY_HEADER_BYTES = 16;

    private HeapRegions() {}

    /**
     * Returns the heap that an array occupies. A region holds only whole arrays, and an array larger than half a region gets regions of its
     * own. For a short array the result is its length.
     */
    public static long bytesOfArray(long length) {
        if (length <= LONG_ARRAY_BYTES) {
            return length;
        }
        long bytes = length + ARRAY_HEADER_BYTES;
        return bytes <= REGION_BYTES ? REGION_BYTES / (REGION_BYTES / bytes) : 2 * Long.highestOneBit(bytes - 1);
    }
}
