package io.paddock.server.storage;

import io.paddock.server.flow.MemoryBudget;

/** Provides the JVM's heap size, for the limits that depend only on the heap. Recovery and the offline tools need no other limits. */
public final class HeapBudget {

    public static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** The division of this JVM's heap into memory limits. Use only the heap limits: the limits for direct memory are meaningless here. */
    public static final MemoryBudget SHARES = new MemoryBudget(HEAP_BYTES, HEAP_BYTES, 1);

    private HeapBudget() {}
}
