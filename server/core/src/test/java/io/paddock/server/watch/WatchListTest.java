package io.paddock.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The watches of several tables as operators see them. A watcher is identified by its session id. */
class WatchListTest {

    private final List<WatchTable<Long>> tables = List.of(new WatchTable<>(1), new WatchTable<>(2));

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void aListShowsTheMomentOfItsCapturesWhateverTheTablesDoLater(long seed) {
        Random random = new Random(seed);
        Map<Long, TreeSet<String>> expected = new TreeMap<>();
        for (int i = 0; i < 20_000; i++) {
            long session = random.nextInt(1 + random.nextInt(300));
            String path = path(random);
            WatchKind kind = List.of(WatchKind.values()).get(random.nextInt(WatchKind.values().length));
            tableOf(session).add(Path.of(path), session, kind);
            if (kind != WatchKind.CHILD) {
                expected.computeIfAbsent(session, absent -> new TreeSet<>()).add(path);
            }
            if (random.nextInt(200) == 0) {
                tableOf(session).removeAll(session);
                expected.remove(session);
            }
        }
        List<DataWatches> captures = captures();
        for (long session = 0; session < 300; session++) {
            tableOf(session).removeAll(session);
            tableOf(session).add(Path.of("/later/" + session), session, WatchKind.DATA);
        }

        WatchList list = WatchList.tryMake(captures, Long.MAX_VALUE);

        assertThat(list.bySession().keySet()).isEqualTo(expected.keySet());
        Map<String, List<Long>> byPath = new TreeMap<>();
        list.bySession().forEach((session, paths) -> {
            assertThat(paths).isEqualTo(List.copyOf(expected.get(session)));
            paths.forEach(path ->
                    byPath.computeIfAbsent(path, absent -> new ArrayList<>()).add(session));
        });
        assertThat(List.copyOf(list.byPath().entrySet())).isEqualTo(List.copyOf(byPath.entrySet()));
        assertThat(WatchedPaths.distinct(
                        captures.stream().map(DataWatches::paths).toList(), seed))
                .isEqualTo(byPath.size());
    }

    /** Some fill a page of their own. */
    private static String path(Random random) {
        int number = random.nextInt(3_000);
        return "/caf\u00e9/" + (number % 500 == 0 ? "x".repeat(9_000) : "instance-") + number;
    }

    @Test
    void watchesOfSharedPathsTakeLittleMemory() {
        for (long session = 0; session < 100; session++) {
            watch(session, "/shared/", 1_000);
        }
        assertThat(WatchList.tryMake(captures(), 1_500_000).byPath()).hasSize(1_000);
    }

    @Test
    void watchesOfDistinctPathsAreRefusedAboveTheMemoryLimit() {
        for (long session = 0; session < 100; session++) {
            watch(session, "/own/" + session + "/", 1_000);
        }
        assertThat(WatchList.tryMake(captures(), 1_500_000)).isNull();
    }

    @Test
    void thePathsOfAWatcherAreCountedAndOnlySomeAreCopied() {
        watch(0, "/many/", 1_000);
        watch(2, "/one/", 1);
        WatchTable<Long> table = tableOf(0);

        assertThat(table.pathCountOf(0L)).isEqualTo(1_000);
        assertThat(table.pathsOf(0L, 0)).isEmpty();
        assertThat(table.pathsOf(0L, 7)).hasSize(7).doesNotHaveDuplicates();
        assertThat(table.pathsOf(2L, 7)).containsExactly(Path.of("/one/0"));
        assertThat(table.pathCountOf(4L)).isZero();
        assertThat(table.pathsOf(4L, 7)).isEmpty();
    }

    private void watch(long session, String folder, int count) {
        for (int i = 0; i < count; i++) {
            tableOf(session).add(Path.of(folder + i), session, WatchKind.DATA);
        }
    }

    private WatchTable<Long> tableOf(long session) {
        return tables.get((int) (session % tables.size()));
    }

    private List<DataWatches> captures() {
        return tables.stream().map(table -> table.captureData(Long::longValue)).toList();
    }
}
