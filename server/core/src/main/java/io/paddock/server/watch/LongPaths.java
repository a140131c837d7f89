package io.paddock.server.watch;

import java.util.Arrays;

/**
 * Stores the watched paths that are too long for the shared byte pages of {@link PathText}. Each path has a number, which is reused after
 * the path's removal. Owned by its {@link PathText}.
 */
final class LongPaths {

    private byte[][] paths = new byte[0][];
    private int[] free = new int[0];
    private int freeCount;
    private int limit;
    private long heapBytes;

    /** Returns a read-only copy that any thread may use. */
    LongPaths frozen() {
        LongPaths frozen = new LongPaths();
        frozen.paths = Arrays.copyOf(paths, limit);
        return frozen;
    }

    /** Stores a copy of the path, and returns its number. */
    int add(byte[] utf8) {
        int number = freeCount > 0 ? free[--freeCount] : limit++;
        if (number == paths.length) {
            paths = Arrays.copyOf(paths, Links.larger(number));
            free = Arrays.copyOf(free, paths.length);
        }
        paths[number] = utf8.clone();
        heapBytes += heapBytesOf(utf8.length);
        return number;
    }

    /** Returns the stored array, which the caller must not modify. */
    byte[] get(int number) {
        return paths[number];
    }

    void remove(int number) {
        heapBytes -= heapBytesOf(paths[number].length);
        paths[number] = null;
        free[freeCount++] = number;
    }

    long heapBytes() {
        return heapBytes;
    }

    /**
     * Returns the heap usage of a path. A long path counts twice, because a G1 region holds only whole arrays, so a long array can waste as
     * much space as it uses.
     */
    static long heapBytesOf(int pathBytes) {
        return pathBytes > 32 << 10 ? 2L * pathBytes : pathBytes;
    }
}
