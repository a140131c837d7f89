package io.paddock.server.storage.io;

import static io.paddock.server.storage.UncachedFile.BLOCK_BYTES;
import static io.paddock.server.storage.io.BlockMemory.HUGE_PAGE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockMemoryTest {
    @ParameterizedTest
    @ValueSource(ints = {1, BLOCK_BYTES, BLOCK_BYTES + 1, HUGE_PAGE_BYTES, HUGE_PAGE_BYTES + 1})
    void itIsTheFewestWholeUnitsThatHoldSoMuch(int count) {
        assertWholeUnits(BlockMemory.ofBlocks(count), BLOCK_BYTES, count);
        assertWholeUnits(BlockMemory.ofHugePages(count), HUGE_PAGE_BYTES, count);
    }

    private static void assertWholeUnits(ByteBuffer memory, int unit, int count) {
        assertThat(memory.alignmentOffset(0, unit)).isZero();
        assertThat(memory.capacity() % unit).isZero();
        assertThat(memory.remaining()).isBetween(count, count + unit - 1);
    }
}
