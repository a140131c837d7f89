package io.paddock.client.recipes.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ImmutableTreeMapTest {

    @Test
    void behavesLikeATreeMapAndKeepsOldVersions() {
        Random random = new Random(1);
        TreeMap<String, Integer> expected = new TreeMap<>();
        ImmutableTreeMap<Integer> map = ImmutableTreeMap.empty();
        for (int i = 0; i < 3_000; i++) {
            ImmutableTreeMap<Integer> old = map;
            TreeMap<String, Integer> oldExpected = new TreeMap<>(expected);
            String key = String.valueOf(random.nextInt(100));
            if (random.nextBoolean()) {
                Integer value = i % 10 == 0 ? null : i;
                expected.put(key, value);
                map = map.with(key, value);
            } else {
                expected.remove(key);
                map = map.without(key);
            }
            List<Integer> values = new ArrayList<>(expected.values());
            assertThat(map.values().equals(values) && values.equals(map.values()))
                    .isTrue();
            assertThat(expected.equals(map) && oldExpected.equals(old)).isTrue();
            assertThat(map.ceilingKey(key)).isEqualTo(expected.ceilingKey(key));
        }
    }

    /** An unbalanced tree of this size overflows the stack. */
    @Test
    void sortedInputKeepsTheTreeBalanced() {
        ImmutableTreeMap<Integer> map = ImmutableTreeMap.empty();
        for (int i = 0; i < 30_000; i++) {
            map = map.with("b" + (100_000 + i), i).with("a" + (999_999 - i), i);
        }
        assertThat(map.size()).isEqualTo(60_000);
        assertThat(map.values().get(59_999)).isEqualTo(29_999);
    }
}
