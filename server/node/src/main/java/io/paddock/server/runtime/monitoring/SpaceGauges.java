package io.paddock.server.runtime.monitoring;

import io.paddock.server.metrics.HeapAfterCollection;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.runtime.member.ServerParts;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskUsage;
import io.paddock.server.space.SpaceUsage;
import io.paddock.server.txn.SpaceRefusal;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The metrics of tree, heap and disk space. None of them waits for another thread. */
final class SpaceGauges {

    private SpaceGauges() {}

    static void register(ServerParts server) {
        Metrics metrics = server.metrics();
        Supplier<SpaceUsage> tree = server.replicaThread()::space;
        metrics.gauge(Metric.TREE_BYTES, tree, SpaceUsage::treeBytes);
        metrics.gauge(
                Metric.TREE_LIMIT_BYTES,
                tree,
                usage -> usage.treeLimitBytes() == Capacity.NO_LIMIT ? -1 : usage.treeLimitBytes());
        metrics.gauge(Metric.TREE_LIMIT_ENFORCED, tree, usage -> flag(usage.isTreeLimitEnforced()));
        metrics.gauge(Metric.SPACE_REFUSES_GROWTH, tree, usage -> flag(usage.refusesGrowth()));
        metrics.gauge(Metric.SPACE_ALLOWS_ONLY_DELETES, tree, usage -> flag(usage.allowsOnlyDeletes()));

        metrics.gauge(Metric.HEAP_AFTER_GC_BYTES, HeapAfterCollection::bytes);
        metrics.gauge(Metric.HEAP_LIMIT_BYTES, server.memory()::heapBytes);

        Supplier<DiskUsage> disk = server.database()::diskUsage;
        metrics.gaugeByKey(Metric.DISK_FREE_BYTES, disk, usage -> byVolume(usage, DiskUsage.Volume::freeBytes));
        metrics.gaugeByKey(Metric.DISK_TOTAL_BYTES, disk, usage -> byVolume(usage, DiskUsage.Volume::totalBytes));
        metrics.gaugeByKey(Metric.DISK_RESERVE_BYTES, disk, usage -> byVolume(usage, DiskUsage.Volume::reserveBytes));
        metrics.gaugeByKey(Metric.DISK_LOW, disk, usage -> byVolume(usage, volume -> flag(volume.low())));

        // Prometheus sees the first increase of a counter only if the counter was exported as 0 before.
        metrics.keys(
                Metric.SPACE_REFUSALS,
                () -> Arrays.stream(SpaceRefusal.Limit.values())
                        .map(SpaceGauges::key)
                        .collect(Collectors.toSet()));
    }

    static String key(SpaceRefusal.Limit limit) {
        return limit.name().toLowerCase(Locale.ROOT);
    }

    private static long flag(boolean value) {
        return value ? 1 : 0;
    }

    /** Omits a file system of unknown size, which would otherwise look full. */
    private static Map<String, Long> byVolume(DiskUsage usage, ToLongFunction<DiskUsage.Volume> value) {
        Map<String, Long> values = new TreeMap<>();
        Map.of("data", usage.data(), "log", usage.log()).forEach((key, volume) -> {
            if (volume.totalBytes() > 0) {
                values.put(key, value.applyAsLong(volume));
            }
        });
        return values;
    }
}
