package io.paddock.server.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlabsTest {

    private static final int CHUNK = 1_024;

    private final Generations generations = new Generations();
    private final Slabs slabs = new Slabs(generations, true);
    private final Map<Integer, Integer> values = new HashMap<>();
    private int nextValue;

    @Test
    void emptyChunksAreReleasedExceptForOneSpare() {
        List<Integer> numbers = allocate(20 * CHUNK);
        Collections.shuffle(numbers.subList(1, numbers.size()), new Random(1));

        numbers.subList(1, numbers.size()).forEach(this::free);

        assertThat(slabs.capacity()).isEqualTo(2 * CHUNK);
        assertThat(numbers).filteredOn(n -> slabs.blob(n) != null).containsExactly(0);
    }

    @Test
    void aQueueThatHasShrunkMovesBackToTheFirstChunks() {
        List<Integer> queue = allocate(10 * CHUNK);
        while (queue.size() > 100) {
            free(queue.removeFirst());
        }
        for (int i = 0; i < 100; i++) {
            queue.addAll(allocate(1));
            free(queue.removeFirst());
        }
        assertThat(queue).allMatch(n -> n < CHUNK);
        assertThat(slabs.capacity()).isEqualTo(2 * CHUNK);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void recordsAndImagesStayIntactWhileChunksAreAllocatedAndReleased(long seed) {
        Random random = new Random(seed);
        List<Integer> numbers = new ArrayList<>();
        for (int round = 0; round < 60; round++) {
            Generations.Image image = generations.capture(0);
            Slabs frozen = slabs.frozen();
            Map<Integer, Integer> before = Map.copyOf(values);
            if (random.nextBoolean()) {
                frozen.allowForgetting();
            }
            Collections.sort(numbers);
            int from = random.nextInt(numbers.size() + 1);
            List<Integer> going = numbers.subList(from, from + random.nextInt(numbers.size() - from + 1));
            Collections.shuffle(going, random);
            going.forEach(this::free);
            going.clear();
            numbers.addAll(allocate(random.nextInt(4 * CHUNK)));

            assertShows(slabs, values);
            assertShows(frozen, before);
            image.close();
        }
    }

    private static void assertShows(Slabs shown, Map<Integer, Integer> expected) {
        assertThat(expected.entrySet())
                .allMatch(record -> shown.get(record.getKey(), 0) == record.getValue()
                        && shown.blob(record.getKey())[0] == record.getValue().byteValue());
    }

    private List<Integer> allocate(int count) {
        List<Integer> numbers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int n = slabs.allocate();
            assertThat(values.put(n, ++nextValue))
                    .as("the former value of %d", n)
                    .isNull();
            slabs.set(n, 0, nextValue);
            slabs.blob(n, new byte[] {(byte) nextValue});
            numbers.add(n);
        }
        return numbers;
    }

    private void free(int n) {
        values.remove(n);
        slabs.free(n);
    }
}
