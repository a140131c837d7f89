package io.paddock.server.metrics;

import io.paddock.server.metrics.Family.Label;
import io.paddock.server.metrics.Family.Sample;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The JVM metrics that dashboards expect, with the names and labels of the Prometheus Java client (simpleclient_hotspot
 * 0.9). Each scrape queries the JVM. Only {@link AllocatedMemory} does any work between scrapes. Thread-safe.
 */
public final class JvmFamilies implements AutoCloseable {

    /** A named part of the JVM's memory. */
    private record Area(String name, MemoryUsage usage) {}

    private final AllocatedMemory allocated = new AllocatedMemory();

    public List<Family> now() {
        List<Family> families = new ArrayList<>();
        addMemory(families);
        addBuffers(families);
        addThreads(families);
        addClasses(families);
        addCollections(families);
        ProcessFamilies.add(families);
        families.add(version());
        return families;
    }

    @Override
    public void close() {
        allocated.close();
    }

    private void addMemory(List<Family> families) {
        var memory = ManagementFactory.getMemoryMXBean();
        addUsage(
                families,
                "jvm_memory_bytes",
                "area",
                List.of(
                        new Area("heap", memory.getHeapMemoryUsage()),
                        new Area("nonheap", memory.getNonHeapMemoryUsage())));
        List<Area> pools = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(MemoryPoolMXBean::isValid)
                .map(pool -> new Area(pool.getName(), pool.getUsage()))
                .toList();
        addUsage(families, "jvm_memory_pool_bytes", "pool", pools);
        families.add(byLabel(
                "jvm_memory_pool_allocated_bytes_total",
                "counter",
                "pool",
                allocated.bytesByPool().entrySet(),
                Map.Entry::getKey,
                Map.Entry::getValue));
    }

    private static void addUsage(List<Family> families, String name, String label, List<Area> areas) {
        addUsage(families, name + "_used", label, areas, MemoryUsage::getUsed);
        addUsage(families, name + "_committed", label, areas, MemoryUsage::getCommitted);
        addUsage(families, name + "_max", label, areas, MemoryUsage::getMax);
        addUsage(families, name + "_init", label, areas, MemoryUsage::getInit);
    }

    private static void addUsage(
            List<Family> families, String name, String label, List<Area> areas, ToDoubleFunction<MemoryUsage> part) {
        families.add(byLabel(name, "gauge", label, areas, Area::name, area -> part.applyAsDouble(area.usage())));
    }

    private static void addBuffers(List<Family> families) {
        List<BufferPoolMXBean> pools = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class);
        String name = "jvm_buffer_pool_";
        Function<BufferPoolMXBean, String> pool = BufferPoolMXBean::getName;
        families.add(byLabel(name + "used_bytes", "gauge", "pool", pools, pool, BufferPoolMXBean::getMemoryUsed));
        families.add(
                byLabel(name + "capacity_bytes", "gauge", "pool", pools, pool, BufferPoolMXBean::getTotalCapacity));
        families.add(byLabel(name + "used_buffers", "gauge", "pool", pools, pool, BufferPoolMXBean::getCount));
    }

    private static void addThreads(List<Family> families) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        families.add(Family.gauge("jvm_threads_current", threads.getThreadCount()));
        families.add(Family.gauge("jvm_threads_daemon", threads.getDaemonThreadCount()));
        families.add(Family.gauge("jvm_threads_peak", threads.getPeakThreadCount()));
        families.add(Family.counter("jvm_threads_started_total", (double) threads.getTotalStartedThreadCount()));
        families.add(Family.gauge("jvm_threads_deadlocked", count(threads.findDeadlockedThreads())));
        families.add(Family.gauge("jvm_threads_deadlocked_monitor", count(threads.findMonitorDeadlockedThreads())));
        Map<Thread.State, Long> states = Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(Objects::nonNull) // Null for a thread that has exited meanwhile.
                .collect(Collectors.groupingBy(ThreadInfo::getThreadState, Collectors.counting()));
        families.add(byLabel(
                "jvm_threads_state",
                "gauge",
                "state",
                List.of(Thread.State.values()),
                Thread.State::name,
                state -> states.getOrDefault(state, 0L)));
    }

    private static int count(long[] threads) {
        return threads == null ? 0 : threads.length;
    }

    private static void addClasses(List<Family> families) {
        ClassLoadingMXBean classes = ManagementFactory.getClassLoadingMXBean();
        families.add(Family.gauge("jvm_classes_loaded", classes.getLoadedClassCount()));
        families.add(Family.counter("jvm_classes_loaded_total", (double) classes.getTotalLoadedClassCount()));
        families.add(Family.counter("jvm_classes_unloaded_total", (double) classes.getUnloadedClassCount()));
    }

    private static void addCollections(List<Family> families) {
        List<Sample> samples = new ArrayList<>();
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            List<Label> labels = List.of(new Label("gc", collector.getName()));
            samples.add(new Sample("_count", labels, collector.getCollectionCount()));
            samples.add(new Sample("_sum", labels, collector.getCollectionTime() / 1e3));
        }
        families.add(new Family("jvm_gc_collection_seconds", "summary", samples));
    }

    private static Family version() {
        List<Label> labels = List.of(
                new Label("version", System.getProperty("java.runtime.version", "unknown")),
                new Label("vendor", System.getProperty("java.vm.vendor", "unknown")),
                new Label("runtime", System.getProperty("java.runtime.name", "unknown")));
        return new Family("jvm_info", "gauge", List.of(new Sample("", labels, 1)));
    }

    private static <T> Family byLabel(
            String name,
            String type,
            String label,
            Iterable<T> sources,
            Function<T, String> key,
            ToDoubleFunction<T> value) {
        List<Sample> samples = new ArrayList<>();
        for (T source : sources) {
            samples.add(new Sample("", List.of(new Label(label, key.apply(source))), value.applyAsDouble(source)));
        }
        return new Family(name, type, samples);
    }
}
