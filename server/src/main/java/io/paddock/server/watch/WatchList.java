package io.paddock.server.watch;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * The data watches of all loops, for an operator who wants to see each. A path is one text however many watch it, and a watch is an int: the
 * lists and maps that it answers are views of these. Immutable.
 */
public final class WatchList {

    /** The objects of a path while it is sorted, without its characters. */
    private static final int PATH_BYTES = 88;

    /** A watch in its table's capture, here, and in {@link #byPath}. */
    private static final int WATCH_BYTES = 3 * Integer.BYTES;

    /** A path as one table has it. */
    private record Numbered(String path, int table, int number) {}

    /** In order, each once. */
    private final List<String> paths;

    /** Indexes of {@link #paths}, in order. */
    private final Map<Long, int[]> pathsBySession;

    private final long heapBytes;

    private WatchList(List<String> paths, Map<Long, int[]> pathsBySession, long heapBytes) {
        this.heapBytes = heapBytes;
        this.paths = paths;
        this.pathsBySession = pathsBySession;
    }

    /** Null if it would take more than so many bytes of the heap. */
    public static WatchList tryMake(List<DataWatches> tables, long bytesMax) {
        List<Numbered> all = trySpellOut(tables, bytesMax - WATCH_BYTES * watches(tables));
        if (all == null) {
            return null;
        }
        all.sort(Comparator.comparing(Numbered::path));
        int[][] indexes = new int[tables.size()][];
        Arrays.setAll(indexes, table -> new int[tables.get(table).paths().limit()]);
        List<String> paths = new ArrayList<>();
        for (Numbered next : all) {
            if (paths.isEmpty() || !paths.get(paths.size() - 1).equals(next.path)) {
                paths.add(next.path);
            }
            indexes[next.table][next.number] = paths.size() - 1;
        }
        Map<Long, int[]> bySession = new LinkedHashMap<>();
        for (int table = 0; table < tables.size(); table++) {
            int[] ofTable = indexes[table];
            tables.get(table)
                    .pathsBySession()
                    .forEach((session, numbers) -> bySession.put(session, inOrder(numbers, ofTable)));
        }
        long bytes = paths.stream().mapToLong(WatchList::bytesOf).sum() + WATCH_BYTES * watches(tables);
        return new WatchList(paths, bySession, bytes);
    }

    /** What it takes, generously. */
    public long heapBytes() {
        return heapBytes;
    }

    private static long bytesOf(String path) {
        return (long) PATH_BYTES + path.length();
    }

    private static long watches(List<DataWatches> tables) {
        return tables.stream()
                .flatMap(table -> table.pathsBySession().values().stream())
                .mapToLong(numbers -> numbers.length)
                .sum();
    }

    private static List<Numbered> trySpellOut(List<DataWatches> tables, long bytesMax) {
        List<Numbered> all = new ArrayList<>();
        long bytes = 0;
        for (int table = 0; table < tables.size(); table++) {
            WatchedPaths paths = tables.get(table).paths();
            for (PrimitiveIterator.OfInt numbers = paths.numbers().iterator(); numbers.hasNext(); ) {
                int number = numbers.nextInt();
                String path = paths.path(number);
                bytes += bytesOf(path);
                if (bytes > bytesMax) {
                    return null;
                }
                all.add(new Numbered(path, table, number));
            }
        }
        return all;
    }

    private static int[] inOrder(int[] numbers, int[] indexes) {
        int[] sorted = new int[numbers.length];
        Arrays.setAll(sorted, i -> indexes[numbers[i]]);
        Arrays.sort(sorted);
        return sorted;
    }

    /** The paths of each in order. */
    public Map<Long, List<String>> bySession() {
        Map<Long, List<String>> bySession = new LinkedHashMap<>();
        pathsBySession.forEach((session, indexes) ->
                bySession.put(session, view(indexes.length, i -> paths.get(indexes[i]))));
        return bySession;
    }

    /** The paths in order, each with its sessions in the order of {@link #bySession}. To be walked over: a look-up does that too. */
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
