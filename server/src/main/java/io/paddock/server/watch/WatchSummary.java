package io.paddock.server.watch;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The data registry in three numbers, as {@code wchs} reports them. A pair of a connection and a path counts once,
 * however many kinds of watches it has.
 */
public record WatchSummary(int connections, int paths, int watches) {

    /**
     * The paths of several tables together, from their {@link WatchTable#dataPathHashes}. Among ten million, two count as one in three of
     * a million calls.
     */
    public static int distinct(List<long[]> hashesOfTables) {
        long[] all = hashesOfTables.stream().flatMapToLong(Arrays::stream).toArray();
        Arrays.sort(all);
        return (int) IntStream.range(0, all.length)
                .filter(i -> i == 0 || all[i] != all[i - 1])
                .count();
    }
}
