package io.paddock.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinksTest {

    /** Of a link, on average. Chance gives 3.5 in the fullest table. */
    private static final long DISPLACEMENT_MAX = 10;

    /** So far apart numbers stay in a hash table. */
    private static final int SPARSE = 17;

    private final Links links = new Links();

    @ParameterizedTest(name = "{0} links")
    @ValueSource(ints = {1, 2, 3, 8, 9, 15, 16, 17, 21, 22, 30, 100, 5000})
    void aRowOfAnySizeGrowsAndShrinksAgain(int count) {
        for (int i = 0; i < count; i++) {
            links.put(3, i, 1 + i % 15);
            assertThat(links.size(3)).isEqualTo(i + 1);
        }
        for (int i = 0; i < count; i++) {
            assertThat(links.get(3, i)).isEqualTo(1 + i % 15);
            links.put(3, i, 8);
        }
        assertThat(links.get(3, count)).isZero();
        assertThat(links.has(3, 8)).isTrue();
        assertThat(links.has(3, 7)).isFalse();
        for (int i = 0; i < count; i++) {
            links.put(3, count, 0);
            links.put(3, i, 0);
            assertThat(links.size(3)).isEqualTo(count - 1 - i);
        }
        assertThat(links.isEmpty(3)).isTrue();
    }

    @Test
    void rowsDoNotTouchEachOther() {
        Random random = new Random(11);
        Map<Integer, Map<Integer, Integer>> model = new HashMap<>();
        for (int step = 0; step < 100_000; step++) {
            int row = random.nextInt(12);
            int number = random.nextInt(1 + 3 * row) * 1000;
            int kinds = random.nextInt(3);
            Map<Integer, Integer> expected = model.computeIfAbsent(row, key -> new HashMap<>());
            if (random.nextInt(2000) == 0) {
                links.clear(row);
                expected.clear();
            } else {
                links.put(row, number, kinds);
                expected.put(number, kinds);
                expected.values().remove(0);
            }
            if (step % 20 == 0) {
                assertThat(asMap(row)).as("step %d", step).isEqualTo(expected);
            }
        }
    }

    /** The row breathes: more come than go, then the other way round, and now and then a number far from all others. */
    @ParameterizedTest(name = "numbers up to {0}")
    @ValueSource(ints = {200, 3_000, 20_000})
    @Tag("long")
    void aRowKeepsItsLinksThroughAllChangesOfItsForm(int span) {
        Random random = new Random(span);
        TreeMap<Integer, Integer> model = new TreeMap<>();
        int changesOfForm = 0;
        for (int step = 0; step < 24 * span; step++) {
            boolean wasDense = links.isDense(0);
            boolean adds = random.nextInt(10) < (step / (2 * span) % 2 == 0 ? 7 : 1);
            int number = random.nextInt(random.nextInt(span) == 0 ? Links.MAX_NUMBER : span);
            if (adds) {
                model.put(number, 1 + random.nextInt(WatchKind.ALL_BITS));
            } else if (!model.isEmpty()) {
                number = model.lastKey() >= span || number > model.lastKey()
                        ? model.lastKey()
                        : model.ceilingKey(number);
                model.remove(number);
            }
            links.put(0, number, model.getOrDefault(number, 0));
            changesOfForm += wasDense == links.isDense(0) ? 0 : 1;
            assertThat(links.get(0, number)).isEqualTo(model.getOrDefault(number, 0));
            if (step % (span / 10) == 0) {
                assertThat(new TreeMap<>(asMap(0))).isEqualTo(model);
                int[] ofKind = model.keySet().stream()
                        .filter(key -> (model.get(key) & 4) != 0)
                        .mapToInt(key -> key)
                        .toArray();
                assertThat(IntStream.of(links.numbers(0, 4, span)).sorted().toArray())
                        .isEqualTo(ofKind);
                assertThat(links.has(0, 4)).isEqualTo(ofKind.length > 0);
            }
        }
        assertThat(changesOfForm).isBetween(6, 100);
    }

    /** So it is when the numbers of a watcher that has gone are given to the next one. */
    @ParameterizedTest(name = "{0} links")
    @ValueSource(ints = {5_000, 50_000})
    void aRowThatIsFilledInTheOrderOfAnotherKeepsItsSearchesShort(int count) {
        List<Integer> order = orderOfRowWith(count);

        for (int i = 1; i <= count; i++) {
            links.put(1, order.get(count - i), 1);
            if (i % (count / 20) == 0) {
                assertThat(links.displacement(1)).as("with %d links", i).isLessThan(DISPLACEMENT_MAX * i);
            }
        }
    }

    @ParameterizedTest(name = "{0} links")
    @ValueSource(ints = {5_000, 50_000})
    void aRowThatIsEmptiedInItsOwnOrderKeepsItsSearchesShort(int count) {
        List<Integer> order = orderOfRowWith(count);

        for (int left = count - 1; left > 0; left--) {
            links.put(0, order.get(left), 0);
            if (left % (count / 20) == 0) {
                assertThat(links.displacement(0)).as("with %d links", left).isLessThan(DISPLACEMENT_MAX * left);
            }
        }
    }

    private List<Integer> orderOfRowWith(int count) {
        for (int i = 0; i < count; i++) {
            links.put(0, SPARSE * i, 1);
        }
        List<Integer> order = new ArrayList<>();
        links.forEach(0, (number, kinds) -> order.add(number));
        return order;
    }

    private Map<Integer, Integer> asMap(int row) {
        Map<Integer, Integer> visited = new HashMap<>();
        links.forEach(
                row, (number, kinds) -> assertThat(visited.put(number, kinds)).isNull());
        assertThat(visited).hasSize(links.size(row));
        return visited;
    }
}
