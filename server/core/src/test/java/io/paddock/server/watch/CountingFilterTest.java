package io.paddock.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Path;
import io.paddock.common.protocol.WatchEventType;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CountingFilterTest {

    @Test
    void aSlotIsFreeWhenAllItsHashesAreRemoved() {
        CountingFilter filter = new CountingFilter(4);
        filter.add(3);
        filter.add(19);
        filter.remove(3);
        assertThat(filter.mayHave(19)).isTrue();
        assertThat(filter.mayHave(4)).isFalse();
        filter.remove(19);
        assertThat(filter.mayHave(19)).isFalse();
    }

    @Test
    void aSaturatedCounterLosesNoHash() {
        CountingFilter filter = new CountingFilter(0);
        for (int hash = 0; hash < 1_000; hash++) {
            filter.add(hash);
            assertThat(filter.mayHave(hash)).isTrue();
        }
        for (int hash = 1; hash < 1_000; hash++) {
            filter.remove(hash);
            assertThat(filter.mayHave(0)).isTrue();
        }
    }

    @Test
    void noEventThatFindsAWatchIsFilteredOut() {
        Random random = new Random(1);
        WatchTable<Integer> table = new WatchTable<>(2);
        List<WatchKind> kinds = List.of(WatchKind.values());
        int filtered = 0;
        int fired = 0;
        for (int i = 0; i < 50_000; i++) {
            table.add(path(random), random.nextInt(5), kinds.get(random.nextInt(kinds.size())));
            table.removeAll(random.nextInt(5));
            Path path = path(random);
            boolean foretold = table.mayFire(path);
            int told = table.fire(WatchEventType.NODE_DELETED, path, watcher -> {});
            assertThat(foretold || told == 0).as("%s", path).isTrue();
            filtered += foretold ? 0 : 1;
            fired += told;
        }
        assertThat(filtered).isPositive();
        assertThat(fired).isPositive();
    }

    private static Path path(Random random) {
        StringBuilder path = new StringBuilder();
        for (int depth = random.nextInt(4); depth > 0; depth--) {
            path.append("/n").append(random.nextInt(3));
        }
        return path.isEmpty() ? Path.ROOT : Path.of(path.toString());
    }
}
