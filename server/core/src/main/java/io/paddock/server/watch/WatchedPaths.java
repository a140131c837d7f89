package io.paddock.server.watch;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A point-in-time copy of the paths that have a data, persistent or recursive watch in one {@link WatchTable}. Each path is identified by
 * its number in that table. The event loop only copies arrays. The thread that reads the copy decodes the paths. Immutable.
 */
public final class WatchedPaths {

    private final BitSet numbers;
    private final int[] textPositions;
    private final PathText text;

    WatchedPaths(BitSet numbers, int[] textPositions, PathText text) {
        this.numbers = numbers;
        this.textPositions = textPositions;
        this.text = text;
    }

    /**
     * Returns the number of distinct paths in several tables. Paths are compared by hash, so with 10 million paths about 3 in a million
     * calls count two different paths as one.
     *
     * @param seed the hash seed, which clients must not know
     */
    public static int distinct(List<WatchedPaths> tables, long seed) {
        PathHash hash = new PathHash(seed);
        long[] all = new long[tables.stream().mapToInt(WatchedPaths::size).sum()];
        int count = 0;
        for (WatchedPaths paths : tables) {
            for (int p = paths.next(0); p >= 0; p = paths.next(p + 1)) {
                byte[] utf8 = paths.utf8(p);
                all[count++] = hash.wide(utf8, 0, utf8.length);
            }
        }
        Arrays.sort(all);
        return (int) IntStream.range(0, all.length)
                .filter(i -> i == 0 || all[i] != all[i - 1])
                .count();
    }

    int size() {
        return numbers.cardinality();
    }

    /** Returns an exclusive upper bound on the path numbers. */
    int limit() {
        return textPositions.length;
    }

    /** Returns the lowest path number in use that is at least {@code number}, or -1 if there is none. */
    int next(int number) {
        return numbers.nextSetBit(number);
    }

    /** Returns the total length of all paths in bytes. */
    long bytes() {
        long bytes = 0;
        for (int p = next(0); p >= 0; p = next(p + 1)) {
            bytes += text.length(textPositions[p]);
        }
        return bytes;
    }

    byte[] utf8(int number) {
        return text.copy(textPositions[number]);
    }
}
