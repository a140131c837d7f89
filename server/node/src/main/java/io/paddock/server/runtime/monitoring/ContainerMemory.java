package io.paddock.server.runtime.monitoring;

import com.sun.management.OperatingSystemMXBean;
import io.paddock.server.buffers.JvmMemory;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.space.SizeText;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if the memory budget does not fit into the memory that the process may use. The kernel would then kill the server before the
 * server's own limits take effect. {@code deploy/container/jvm.sh} sizes the JVM by the same figures.
 */
public final class ContainerMemory {

    private static final Logger LOG = LoggerFactory.getLogger(ContainerMemory.class);

    private static final long MB = 1 << 20;

    /** The JVM's memory for classes, compiled code and thread stacks. The garbage collector's tables add 1/16 of the heap. */
    private static final long JVM_BYTES = 128 * MB;

    private static final long DIRECT_BYTES_MIN = 64 * MB;
    private static final long HEAP_BYTES_MIN = 32 * MB;

    /**
     * The check is delayed, because loading the JDK's management classes would slow the start. After this delay, a small server has
     * started, and a large server has not yet filled its heap.
     */
    private static final long DELAY_MS = 1_000;

    private ContainerMemory() {}

    public static void checkInBackground() {
        Thread thread = new Thread(ContainerMemory::checkAfterDelay, "paddock-memory-check");
        thread.setDaemon(true);
        thread.start();
    }

    private static void checkAfterDelay() {
        try {
            Thread.sleep(DELAY_MS);
        } catch (InterruptedException stopped) {
            return;
        }
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            check(
                    JvmMemory.budget(1),
                    system.getTotalMemorySize()); // This is the cgroup limit (v1 or v2), if there is one.
        }
    }

    static void check(MemoryBudget budget, long memoryBytes) {
        long neededBytes = withoutDirect(budget.heapBytes()) + budget.directPeakBytes();
        if (memoryBytes <= 0 || neededBytes <= memoryBytes) {
            return;
        }
        LOG.warn(
                "The heap does not fit into memory: a heap of {} needs up to {} with direct memory and the JVM's other memory, but this"
                        + " container or machine has {}. The kernel can kill the server before the space limits protect"
                        + " it. Raise the memory limit{}.",
                SizeText.of(budget.heapBytes()),
                SizeText.of(neededBytes),
                SizeText.of(memoryBytes),
                advice(budget.heapBytes(), memoryBytes));
    }

    /** Returns advice on the JVM options. Prefers less direct memory to a smaller heap, because the heap limits the size of the tree. */
    private static String advice(long heapBytes, long memoryBytes) {
        long leftBytes = memoryBytes - withoutDirect(heapBytes);
        if (leftBytes >= Math.max(DIRECT_BYTES_MIN, heapBytes / 8)) {
            return ", or add " + directFlag(leftBytes) + " to SERVER_JVMFLAGS";
        }
        long spareBytes = memoryBytes - JVM_BYTES;
        long fittingBytes = Math.min(
                memoryBytes / 3 * 2, Math.min(spareBytes / 21 * 16, (spareBytes - DIRECT_BYTES_MIN) / 17 * 16));
        if (fittingBytes < HEAP_BYTES_MIN) {
            return "";
        }
        return ", or set ZK_SERVER_HEAP=" + fittingBytes / MB + " and add "
                + directFlag(memoryBytes - withoutDirect(fittingBytes)) + " to SERVER_JVMFLAGS";
    }

    private static long withoutDirect(long heapBytes) {
        return heapBytes + heapBytes / 16 + JVM_BYTES;
    }

    private static String directFlag(long bytes) {
        return "-XX:MaxDirectMemorySize=" + bytes / MB + "m";
    }
}
