package io.paddock.server.metrics;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/**
 * Counts the bytes ever allocated in each memory pool. The total is the pool's growth between garbage collections, plus the bytes that each
 * collection moved into the pool. The JVM reports collections on its own thread. Any thread may read the totals.
 */
final class AllocatedMemory implements AutoCloseable {

    private final NotificationListener listener = this::onNotification;
    private final Map<String, Long> allocated = new TreeMap<>();
    private final Map<String, Long> usedBefore = new HashMap<>();

    AllocatedMemory() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            allocated.put(pool.getName(), 0L);
        }
        ManagementFactory.getGarbageCollectorMXBeans().forEach(collector -> {
            if (collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener(listener, null, null);
            }
        });
    }

    synchronized Map<String, Long> bytesByPool() {
        return new TreeMap<>(allocated);
    }

    private void onNotification(Notification notification, Object handback) {
        if (notification.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
            CompositeData data = (CompositeData) notification.getUserData();
            GcInfo collection = GarbageCollectionNotificationInfo.from(data).getGcInfo();
            onCollection(collection.getMemoryUsageBeforeGc(), collection.getMemoryUsageAfterGc());
        }
    }

    synchronized void onCollection(Map<String, MemoryUsage> before, Map<String, MemoryUsage> after) {
        before.forEach((pool, usage) -> {
            long used = usage.getUsed();
            long usedAfter = after.get(pool).getUsed();
            long grown = Math.max(0, used - usedBefore.getOrDefault(pool, 0L)) + Math.max(0, usedAfter - used);
            allocated.merge(pool, grown, Long::sum);
            usedBefore.put(pool, usedAfter);
        });
    }

    /** Removes the GC listeners, because an application that embeds a server may keep running after the server has closed. */
    @Override
    public void close() {
        ManagementFactory.getGarbageCollectorMXBeans().forEach(collector -> {
            if (collector instanceof NotificationEmitter emitter) {
                try {
                    emitter.removeNotificationListener(listener);
                } catch (ListenerNotFoundException closedBefore) {
                    // Nothing is left to remove.
                }
            }
        });
    }
}
