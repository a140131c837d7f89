package io.paddock.server.storage.io;

import io.paddock.server.storage.UncachedFile;
import java.nio.ByteBuffer;

/** Memory from which an {@link UncachedFile} is written. */
public final class BlockMemory {
    /** Of Linux on x86-64, and on ARM with pages of 4 KiB. */
    public static final int HUGE_PAGE_BYTES = 2 << 20;

    private BlockMemory() {}

    /** At least so many bytes, which begin at a block. */
    public static ByteBuffer ofBlocks(int count) {
        return aligned(count, UncachedFile.BLOCK_BYTES);
    }

    /**
     * The same, such that the system can give huge pages for it. The disk is handed a list of the pages of a direct write, and a long list
     * can take more time than the bytes (decision 0026). Costs a huge page more than it has.
     */
    public static ByteBuffer ofHugePages(int count) {
        return aligned(count, HUGE_PAGE_BYTES);
    }

    private static ByteBuffer aligned(int count, int unit) {
        int rounded = count + Math.floorMod(-count, unit);
        return ByteBuffer.allocateDirect(rounded + unit - 1).alignedSlice(unit);
    }
}
