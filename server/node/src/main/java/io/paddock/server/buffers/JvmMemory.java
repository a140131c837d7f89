package io.paddock.server.buffers;

import io.netty.util.internal.PlatformDependent;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.storage.HeapBudget;

/** Reads the JVM's memory limits. All other code takes its limits from a {@link MemoryBudget}. */
public final class JvmMemory {

    private JvmMemory() {}

    /** Java allows as much direct memory as heap, unless {@code -XX:MaxDirectMemorySize} is set. Flags written for ZooKeeper may set it low. */
    public static MemoryBudget budget(int eventLoops) {
        return new MemoryBudget(HeapBudget.HEAP_BYTES, PlatformDependent.maxDirectMemory(), eventLoops);
    }
}
