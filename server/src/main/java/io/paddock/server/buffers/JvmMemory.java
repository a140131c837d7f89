package io.paddock.server.buffers;

import io.netty.util.internal.PlatformDependent;
import io.paddock.server.flow.MemoryBudget;

/** Reads the JVM's memory limits. All other code takes its limits from a {@link MemoryBudget}. */
public final class JvmMemory {

    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** For shares that depend only on the heap. Recovery and the offline tools use it, because {@link #budget} waits for Netty to load. */
    public static final MemoryBudget HEAP_ONLY = new MemoryBudget(HEAP_BYTES, HEAP_BYTES, 1);

    private JvmMemory() {}

    /** Java allows as much direct memory as heap, unless {@code -XX:MaxDirectMemorySize} is set. Flags written for ZooKeeper may set it low. */
    public static MemoryBudget budget(int eventLoops) {
        return new MemoryBudget(HEAP_BYTES, PlatformDependent.maxDirectMemory(), eventLoops);
    }
}
