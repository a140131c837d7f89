package io.paddock.server.watch;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The paths of the data registry of one table at one moment. Its loop only copies arrays; whoever wants to know spells the paths out.
 * Immutable.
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
            for (int p = paths.numbers.nextSetBit(0); p >= 0; p = paths.numbers.nextSetBit(p + 1)) {
                byte[] utf8 = paths.text.copy(paths.places[p]);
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

    IntStream numbers() {
        return numbers.stream();
    }

    String path(int number) {
        return new String(text.copy(places[number]), StandardCharsets.UTF_8);
    }
}
