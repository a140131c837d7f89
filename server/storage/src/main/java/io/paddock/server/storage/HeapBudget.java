package io.paddock.server.storage;

import io.paddock.server.flow.MemoryBudget;

/** Reads the size of the JVM's heap, for the limits that depend on nothing else. Recovery and the offline tools need no more. */
public final class HeapBudget {

    public static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** Its shares of direct memory have no meaning. */
    public static final MemoryBudget SHARES = new MemoryBudget(HEAP_BYTES, HEAP_BYTES, 1);

    private HeapBudget() {}
}
