package io.paddock.server.metrics;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Map;

/**
 * The heap that was in use after the last garbage collection of any generation. This is an upper bound on the live data at that time.
 * Thread-safe.
 *
 * <p>{@link MemoryPoolMXBean#getCollectionUsage} would miss a leak. G1 on Java 17 updates that value for the old generation only in mixed
 * and full collections. If the heap fills with live data, no such collection runs until the heap is full.
 */
public final class HeapAfterCollection {

    private static final List<GarbageCollectorMXBean> COLLECTORS =
            ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class).stream()
                    .filter(collector -> !reportsOnlyPauses(collector.getName()))
                    .toList();

    private static final List<String> HEAP_POOLS = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .map(MemoryPoolMXBean::getName)
            .toList();

    private HeapAfterCollection() {}

    /**
     * True for the beans that describe only the pauses within a concurrent cycle. Their figures are 0 (ZGC, Shenandoah), or include the
     * young generation's garbage (G1).
     */
    private static boolean reportsOnlyPauses(String collector) {
        return collector.endsWith(" Pauses") || collector.equals("G1 Concurrent GC");
    }

    /**
     * Returns the heap in use after the last collection. Returns the current usage instead if that is lower, or if there was no collection
     * yet.
     */
    public static long bytes() {
        GcInfo last = null;
        for (GarbageCollectorMXBean collector : COLLECTORS) {
            GcInfo info = collector.getLastGcInfo();
            if (info != null && (last == null || info.getEndTime() >= last.getEndTime())) {
                last = info;
            }
        }
        long usedNow = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        return last == null ? usedNow : Math.min(usedNow, heapBytes(last.getMemoryUsageAfterGc()));
    }

    private static long heapBytes(Map<String, MemoryUsage> byPool) {
        return HEAP_POOLS.stream()
                .filter(byPool::containsKey)
                .mapToLong(pool -> byPool.get(pool).getUsed())
                .sum();
    }
}
