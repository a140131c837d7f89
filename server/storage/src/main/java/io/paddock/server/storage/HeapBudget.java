package io.paddock.server.storage;

import io.paddock.server.flow.MemoryBudget;

/** Provides the JVM's heap size, for the limits that depend only on the heap. Recovery and the offline tools need no other limits. */
public final class HeapBudget {

    public static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** The budget for this heap. Use only its heap shares: its direct memory shares are meaningless. */
    public static final MemoryBudget SHARES = new MemoryBudget(HEAP_BYTES, HEAP_BYTES, 1);

    private HeapBudget() {}
}
