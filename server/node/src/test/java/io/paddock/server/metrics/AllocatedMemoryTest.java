package io.paddock.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.MemoryUsage;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Allocation totals are derived from garbage collections. */
class AllocatedMemoryTest {

    @Test
    void allocationCountsGrowthBetweenCollectionsAndBytesThatACollectionMoved() {
        try (AllocatedMemory memory = new AllocatedMemory()) {
            collect(memory, 100, 10);
            collect(memory, 50, 70);
            // Something left the pool without a collection of it.
            collect(memory, 30, 30);
            assertThat(memory.bytesByPool()).containsEntry("test", 100L + 40 + 20);
        }
    }

    private static void collect(AllocatedMemory memory, long usedBefore, long usedAfter) {
        memory.onCollection(Map.of("test", usage(usedBefore)), Map.of("test", usage(usedAfter)));
    }

    private static MemoryUsage usage(long used) {
        return new MemoryUsage(0, used, 1000, -1);
    }
}
