package io.paddock.server.watch;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * The data watches of all event loops, for an operator who lists them. All paths share one byte array, and each watch
 * is an int. The returned lists and maps are views of these arrays. Immutable.
 */
public final class WatchList {

    /** The bytes per path for the int arrays used during sorting, excluding the path's text. */
    private static final int PATH_BYTES = 6 * Integer.BYTES;

    /**
     * The bytes per watch. Each watch takes one int in three places: in {@link DataWatches}, in this list, and in the result of
     * {@link #byPath}.
     */
    private static final int WATCH_BYTES = 3 * Integer.BYTES;

    private static final int ARRAY_BYTES_MAX = Integer.MAX_VALUE - 8;

    /** The distinct paths, sorted. */
    private final List<String> paths;

    /** For each session, the sorted indexes of its paths in {@link #paths}. */
    private final Map<Long, int[]> pathsBySession;

    private final long heapBytes;

    private WatchList(List<String> paths, Map<Long, int[]> pathsBySession, long heapBytes) {
        this.heapBytes = heapBytes;
        this.paths = paths;
        this.pathsBySession = pathsBySession;
    }

    /** Builds the list. Returns null if it would need more than {@code bytesMax} bytes of heap. */
    public static WatchList tryMake(List<DataWatches> tables, long bytesMax) {
        List<WatchedPaths> watched = tables.stream().map(DataWatches::paths).toList();
        long count = watched.stream().mapToLong(WatchedPaths::size).sum();
        long textBytes = watched.stream().mapToLong(WatchedPaths::bytes).sum();
        long bytes = textBytes + PATH_BYTES * count + WATCH_BYTES * watches(tables);
        if (bytes > bytesMax || textBytes > ARRAY_BYTES_MAX) {
            return null;
        }
        PackedPaths all = new PackedPaths((int) count, (int) textBytes);
        for (WatchedPaths paths : watched) {
            for (int p = paths.next(0); p >= 0; p = paths.next(p + 1)) {
                all.add(paths.utf8(p));
            }
        }
        int[] ranks = new int[(int) count];
        int[] distinct = rank(all, ranks);
        return new WatchList(view(distinct.length, rank -> all.text(distinct[rank])), bySession(tables, ranks), bytes);
    }

    /** Returns the indexes of the distinct paths, sorted by path. Stores in {@code ranks} the position of each path in that result. */
    private static int[] rank(PackedPaths all, int[] ranks) {
        int[] order = all.inOrder();
        int distinct = 0;
        for (int index : order) {
            if (distinct == 0 || all.compare(order[distinct - 1], index) != 0) {
                order[distinct++] = index;
            }
            ranks[index] = distinct - 1;
        }
        return Arrays.copyOf(order, distinct);
    }

    /** @param ranks the position of each path in the sorted list, for all tables in sequence */
    private static Map<Long, int[]> bySession(List<DataWatches> tables, int[] ranks) {
        Map<Long, int[]> bySession = new LinkedHashMap<>();
        int index = 0;
        for (DataWatches table : tables) {
            WatchedPaths paths = table.paths();
            int[] byNumber = new int[paths.limit()];
            for (int p = paths.next(0); p >= 0; p = paths.next(p + 1)) {
                byNumber[p] = ranks[index++];
            }
            table.pathsBySession().forEach((session, numbers) -> bySession.put(session, inOrder(numbers, byNumber)));
        }
        return bySession;
    }

    /** Returns an upper estimate of this list's heap usage. */
    public long heapBytes() {
        return heapBytes;
    }

    private static long watches(List<DataWatches> tables) {
        return tables.stream()
                .flatMap(table -> table.pathsBySession().values().stream())
                .mapToLong(numbers -> numbers.length)
                .sum();
    }

    private static int[] inOrder(int[] numbers, int[] indexes) {
        int[] sorted = new int[numbers.length];
        Arrays.setAll(sorted, i -> indexes[numbers[i]]);
        Arrays.sort(sorted);
        return sorted;
    }

    /** Returns the sorted paths of each session. */
    public Map<Long, List<String>> bySession() {
        Map<Long, List<String>> bySession = new LinkedHashMap<>();
        pathsBySession.forEach((session, indexes) ->
                bySession.put(session, view(indexes.length, i -> paths.get(indexes[i]))));
        return bySession;
    }

    /**
     * Returns the sorted paths, each with its sessions in the order of {@link #bySession}. Meant for iteration: a lookup by key scans the
     * whole map.
     */
    public Map<String, List<Long>> byPath() {
        int[] starts = new int[paths.size() + 1];
        for (int[] indexes : pathsBySession.values()) {
            for (int path : indexes) {
                starts[path + 1]++;
            }
        }
        for (int path = 0; path < paths.size(); path++) {
            starts[path + 1] += starts[path];
        }
        List<Long> sessions = List.copyOf(pathsBySession.keySet());
        int[] watchers = new int[starts[paths.size()]];
        int[] filled = starts.clone();
        for (int session = 0; session < sessions.size(); session++) {
            for (int path : pathsBySession.get(sessions.get(session))) {
                watchers[filled[path]++] = session;
            }
        }
        IntFunction<List<Long>> sessionsOf =
                path -> view(starts[path + 1] - starts[path], i -> sessions.get(watchers[starts[path] + i]));
        return mapOf(view(paths.size(), path -> Map.entry(paths.get(path), sessionsOf.apply(path))));
    }

    private static <T> List<T> view(int size, IntFunction<T> element) {
        return new AbstractList<>() {
            @Override
            public T get(int index) {
                return element.apply(index);
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    private static <K, V> Map<K, V> mapOf(List<Map.Entry<K, V>> entries) {
        return new AbstractMap<>() {
            @Override
            public Set<Entry<K, V>> entrySet() {
                return new AbstractSet<>() {
                    @Override
                    public Iterator<Entry<K, V>> iterator() {
                        return entries.iterator();
                    }

                    @Override
                    public int size() {
                        return entries.size();
                    }
                };
            }
        };
    }
}
