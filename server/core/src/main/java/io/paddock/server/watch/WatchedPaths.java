package io.paddock.server.watch;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The paths in one table's data registry at one moment. The event loop only copies arrays, and the reader decodes the
 * paths. Immutable.
 */
public final class WatchedPaths {

    private final BitSet numbers;
    private final int[] places;
    private final PathText text;

    WatchedPaths(BitSet numbers, int[] places, PathText text) {
        this.numbers = numbers;
        this.places = places;
        this.text = text;
    }

    /**
     * How many paths several tables have together. They are told apart by hashes: among ten million, two count as one in three of a million
     * calls.
     *
     * @param seed unknown to clients
     */
    public static int distinct(List<WatchedPaths> ofTables, long seed) {
        PathHash hash = new PathHash(seed);
        long[] all = new long[ofTables.stream().mapToInt(WatchedPaths::size).sum()];
        int count = 0;
        for (WatchedPaths paths : ofTables) {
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

    /** All numbers are below this. */
    int limit() {
        return places.length;
    }

    /** The next number in use from this one on; -1 if there is none. */
    int next(int number) {
        return numbers.nextSetBit(number);
    }

    /** Of all paths together. */
    long bytes() {
        long bytes = 0;
        for (int p = next(0); p >= 0; p = next(p + 1)) {
            bytes += text.length(places[p]);
        }
        return bytes;
    }

    byte[] utf8(int number) {
        return text.copy(places[number]);
    }
}
